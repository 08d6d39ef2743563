package io.election.client.internal.elections;

import io.election.api.internal.KeyedNames;
import io.election.api.internal.keys.WrittenKeys;
import io.election.api.log.QueuedLogger;
import io.election.api.named.ElectionName;
import io.election.tasks.internal.calls.HoldingCall;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Warns once of a call that keeps a lock for a minute. Of the keeper's thread. */
final class LongHolds {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Supplier<List<HoldingCall>> holding;
  private final Executor reporting;
  private Set<Object> reported = Set.of();
  private long lookedNanos;

  /**
   * @param reporting reads the stacks, for which no renewal may wait
   */
  LongHolds(Supplier<List<HoldingCall>> holding, Executor reporting) {
    this.holding = holding;
    this.reporting = reporting;
  }

  /** Warns of the calls that have become due. It may be called at any rate. */
  void look(long now) {
    if (Math.abs(now - lookedNanos) < LOOK_NANOS) {
      return;
    }
    lookedNanos = now;
    // A call with many keys, or with further locks inside, gets one warning.
    Map<Object, List<HoldingCall>> byCaller = new HashMap<>();
    for (HoldingCall call : holding.get()) {
      Object caller = Objects.<Object>requireNonNullElse(call.thread(), call.description());
      byCaller.computeIfAbsent(caller, first -> new ArrayList<>()).add(call);
    }
    Set<Object> stillHeld = new HashSet<>();
    List<List<HoldingCall>> due = new ArrayList<>();
    for (List<HoldingCall> calls : byCaller.values()) {
      calls.stream().map(HoldingCall::hold).filter(reported::contains).forEach(stillHeld::add);
      calls.removeIf(call -> reported.contains(call.hold()));
      calls.sort(Comparator.comparingLong(call -> call.sinceNanos() - now));
      if (!calls.isEmpty() && now - calls.get(0).sinceNanos() >= PATIENCE_NANOS) {
        // Calls without a thread may have nothing in common but their method.
        calls.removeIf(call -> call.thread() == null && now - call.sinceNanos() < PATIENCE_NANOS);
        calls.forEach(call -> stillHeld.add(call.hold()));
        due.add(calls);
      }
    }
    try {
      if (!due.isEmpty()) {
        reporting.execute(() -> due.forEach(calls -> warn(calls.get(0), calls.size() - 1, now)));
      }
      reported = stillHeld;
    } catch (RejectedExecutionException noThread) {
      // The next look finds the same calls.
    }
  }

  private static void warn(HoldingCall call, int others, long now) {
    String name = call.name();
    String text =
        call.description()
            + " has held "
            + (KeyedNames.isKey(name)
                ? "the key " + ElectionName.shown(WrittenKeys.of(name)) + " of "
                : "")
            + "the lock "
            + ElectionName.shown(KeyedNames.lockOf(name))
            + " for "
            + TimeUnit.NANOSECONDS.toSeconds(now - call.sinceNanos())
            + " s"
            + (others == 0 ? "" : ", and holds " + others + " more")
            + (call.token() == 0
                ? "; its lease has ended, but it still excludes the calls of this replica"
                : "; if it hangs, send this replica: election elections release "
                    + quoted(name)
                    + " --hold "
                    + call.token());
    Thread thread = call.thread();
    if (thread == null) {
      QueuedLogger.create().log(Level.WARNING, text + " (it waits for a result, on no thread)");
    } else {
      Throwable place = new Throwable("stack of the thread " + thread.getName());
      place.setStackTrace(thread.getStackTrace());
      QueuedLogger.create().log(Level.WARNING, text, place);
    }
  }

  private static String quoted(String name) {
    return name.matches("[\\w/][\\w./=,~:@-]*") ? name : "'" + name.replace("'", "'\\''") + "'";
  }
}
