package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.layers.JobBackend;
import io.election.layers.OnDemandContract;
import io.election.layers.OnDemandWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The contract of calls on demand, on Weld. */
class CdiOnDemandTest extends OnDemandContract {
  private static final Deployments SHARED = new Deployments();
  private static SeContainer application;

  @ApplicationScoped
  static class Work extends OnDemandWork {
    @Inject
    @Named("injected")
    Election injected;

    CompletableFuture<Leadership> whenLeader() {
      return injected.whenLeader().toCompletableFuture();
    }
  }

  @BeforeAll
  static void start() {
    application =
        SHARED.start(
            List.of(Work.class, JobBackend.class),
            KEYS.entrySet().stream()
                .map(key -> key.getKey() + "=" + key.getValue())
                .toArray(String[]::new));
  }

  @AfterAll
  static void stop() {
    SHARED.stopAll();
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.select(type).get();
  }

  @Test
  void injectedElectionHasALastingLeader() throws Exception {
    assertThat(bean(Work.class).whenLeader().get().term()).isPositive();
  }
}
