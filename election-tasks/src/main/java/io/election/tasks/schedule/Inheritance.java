package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves the state of {@link FormerRecords} into a job's own (rule J18). It first marks them as
 * replaced, by compare-and-set, so that no later pause is left behind in one. A part of {@link
 * RecordedPolicy}.
 */
final class Inheritance {

  /** A role may allow writes only to the records of the present jobs. */
  private static final int MOST_FAILURES = 3;

  private final Deque<JobStore.Found> unmarked = new ArrayDeque<>();
  private FormerRecords former = FormerRecords.NONE;
  private boolean hasHadRecord;
  private int failures;

  /** A record that an operator has deleted starts afresh. */
  void see(boolean hasRecord, FormerRecords found) {
    former = !hasRecord && hasHadRecord ? FormerRecords.NONE : found;
    hasHadRecord |= hasRecord;
    unmarked.clear();
    unmarked.addAll(failures < MOST_FAILURES ? former.unused() : List.of());
  }

  /** Returns the write that has to come before the job's own. */
  @Nullable JobCall nextMark(JobTime now) {
    JobStore.Found found = unmarked.peek();
    return found == null
        ? null
        : new JobCall.Write(FormerRecords.replace(found.record()), found.version(), now.nanos());
  }

  /** Returns whether a write that has succeeded was such a mark. */
  boolean marked(JobCall.Write write) {
    return unmarked.removeIf(found -> found.record().id().equals(write.record().id()));
  }

  void writeFailed() {
    failures += unmarked.isEmpty() ? 0 : 1;
  }

  JobRecord applyTo(JobRecord own, JobTime now, Consumer<JobEvent> reasons) {
    if (!isPending()) {
      return own;
    }
    JobRecord heir = former.passOnTo(own, now.wall());
    reasons.accept(new JobEvent.Inherited(former.records(), heir.paused()));
    return heir;
  }

  boolean isPending() {
    return !former.records().isEmpty();
  }
}
