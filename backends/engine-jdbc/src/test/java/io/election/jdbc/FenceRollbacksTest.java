package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.internal.FenceRollbacks;
import io.election.api.internal.TokenNotSeenException;
import io.election.fixtures.LogLines;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FenceRollbacksTest {

  private final AtomicLong nanos = new AtomicLong(-5);
  private final FenceRollbacks rollbacks = new FenceRollbacks(nanos::get);
  private final long before = FenceRollbacks.count();

  private void failWith(Exception failure) {
    Fence fence =
        connection -> {
          if (failure instanceof SQLException checked) {
            throw checked;
          }
          throw (RuntimeException) failure;
        };
    assertThatThrownBy(() -> rollbacks.watch(fence).check(null)).isSameAs(failure);
  }

  @Test
  void eachRollbackCountsAndTheLogHasOneLineAMinute() {
    try (LogLines log = LogLines.open()) {
      failWith(new NotLeaderException("first"));
      nanos.addAndGet(Duration.ofSeconds(59).toNanos());
      failWith(new NotLeaderException("second"));
      failWith(new TokenNotSeenException("too old"));
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      failWith(new NotLeaderException("fourth"));

      assertThat(log.told())
          .containsExactly(
              "WARNING a fence rolls a transaction back: first",
              "WARNING a fence rolls a transaction back (and 2 more since the last warning): fourth");
    }
    assertThat(FenceRollbacks.count() - before).isEqualTo(4);
  }

  @Test
  void commitsOutagesAndConflictsDoNotCount() throws SQLException {
    Fence open = connection -> {};
    rollbacks.watch(open).check(null);
    failWith(new SQLException("the connection is closed", "08003"));
    failWith(new SQLTransactionRollbackException("could not serialize access", "40001"));

    assertThat(FenceRollbacks.count()).isEqualTo(before);
    assertThat(rollbacks.watch(open)).isEqualTo(rollbacks.watch(open));
  }
}
