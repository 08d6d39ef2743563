package io.election.quarkus.deployment;

import static org.junit.jupiter.api.Assertions.fail;

import io.election.api.Exclusive;
import io.election.api.LockKey;
import io.election.layers.RefusedKey;
import io.election.layers.calls.NeighbourTable;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The start refuses all unusable keys at once. A mark without a guard fails the build instead. */
class KeyRefusalTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes
                      .addClasses(RefusedKey.beans(RefusedKey.of(true)).toArray(Class<?>[]::new))
                      .addClasses(RefusedKey.Mixed.class, RefusedKey.Marked.class))
          .overrideConfigKey("quarkus.arc.remove-unused-beans", "none")
          .overrideConfigKey("quarkus.http.test-port", "0")
          .assertException(KeyRefusalTest::check);

  @Singleton
  static class Reactive {
    @Exclusive("reactive")
    Uni<Void> work(@LockKey long id) {
      return Uni.createFrom().voidItem();
    }
  }

  @Singleton
  static class Later {
    @Exclusive("later")
    @Asynchronous
    CompletionStage<Void> work(@LockKey long id) {
      return CompletableFuture.completedFuture(null);
    }
  }

  @Singleton
  static class Job {
    @Exclusive("job")
    @Scheduled(cron = "0 0 0 29 2 ?")
    void work(@LockKey ScheduledExecution execution) {}
  }

  private static void check(Throwable refusal) {
    String text =
        Stream.iterate(refusal, Objects::nonNull, Throwable::getCause)
            .flatMap(cause -> String.valueOf(cause.getMessage()).lines())
            .distinct()
            .collect(Collectors.joining("\n"));

    RefusedKey.check(RefusedKey.of(true), text);
    RefusedKey.checkMixed(text);
    new NeighbourTable()
        .refuses("a Uni", "Reactive.work() cannot have a @LockKey", "it is asynchronous")
        .refuses("@Asynchronous", "Later.work() cannot have a @LockKey", "it is asynchronous")
        .refuses("@Scheduled", "Job.work() cannot have a @LockKey", "it is a job")
        .assertRefusals(beans -> text);
  }

  @Test
  void doesNotStart() {
    fail("it has started");
  }
}
