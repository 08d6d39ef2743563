package io.election.quarkus.deployment;

import static org.junit.jupiter.api.Assertions.fail;

import io.election.layers.RefusedLock;
import io.election.layers.RefusedUse;
import io.quarkus.test.QuarkusUnitTest;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The part of the frameworks' contract that fails the start. One build reports all uses. */
class QuarkusRefusedUseTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes -> {
                Stream.of(RefusedUse.values()).forEach(use -> classes.addClass(use.bean()));
                classes.addClass(RefusedLock.class);
              })
          .assertException(
              refusal -> {
                Stream.of(RefusedUse.values()).forEach(use -> use.check(text(refusal)));
                RefusedLock.check(text(refusal));
              });

  private static String text(Throwable refusal) {
    return Stream.concat(
            Stream.iterate(refusal, Objects::nonNull, Throwable::getCause),
            Stream.of(refusal.getSuppressed()))
        .map(Throwable::toString)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void isNotBuilt() {
    fail("it was built");
  }
}
