package io.election.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class CallExclusivelyTest {
  private final FakeElections elections = new FakeElections();
  private final IOException checked = new IOException("the disk is full");

  @Test
  void returnsTheResultOfTheTask() {
    assertThat(elections.callExclusively("stock", () -> LeaderCall.current().mayWork())).isTrue();
    assertThat(elections.callExclusively("stock", Duration.ZERO, () -> (String) null)).isNull();
  }

  @Test
  void busyLockThrows() {
    elections.occupyLock("stock");

    assertThatThrownBy(() -> elections.callExclusively("stock", Assertions::fail))
        .hasMessage("the exclusive task of stock does not run: other work holds the lock")
        .isInstanceOfSatisfying(
            NotLeaderException.class, busy -> assertThat(busy.reason()).isEqualTo(Reason.BUSY));
  }

  @Test
  void passesTheWaitOn() {
    assertThatThrownBy(() -> elections.callExclusively("stock", Duration.ofSeconds(-1), () -> 1))
        .hasMessage("the wait for stock must not be negative");
  }

  @Test
  void failuresReachTheCallerUnchangedAlsoFromAnInnerCall() {
    for (Exception failure : List.of(checked, new IllegalStateException(checked))) {
      assertThatThrownBy(
              () ->
                  elections.callExclusively(
                      "stock", () -> elections.callExclusively("stock", () -> failWith(failure))))
          .isSameAs(failure);
    }
  }

  @Test
  void wrapperSeesACheckedFailureUnchecked() {
    List<Throwable> rolledBack = new ArrayList<>();
    Exception ofRollback = new Exception("the rollback has failed");
    Elections wrapper =
        catching(
            failure -> {
              rolledBack.add(failure.getCause());
              failure.addSuppressed(ofRollback);
              throw failure;
            });

    assertThatThrownBy(() -> wrapper.callExclusively("stock", () -> failWith(checked)))
        .isSameAs(checked)
        .hasSuppressedException(ofRollback);
    assertThat(rolledBack).containsExactly(checked);
  }

  @Test
  void failureThatAWrapperSwallowsIsNoResult() {
    assertThatThrownBy(() -> catching(seen -> {}).callExclusively("stock", () -> failWith(checked)))
        .isSameAs(checked);
  }

  @Test
  void wrapperMayReplaceAFailure() {
    Elections wrapper =
        catching(
            failure -> {
              throw new IllegalStateException("translated");
            });

    assertThatThrownBy(() -> wrapper.callExclusively("stock", () -> failWith(checked)))
        .hasMessage("translated");
  }

  private static <E extends Exception> String failWith(E failure) throws E {
    throw failure;
  }

  private static Elections catching(Consumer<RuntimeException> handler) {
    return new FakeElections() {
      @Override
      public boolean runExclusively(String name, Runnable task) {
        try {
          return super.runExclusively(name, task);
        } catch (RuntimeException failure) {
          handler.accept(failure);
          return true;
        }
      }
    };
  }
}
