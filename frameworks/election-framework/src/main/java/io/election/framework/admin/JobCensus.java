package io.election.framework.admin;

import io.election.api.internal.RetiredRecords;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records of an overview, and only counts the retired ones. If those are many, it goes
 * through the store only twice a minute, and otherwise reads just the records that it has listed.
 * Safe for use by any thread.
 */
public final class JobCensus {

  /** Bounds the list of jobs without a plan, which version 0.4.0 has cancelled without a mark. */
  static final int MOST_UNPLANNED = 1_000;

  private static final int MANY_LEFT_OUT = 1_000;
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

  /**
   * The records to show.
   *
   * @param omitted the unplanned jobs beyond {@link #MOST_UNPLANNED}
   */
  record Records(Map<String, JobStore.Entry> listed, int omitted) {}

  private record Scan(JobStore store, Set<String> ids, int retired, int omitted, long atNanos) {}

  private final LongSupplier clock;

  private @Nullable Scan costly;
  private volatile int retired;

  /** Makes a census whose clock gives nanoseconds. */
  public JobCensus(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns the number of retired jobs in the latest reading. */
  public int retired() {
    return retired;
  }

  /**
   * Reads the records of this replica's jobs, and of the others that are in use.
   *
   * @param own the ids of this replica's recorded jobs
   * @param isOther selects the further ids of the application
   */
  synchronized Records read(JobStore store, Set<String> own, Predicate<String> isOther)
      throws LeaseException {
    Scan known = costly;
    Tally tally = new Tally();
    Set<String> wanted = new HashSet<>(own);
    if (known != null
        && known.store().equals(store)
        && clock.getAsLong() - known.atNanos() < FRESH_NANOS) {
      tally.retired = known.retired();
      tally.omitted = known.omitted();
      wanted.addAll(known.ids());
    } else {
      store.scan(isOther, tally::add);
      Set<String> ids = new HashSet<>(own);
      ids.addAll(tally.listed.keySet());
      costly =
          tally.retired + tally.omitted < MANY_LEFT_OUT
              ? null
              : new Scan(store, ids, tally.retired, tally.omitted, clock.getAsLong());
    }
    // A read would create a missing table.
    if (!wanted.isEmpty()) {
      for (Map.Entry<String, JobStore.Entry> each : store.read(List.copyOf(wanted)).entrySet()) {
        if (own.contains(each.getKey())) {
          tally.listed.put(each.getKey(), each.getValue());
        } else if (isOther.test(each.getKey())) {
          tally.add(each.getKey(), each.getValue());
        }
      }
    }
    retired = tally.retired;
    return new Records(tally.listed, tally.omitted);
  }

  private static final class Tally {
    final Map<String, JobStore.Entry> listed = new HashMap<>();
    private final NavigableSet<String> unplanned = new TreeSet<>();
    int retired;
    int omitted;

    void add(String id, JobStore.Entry entry) {
      JobRecord record = entry instanceof JobStore.Found found ? found.record() : null;
      if (record != null && RetiredRecords.isRetired(record)) {
        retired++;
        return;
      }
      listed.put(id, entry);
      if (record != null
          && isQuiet(record)
          && unplanned.add(id)
          && unplanned.size() > MOST_UNPLANNED) {
        listed.remove(unplanned.pollLast());
        omitted++;
      }
    }

    /** Returns whether it has no plan, and nothing that an operator must see. */
    private static boolean isQuiet(JobRecord record) {
      JobRecord.Result result = record.result();
      return record.nextDue() == null
          && record.run() == null
          && !record.paused()
          && (result == null || result.outcome() == JobRecord.Outcome.SUCCEEDED);
    }
  }
}
