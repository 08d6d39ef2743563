package io.election.tasks.internal;

import io.election.tasks.schedule.JobMachine.Poll;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the jobs that do not rest in slices, and pauses after each. Otherwise a look at many
 * jobs would outlast a tick, and the driver would send only a few calls between two such looks.
 * Used by the driver's thread alone.
 */
final class JobSweep<T> {

  private static final int SLICE = 1_000;

  private final Iterable<T> jobs;
  private final LongSupplier clock;
  private final long nanosPerJob;

  private Iterator<T> remaining = Collections.emptyIterator();
  private Poll poll = Poll.NONE;
  private @Nullable Poll owed;
  private long restsUntilNanos;

  /** The iterators of the jobs must tolerate changes. The pause follows a whole slice. */
  JobSweep(Iterable<T> jobs, LongSupplier clock, long pauseNanos) {
    this.nanosPerJob = pauseNanos / SLICE;
    this.jobs = jobs;
    this.clock = clock;
    this.restsUntilNanos = clock.getAsLong();
  }

  /** Asks for another sweep. Requests that wait together become one, with the widest poll. */
  void request(Poll wanted) {
    owed = owed == null || wanted.compareTo(owed) > 0 ? wanted : owed;
  }

  /** Returns the time until the next slice; {@link Long#MAX_VALUE} if none is owed. */
  long nanosUntilSlice() {
    return remaining.hasNext() || owed != null
        ? Math.max(0, restsUntilNanos - clock.getAsLong())
        : Long.MAX_VALUE;
  }

  /** Looks at the next slice if its time has come. */
  void advance(BiConsumer<T, Poll> look) {
    if (nanosUntilSlice() > 0) {
      return;
    } else if (!remaining.hasNext() && owed != null) {
      remaining = jobs.iterator();
      poll = owed;
      owed = null;
    }
    List<T> slice = new ArrayList<>();
    while (slice.size() < SLICE && remaining.hasNext()) {
      slice.add(remaining.next());
    }
    if (!remaining.hasNext()) {
      end();
    }
    slice.forEach(job -> look.accept(job, poll));
    restsUntilNanos = clock.getAsLong() + slice.size() * nanosPerJob;
  }

  /** Lets go of the jobs of the present sweep. */
  void end() {
    remaining = Collections.emptyIterator();
  }
}
