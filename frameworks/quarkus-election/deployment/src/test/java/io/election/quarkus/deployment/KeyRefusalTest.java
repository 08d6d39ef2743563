package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.election.api.Exclusive;
import io.election.api.LockKey;
import io.election.layers.KeyWork;
import io.election.layers.RefusedKey;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
                      .addClasses(RefusedKey.Mixed.class, RefusedKey.Marked.class)
                      .addClasses(KeyWork.Entity.class, KeyWork.Payment.class))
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

  private static void check(Throwable refusal) {
    String text =
        Stream.iterate(refusal, Objects::nonNull, Throwable::getCause)
            .flatMap(cause -> String.valueOf(cause.getMessage()).lines())
            .distinct()
            .collect(Collectors.joining("\n"));

    RefusedKey.check(RefusedKey.of(true), text);
    RefusedKey.checkMixed(text);
    assertThat(text).contains("Reactive.work() cannot have a @LockKey: it is asynchronous");
  }

  @Test
  void doesNotStart() {
    fail("it has started");
  }
}
