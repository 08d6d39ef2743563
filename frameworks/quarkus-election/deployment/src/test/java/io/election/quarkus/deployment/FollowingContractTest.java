package io.election.quarkus.deployment;

import io.election.api.LeaderChanged;
import io.election.api.LeadershipAcquired;
import io.election.api.Role;
import io.election.layers.FollowedBackend;
import io.election.layers.FollowingContract;
import io.quarkus.arc.Arc;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of followers, in Quarkus. */
class FollowingContractTest extends FollowingContract {
  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      FollowingContract.class, FollowedBackend.class, Observers.class))
          .overrideConfigKey("quarkus.http.test-port", "0");

  static {
    KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
  }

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

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Test
  void onlyAnObserverOfTheLeaderCausesLookUps() throws Exception {
    checkObservers("changes", "own", () -> Observers.hasHeardRival);
  }
}
