package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FenceRefusalTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(Ledger.class))
          .assertException(
              failure ->
                  assertThat(failure)
                      .hasStackTraceContaining(
                          "Ledger.write() cannot be fenced: its work may go on")
                      .hasStackTraceContaining("Ledger.erase() cannot be fenced"));

  @Singleton
  @Unremovable
  static class Ledger {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    <T> Uni<Void> write(int count, T[] values, List<String> names) {
      return Uni.createFrom().voidItem();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    Uni<Void> erase() {
      return Uni.createFrom().voidItem();
    }
  }

  @Test
  void reactiveMethodFailsTheStart() {
    throw new AssertionError("the application has started");
  }
}
