package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static io.election.layers.LockWork.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException;
import io.election.client.LeasedElections;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Direct calls of a lock in either form, in any framework (rules O1, O6). The application has one
 * bean each of {@link JobBackend} and {@link LockWork}.
 */
@Timeout(120)
public abstract class LockContract {

  /** Returns the bean of this type, as the application would inject it. */
  protected abstract <T> T bean(Class<T> type);

  protected final LockWork work() {
    return bean(LockWork.class);
  }

  protected final boolean isHeld() {
    return bean(JobBackend.class).isHeld(NAME);
  }

  /** Runs the checks while another replica holds the name. */
  protected final void whileHeldElsewhere(Runnable checks) {
    try (LeasedElections other =
        LeasedElections.using(bean(JobBackend.class)::open).name("other").open()) {
      await(other.election(NAME)::isLeader);
      checks.run();
    }
  }

  @AfterEach
  public void nameComesFree() {
    await(() -> !isHeld());
  }

  @Test
  public void callTakesTheNameAndInnerCallsPass() {
    List<Long> tokens = new ArrayList<>();
    Runnable note = () -> tokens.add(LeaderCall.current().token());

    work()
        .skipping(
            () -> {
              assertThat(isHeld()).isTrue();
              work().failing(note);
              bean(Elections.class).runExclusively(NAME, () -> work().failing(note));
            });
    await(() -> !isHeld());
    work().skipping(note);

    assertThat(tokens).hasSize(3).startsWith(tokens.get(0), tokens.get(0));
    assertThat(tokens.get(2)).isGreaterThan(tokens.get(0));
  }

  @Test
  public void callIsRefusedWhileAnotherReplicaHoldsTheName() {
    whileHeldElsewhere(
        () -> {
          work().skipping(Assertions::fail);
          assertThatThrownBy(() -> work().failing(Assertions::fail))
              .isInstanceOf(NotLeaderException.class)
              .hasMessageEndingWith("does not run: replica other holds billing");
          assertThatThrownBy(() -> work().ofOtherName(() -> work().skipping(Assertions::fail)))
              .isInstanceOf(NotLeaderException.class);
        });
  }

  @Test
  public void futureHoldsTheLockUntilItEnds() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    work().lasting(end).toCompletableFuture().completeExceptionally(new TimeoutException());

    assertThatThrownBy(() -> work().failing(Assertions::fail))
        .hasMessageEndingWith("other work of billing runs on this replica");
    end.complete(null);
  }

  @Test
  public void failureReleasesTheName() {
    assertThatThrownBy(
            () ->
                work()
                    .skipping(
                        () -> {
                          throw new IllegalStateException("no stock");
                        }))
        .hasMessage("no stock");
  }
}
