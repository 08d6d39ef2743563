package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.layers.ExclusiveContract;
import io.election.layers.ExclusiveWork;
import io.election.layers.JobBackend;
import io.election.layers.LockContract;
import io.election.layers.LockWork;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Singleton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of {@code @Exclusive}, with the real scheduler and Mutiny. */
class ExclusiveTest extends ExclusiveContract {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      LockContract.class,
                      ExclusiveContract.class,
                      JobBackend.class,
                      LockWork.class,
                      ExclusiveWork.class,
                      Work.class,
                      Early.class))
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .overrideConfigKey("quarkus.arc.remove-unused-beans", "none")
          .overrideConfigKey("quarkus.http.test-port", "0");

  @Singleton
  static class Work extends ExclusiveWork {
    @Scheduled(cron = "0 0 0 29 2 ?")
    @Exclusive(NAME)
    @JobOptions(id = "job")
    void job() {
      runJob();
    }

    @Exclusive(NAME)
    Uni<Long> token() {
      return Uni.createFrom().item(LeaderCall.current().token());
    }
  }

  @Singleton
  static class Early {
    volatile boolean isRefused;

    void start(@Observes @Priority(-1) StartupEvent startup, Elections elections) {
      try {
        elections.election(LockWork.NAME);
      } catch (IllegalStateException refused) {
        isRefused = true;
      }
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Test
  void nameIsALockForTheFirstObserverOfTheStart() {
    assertThat(bean(Early.class).isRefused).isTrue();
  }

  @Test
  void uniTakesTheLockAtItsSubscription() {
    Uni<Long> token = bean(Work.class).token();

    assertThat(isHeld()).isFalse();
    assertThat(token.await().indefinitely()).isPositive();
  }

  @Test
  void electionThatIsLookedUpTakesNoLeaderTask() {
    Election election =
        Arc.container().select(Election.class, NamedLiteral.of(LockWork.NAME)).get();

    assertThatIllegalStateException()
        .isThrownBy(() -> election.runAsLeader(leadership -> {}))
        .withMessageContaining("@Exclusive lock");
  }
}
