package org.acme;

import io.election.api.LeaderChanged;
import io.election.api.LeadershipAcquired;
import io.election.api.Role;
import io.election.layers.FollowedBackend;
import io.election.layers.FollowingContract;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Named;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The contract of followers, on Weld. */
class CdiFollowingTest extends FollowingContract {
  private static final Deployments SHARED = new Deployments();
  private static SeContainer application;

  @ApplicationScoped
  static class Observers {
    static volatile boolean hasHeardRival;

    void changed(@Observes @Named("changes") LeaderChanged change) {
      if (change.role() == Role.FOLLOWER && change.leader().isPresent()) {
        hasHeardRival = true;
      }
    }

    void acquired(@Observes @Named("own") LeadershipAcquired acquired) {}
  }

  @BeforeAll
  static void startApplication() {
    application =
        SHARED.start(
            List.of(Observers.class, FollowedBackend.class),
            KEYS.entrySet().stream().map(Object::toString).toArray(String[]::new));
  }

  @AfterAll
  static void stopApplication() {
    SHARED.stopAll();
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.select(type).get();
  }

  @Test
  void onlyAnObserverOfTheLeaderCausesLookUps() throws Exception {
    checkObservers("changes", "own", () -> Observers.hasHeardRival);
  }
}
