package io.election.tasks.internal.calls;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks for runs in the records of a name while its jobs have not joined the lock, as during the
 * application's start (rule O1). The monitor of the {@link NameLock} guards it.
 */
public final class ExpectedJobs {
  /** Makes a blocking read on another thread. */
  public interface Caller {
    /** Runs the action when the result is there. */
    Future<Map<String, JobStore.Entry>> call(
        Callable<Map<String, JobStore.Entry>> read, Runnable whenDone);
  }

  /** The version of a record with a run, and the time when it was first seen. */
  private record Sighting(String version, long sinceNanos) {}

  private final String name;
  private final BooleanSupplier areExpected;
  private final JobStore store;
  private final LongSupplier clock;
  private final Caller caller;
  private Map<String, Sighting> runs = Map.of();
  private @Nullable Future<Map<String, JobStore.Entry>> answer;
  private long askedToken;
  private long askedNanos;
  private long readToken;
  private boolean hasRun;

  /**
   * Sends nothing before a call needs the name.
   *
   * @param areExpected says without a lock whether a job of the name has yet to join
   */
  public ExpectedJobs(
      String name, BooleanSupplier areExpected, JobStore store, LongSupplier clock, Caller caller) {
    this.name = name;
    this.areExpected = areExpected;
    this.store = store;
    this.clock = clock;
    this.caller = caller;
  }

  /** Returns whether {@link #hasRun} is known for this grant, and finds it out otherwise. */
  boolean isReadUnder(long token, Runnable wake) {
    if (!areExpected.getAsBoolean()) {
      hasRun = false;
      return true;
    }
    if (answer != null && answer.isDone()) {
      take(answer);
      answer = null;
    }
    boolean isDue = askedToken != token || clock.getAsLong() - askedNanos >= NameLock.LOOK_NANOS;
    if (answer == null && (readToken != token || hasRun) && isDue) {
      askedToken = token;
      askedNanos = clock.getAsLong();
      answer = caller.call(this::read, wake);
    }
    return readToken == token;
  }

  private Map<String, JobStore.Entry> read() throws LeaseException {
    try {
      Map<String, JobStore.Entry> running = new HashMap<>();
      store.scan(
          id -> id.startsWith(name + "/"),
          (id, entry) -> {
            if (entry instanceof JobStore.Found found && found.record().run() != null) {
              running.put(id, entry);
            }
          });
      return running;
    } catch (LeaseException failure) {
      if (failure.isPermanent()) {
        // J19: the jobs have no records.
        return Map.of();
      }
      throw failure;
    }
  }

  private void take(Future<Map<String, JobStore.Entry>> done) {
    try {
      Map<String, Sighting> seen = new HashMap<>();
      boolean isAnyValid = false;
      for (Map.Entry<String, JobStore.Entry> each : done.get().entrySet()) {
        if (each.getValue() instanceof JobStore.Found found) {
          JobRecord.Run run = found.record().run();
          if (run != null) {
            Sighting sighting = see(runs.get(each.getKey()), found.version());
            seen.put(each.getKey(), sighting);
            // J9: a run has expired when its record has stayed unchanged for its ttl.
            isAnyValid |= askedNanos - sighting.sinceNanos() < run.ttl().toNanos();
          }
        }
      }
      runs = seen;
      hasRun = isAnyValid;
      readToken = askedToken;
    } catch (ExecutionException | InterruptedException failure) {
      // The next look asks again, and the call's refusal says that the records cannot be read.
    }
  }

  private Sighting see(@Nullable Sighting before, String version) {
    if (before != null && before.version().equals(version)) {
      return before;
    }
    return new Sighting(version, clock.getAsLong());
  }

  boolean hasRun() {
    return hasRun;
  }
}
