package io.election.framework.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HistoryEntryTest {

  private static JobHistoryEvent event(Kind kind, int second, String replica) {
    Instant time = Instant.ofEpochSecond(second);
    return new JobHistoryEvent(kind, time, time, time, 1, replica, 1, null, "", "");
  }

  @Test
  void anAbandonedRunTakesItsEndFromEitherSide() {
    JobHistoryEvent earlyEnd = event(Kind.FAILED, 1, "ada");
    JobHistoryEvent first = event(Kind.ABANDONED, 1, "ada");
    JobHistoryEvent second = event(Kind.ABANDONED, 2, "ada");
    JobHistoryEvent other = event(Kind.SUCCEEDED, 2, "bob");
    JobHistoryEvent lateEnd = event(Kind.SUCCEEDED, 2, "ada");

    assertThat(HistoryEntry.of(List.of(earlyEnd, first, second, other, lateEnd)))
        .containsExactly(
            new HistoryEntry(first, earlyEnd),
            new HistoryEntry(second, lateEnd),
            new HistoryEntry(other, null));
  }

  /** An overview pairs the events of each of thousands of jobs. */
  @Test
  void pairingDoesNotCompareEachEventWithEachOther() {
    AtomicInteger reads = new AtomicInteger();
    List<JobHistoryEvent> events =
        new AbstractList<>() {
          @Override
          public JobHistoryEvent get(int index) {
            reads.incrementAndGet();
            return event(index % 5 == 0 ? Kind.ABANDONED : Kind.SUCCEEDED, index, "ada");
          }

          @Override
          public int size() {
            return 25;
          }
        };

    assertThat(HistoryEntry.of(events)).hasSize(25);
    assertThat(reads).hasValueLessThanOrEqualTo(3 * 25);
  }
}
