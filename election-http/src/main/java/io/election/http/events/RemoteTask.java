package io.election.http.events;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.work.RemoteWork;
import io.election.api.work.ShownLease;
import io.election.http.json.Json;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The work of a program at the other end of a connection. This task lasts until {@link RemoteWork}
 * decides that the program has stopped, and a hand-over waits for it (rule R1).
 */
final class RemoteTask implements LeaderTask {

  private static final int LOOKS_A_LEASE = 4;
  private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Followers may never promise as much as they are asked for. */
  private static final Duration LONGEST_WAIT_FOR_LEASE = Duration.ofSeconds(2);

  private final String id = UUID.randomUUID().toString();
  private final EventStream program;
  private final Duration wantedLease;
  private final ElectionMonitor monitor;
  private final LongFunction<RemoteWork> workOfTerm;
  private final Map<String, RemoteTask> running;
  private final Semaphore news = new Semaphore(0);
  private final AtomicBoolean isAcknowledged = new AtomicBoolean();
  private volatile @Nullable RemoteWork started;
  private volatile boolean replaced;

  /** Guarded by {@link #running}. */
  private boolean disconnected;

  /**
   * @param running the tasks whose programs may be at work, by id; this one is among them while it
   *     runs
   */
  RemoteTask(
      EventStream program,
      Duration wantedLease,
      ElectionMonitor monitor,
      LongFunction<RemoteWork> workOfTerm,
      Map<String, RemoteTask> running) {
    this.program = program;
    this.wantedLease = wantedLease;
    this.monitor = monitor;
    this.workOfTerm = workOfTerm;
    this.running = running;
  }

  /**
   * The program says that it has stopped. Called by any thread.
   *
   * @return false if it has said so before
   */
  boolean acknowledge() {
    RemoteWork work = started;
    if (work == null || isAcknowledged.getAndSet(true)) {
      return false;
    }
    work.acknowledge();
    news.release();
    return true;
  }

  /** Returns the longer of the lease that the program wants and the one that it was shown. */
  long leaseNanos() {
    RemoteWork work = started;
    return Math.max(wantedLease.toNanos(), work == null ? 0 : work.leaseNanos());
  }

  /** The connection is closed. One task, and so one thread, waits for all such programs. */
  void disconnect() {
    synchronized (running) {
      disconnected = true;
      RemoteWork work = started;
      if (work != null && running.containsKey(id) && !work.isAcknowledged()) {
        replaced = running.values().stream().anyMatch(other -> other.standFor(work));
        work.disconnect();
        news.release();
      }
    }
  }

  private boolean standFor(RemoteWork other) {
    RemoteWork work = started;
    return !replaced && work != null && work.standFor(other);
  }

  @Override
  public void run(Leadership leadership) throws InterruptedException {
    awaitWantedLease();
    long term = leadership.term();
    RemoteWork work = workOfTerm.apply(term);
    synchronized (running) {
      // A connection serves one run.
      if (disconnected || started != null) {
        return;
      }
      started = work;
      running.put(id, this);
    }
    try {
      program.post(EventStream.write("start", start(term, look(work))));
      awaitStop(work, Long.MAX_VALUE);
      if (!work.isAcknowledged()) {
        stop(term, work);
      }
      program.finish();
      while (!awaitStop(work, Long.MAX_VALUE)) {
        // An interrupt does not stop the other process.
      }
    } finally {
      running.remove(id);
    }
  }

  /** The program would go on until it notices that the connection is broken. */
  @Override
  public boolean outlivesThisProcess() {
    return true;
  }

  @Override
  public Duration wantedLease() {
    return wantedLease;
  }

  /** A longer lease takes a write on each node, and a stall before that would stop the program. */
  private void awaitWantedLease() throws InterruptedException {
    long deadline = System.nanoTime() + LONGEST_WAIT_FOR_LEASE.toNanos();
    while (monitor.status().leaseRemaining().compareTo(wantedLease.multipliedBy(2).dividedBy(3)) < 0
        && System.nanoTime() - deadline < 0) {
      TimeUnit.NANOSECONDS.sleep(SHORTEST_PAUSE_NANOS);
    }
  }

  private void stop(long term, RemoteWork work) {
    ElectionStatus status = look(work);
    long now = status.uptime().toNanos();
    long left = work.nanosToStopIn(now, status.isLeader() && status.term() == term);
    // A tenth is for the way there and back.
    long withinMillis = TimeUnit.NANOSECONDS.toMillis(left * 9 / 10);
    program.post(
        EventStream.write("stop", Json.object().put("term", term).put("withinMs", withinMillis)));
    awaitStop(work, now + left);
  }

  /**
   * @param untilNanos the uptime at which to give up
   * @return false if it gave up or was interrupted before the work had stopped
   */
  private boolean awaitStop(RemoteWork work, long untilNanos) {
    while (true) {
      long now = look(work).uptime().toNanos();
      long left = work.nanosUntilStopped(now);
      if (left == 0 || replaced) {
        return true;
      }
      if (now >= untilNanos) {
        return false;
      }
      long pause = Math.max(work.leaseNanos() / LOOKS_A_LEASE, SHORTEST_PAUSE_NANOS);
      try {
        if (news.tryAcquire(
            Math.min(untilNanos, now + Math.min(left, pause)) - now, TimeUnit.NANOSECONDS)) {
          news.drainPermits();
        }
      } catch (InterruptedException stop) {
        return false;
      }
    }
  }

  /** The status comes first: once it shows no lease, the record of shown leases is complete. */
  private ElectionStatus look(RemoteWork work) {
    ElectionStatus status = monitor.status();
    work.observe(
        ShownLease.of(status.term(), status.uptime().toNanos(), status.leaseRemaining().toNanos()));
    work.observe(monitor.shownLease());
    return status;
  }

  private ObjectNode start(long term, ElectionStatus status) {
    String address =
        status.members().stream()
            .filter(MemberStatus::self)
            .map(MemberStatus::address)
            .findFirst()

            // Where another engine decides there are no members.
            .orElse("");
    return Json.object()
        .put("term", term)
        .put("nodeId", status.nodeId())
        .put("leaderAddress", address)
        .put("workId", id);
  }
}
