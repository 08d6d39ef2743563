package org.acme;

import io.election.api.JobRunEvent;
import io.election.layers.KitContract;
import io.election.layers.KitWork;
import io.election.test.FakeScheduler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Singleton;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The contract of the test kit, on Weld. */
class CdiKitTest extends KitContract {

  private static final Deployments SHARED = new Deployments();
  private static SeContainer application;

  @ApplicationScoped
  static class Work extends KitWork {
    void on(@Observes JobRunEvent event) {
      hear(event);
    }
  }

  @Singleton
  static class TestScheduler extends FakeScheduler {}

  @BeforeAll
  static void start() {
    application = SHARED.startWithFakes(List.of(Work.class, TestScheduler.class));
  }

  @AfterAll
  static void stop() {
    SHARED.stopAll();
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.select(type).get();
  }
}
