package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes all decisions of one replica about one job, by the {@link RecordedPolicy} or the {@link
 * UnrecordedPolicy}; {@link #usesRecord} is the switch. It reads no clock, calls no store and
 * starts no thread.
 *
 * <p>A caller holds the job's {@link MethodLock}, calls {@link #observe} and then any other inputs,
 * and carries out the events. {@code docs/internals/jobs.md} explains the design.
 */
public final class JobMachine {

  /** Stands for the token of a job that every replica may claim. */
  public static final long NO_ELECTION = -1;

  /** A scheduler may drop a task in silence, so a demand that has no effect is repeated. */
  private static final Duration REPEAT_DEMAND = Duration.ofSeconds(5);

  private static final Duration ASK_AGAIN = Duration.ofSeconds(30);

  /** The records that the driver is about to read anyway. */
  public enum Poll {
    /** None. */
    NONE,
    /** Those of jobs that run elsewhere or are due. */
    ACTIVE,
    /** All, so that an operator's change is seen. */
    ALL
  }

  /**
   * The store's answer that it does not exist.
   *
   * @param token the leadership that has asked for this job's own record
   */
  private record Refusal(String cause, long token, long atNanos) {}

  private final JobSchedule schedule;
  private final JobSettings settings;
  private final MethodLock method;
  private final Consumer<JobEvent> events;
  private final UnrecordedPolicy unrecorded;
  private final Set<JobRequest> recordedRuns = new HashSet<>();
  private final Set<JobRequest> unrecordedRuns = new HashSet<>();

  /** Null while the job has no store. */
  private @Nullable RecordedPolicy recorded;

  private @Nullable Refusal refusal;

  /** J23: the firing that waits for a direct call, since no record would owe it. */
  private @Nullable JobRequest behindCall;

  private JobTime now;
  private long token = CronJob.NO_TOKEN;
  private boolean otherLeads;
  private Instant fired = Instant.MIN;
  private Instant unobservedDue = Instant.MIN;
  private @Nullable Long demandedNanos;
  private long begunNanos;
  private long reservedToken = CronJob.NO_TOKEN;
  private long reservedUntilNanos;
  private boolean isReserved;
  private boolean isStopping;
  private boolean isClosed;
  private boolean hasLackedLeader;
  private long problemSeenNanos;
  private Optional<String> problem = Optional.empty();

  /**
   * Makes the job of a replica that does not lead yet.
   *
   * @param overlaps whether the timer fires during an earlier run
   */
  public JobMachine(
      JobSchedule schedule,
      boolean overlaps,
      JobSettings settings,
      MethodLock method,
      Consumer<JobEvent> events,
      JobTime start) {
    this.schedule = schedule;
    this.settings = settings;
    this.method = method;
    this.events = events;
    this.now = start;
    this.reservedUntilNanos = start.nanos();
    this.unrecorded = new UnrecordedPolicy(schedule, overlaps, settings, events, start);
  }

  /**
   * Takes the time and the leadership.
   *
   * @param ownToken the token of this replica's leadership, or {@link CronJob#NO_TOKEN}
   * @param covered the same, but also during a drain
   * @param other whether another replica is known to lead
   */
  public void observe(long ownToken, long covered, boolean other, JobTime time) {
    now = time;
    token = isClosed || isStopping ? CronJob.NO_TOKEN : ownToken;
    otherLeads = other;
    demandedNanos = leads() ? demandedNanos : null;
    unrecorded.observe(token, other, now);
    if (recorded != null) {
      recorded.observe(token, covered, refusal != null || isStopping, now);
      if (token > 0 && token != reservedToken) {
        // J14: this grant has replaced the predecessor's reservation.
        reservedToken = token;
        events.accept(new JobEvent.Reserve(reservation()));
      }
    }
  }

  /** Returns whether this replica may begin runs. */
  public boolean leads() {
    return token != CronJob.NO_TOKEN;
  }

  /** J19: a job that has a store never runs without its record, whatever that store answers. */
  public boolean usesRecord() {
    return recorded != null;
  }

  /** Returns whether rules J1 to J3 decide the firings. */
  public boolean followsTimer() {
    return !usesRecord() || schedule.isLocal();
  }

  private RecordedPolicy recorded() {
    return Objects.requireNonNull(recorded);
  }

  // Firings

  /** Notes the firing that has revealed the job. Nobody has observed who led when it was due. */
  public void revealedBy(Instant due) {
    unobservedDue = due.truncatedTo(ChronoUnit.MILLIS);
  }

  /** The timer fires. The result is empty if the firing is skipped. */
  public Optional<JobRequest> fire(Instant due, @Nullable Instant nextDue) {
    if (followsTimer()) {
      return Optional.of(new JobRequest(JobRequest.Origin.TIMER, due, nextDue))
          .filter(this::runsByTimer);
    }
    fired = due;
    return admit(new JobRequest(JobRequest.Origin.RECORD, due, nextDue));
  }

  private boolean runsByTimer(JobRequest request) {
    return request.due != null
        && ((request.due.equals(unobservedDue) && !schedule.countsFromStart())
            ? unrecorded.fireFirst(request.due, now)
            : unrecorded.fire(request.due, otherLeads, now));
  }

  /**
   * J25: looks for a firing that the timer has left out, which {@link #demands} then asks for. To
   * be called every second for a job that {@link #followsTimer} and can fire on demand.
   */
  public void correctTimer(boolean overlaps) {
    unrecorded.correctTimer(!overlaps && !unrecordedRuns.isEmpty(), otherLeads, now);
  }

  /** Returns whether {@link #correctTimer} expects a firing before this time. */
  public boolean expectsFiringBefore(Instant time) {
    return Optional.ofNullable(unrecorded.expected()).filter(time::isAfter).isPresent();
  }

  /**
   * The framework follows a demand. The result is empty if nothing is owed.
   *
   * @param untilNextNanos how long it is until the timer fires
   */
  public Optional<JobRequest> fireOnDemand(long untilNextNanos) {
    Optional<Instant> leftOut = unrecorded.takeLeftOut();
    if (leftOut.isPresent()) {
      return leftOut.map(due -> new JobRequest(JobRequest.Origin.TIMER, due, null));
    } else if (followsTimer() && unrecorded.catchUp(untilNextNanos)) {
      return Optional.of(new JobRequest(JobRequest.Origin.CATCH_UP, now.wall(), null));
    }
    return usesRecord() ? admit(demand()) : Optional.empty();
  }

  /** A frequent job follows its timer, but that may wait for an abandoned run that hangs. */
  private JobRequest demand() {
    boolean replacesTimer =
        schedule.isFrequent()
            && !recordedRuns.isEmpty()
            && !isRunning()
            && now.hasPassed(FiringPlan.ON_TIME, begunNanos);
    return replacesTimer
        ? new JobRequest(JobRequest.Origin.RECORD, now.wall(), null)
        : JobRequest.onDemand();
  }

  private Optional<JobRequest> admit(JobRequest request) {
    recorded().onDemand.gotThread(now);
    if (unrecordedRuns.isEmpty() && recorded().admits(request)) {
      demandedNanos = now.nanos();
      return Optional.of(request);
    }
    demandedNanos = followsTimer() ? demandedNanos : null;
    return Optional.empty();
  }

  /** Returns the due time of a request, as far as it is known before the claim. */
  public Instant due(JobRequest request) {
    return request.due != null
        ? request.due
        : Objects.requireNonNullElse(recorded().owedDue(request), now.wall());
  }

  /** J7: the application skips a firing of the timer on purpose, so it is never missed. */
  public void skip(Instant due) {
    if (schedule.countsFromStart() || !followsTimer()) {
      fire(due, null).ifPresent(this::skip);
    } else {
      unrecorded.skip(due, now);
    }
  }

  /** The same for a firing that has passed. A retry or a requested run stays owed. */
  public void skip(JobRequest request) {
    if (recorded != null) {
      recorded.skip(due(request));
    }
    drop(request);
  }

  /** A firing will not reach its guarded call. A record owes it as before. */
  public void drop(JobRequest request) {
    unrecorded.end(request);
  }

  /**
   * A guarded call asks to run. One {@code Started}, {@code StartedUnrecorded} or {@code Refused}
   * answers it.
   */
  public void request(JobRequest request) {
    demandedNanos = followsTimer() ? demandedNanos : null;
    if (usesRecord()) {
      recorded().request(request);
    } else if (leads() && !method.calls.isEmpty()) {
      waitForCall(request);
    } else if (leads()) {
      unrecordedRuns.add(request);
      events.accept(new JobEvent.StartedUnrecorded(request, due(request)));
    } else {
      notClaimed(new JobEvent.Refused(request, false));
    }
  }

  /** Refuses the request that waits for its claim. */
  public void refuse() {
    JobRequest waiting = behindCall;
    behindCall = null;
    if (waiting != null) {
      notClaimed(new JobEvent.Refused(waiting, false));
    }
    if (recorded != null) {
      recorded.refuse();
    }
  }

  private void hear(JobEvent event) {
    if (event instanceof JobEvent.Refused refused) {
      notClaimed(refused);
      return;
    } else if (event instanceof JobEvent.Started run) {
      recordedRuns.add(run.request());
      begunNanos = now.nanos();
      reservedUntilNanos = now.nanos() + reservation().toNanos();
      if (!reservation().isZero()) {
        events.accept(new JobEvent.Reserve(reservation()));
      }
    }
    events.accept(event);
  }

  private void notClaimed(JobEvent.Refused refused) {
    JobRequest request = refused.request();
    if (request.origin != JobRequest.Origin.RECORD && (schedule.countsFromStart() || !leads())) {
      unrecorded.lose(due(request));
    }
    drop(request);
    events.accept(refused);
  }

  /**
   * A call has ended. One without a record counts as abandoned only if it never began.
   *
   * @param error describes the failure; empty for any other outcome
   */
  public void end(JobRequest request, Outcome outcome, String error) {
    unrecorded.end(request);
    if (unrecordedRuns.remove(request)) {
      if (outcome == Outcome.ABANDONED) {
        unrecorded.lose(due(request));
      }
    } else if (recorded != null) {
      recorded.end(request, outcome, error);
      recordedRuns.remove(request);
    }
    if (outcome == Outcome.FAILED) {
      events.accept(new JobEvent.Failed());
    }
  }

  /** J20: returns whether another attempt follows if this run now ends with a failure. */
  public boolean repeatsFailureOf(JobRequest request) {
    return recorded != null && recorded.repeatsFailureOf(request);
  }

  /**
   * J29: a run has reached its time limit. {@link #end} follows when its code has ended.
   *
   * @return empty if an operator has abandoned the run before
   */
  public Optional<JobEvent.TimedOut> timeOut(JobRequest request) {
    return recorded().timeOut(request);
  }

  /** J32: the result of a timed-out run was cancelled, so its work may outlast its {@link #end}. */
  public void cancelled(JobRequest request) {
    recorded().cancelled(request);
  }

  /** Returns whether it renews a lease only until the code of a timed-out run has ended. */
  public boolean delaysRetry() {
    return recorded != null && recorded.delaysRetry();
  }

  /** Returns whether the framework is to be asked for a firing now. */
  public boolean demands() {
    boolean isOwed =
        (followsTimer() && unrecorded.wantsFiring())
            || (usesRecord()
                && unrecordedRuns.isEmpty()
                && recorded().wantsFiring(demand(), fired));
    if (isOwed
        && demandedNanos != null
        && !now.hasPassed(followsTimer() ? FiringPlan.ON_TIME : REPEAT_DEMAND, demandedNanos)) {
      return false;
    }

    demandedNanos = isOwed ? Long.valueOf(now.nanos()) : null;
    return isOwed;
  }

  // Direct calls

  private void waitForCall(JobRequest request) {
    if (behindCall == null) {
      behindCall = request;
      return;
    } else if (!schedule.countsFromStart()) {
      miss(due(request), "an earlier firing still waits for a direct call of its method");
    }
    drop(request);
    events.accept(new JobEvent.Refused(request, false));
  }

  /** Answers the firing that has waited for a direct call. To be called after any inputs. */
  public void resume() {
    JobRequest waiting = behindCall;
    if (waiting != null && (method.calls.isEmpty() || !leads())) {
      behindCall = null;
      request(waiting);
    }
  }

  /** Reports a firing that the framework cannot carry out, or not to its end. */
  public void miss(Instant due, String cause) {
    events.accept(new JobEvent.Missed(due, due, 1, cause));
  }

  boolean hasUnrecordedRun() {
    return !unrecordedRuns.isEmpty() || behindCall != null;
  }

  boolean hasRequest() {
    return recorded != null && recorded.hasRequest();
  }

  /** Returns whether it has read its record in the leadership that another schedule has seen. */
  boolean knowsRunsLike(JobMachine other) {
    return !other.leads()
        || isClosed
        || !usesRecord()
        || (token == other.token && (recorded().isCurrent() || recorded().readToken() == token));
  }

  // The name on demand

  /** O13: returns why a job cannot run under a lock, as the end of a sentence about it. */
  public static Optional<String> unfitForLock(JobSpec spec, boolean hasStore) {
    String change =
        spec.firesOnDemand()
            ? "give it a cron expression or an interval of at least a second, without overlap or runOnLeadership"
            : "put a @Schedule on a public method without parameters, of an EJB with a no-interface view";
    return OnDemandPolicy.lastingUse(spec)
        .map(use -> "it " + use + ", which needs a lasting leader; " + change)
        .or(
            () ->
                hasStore
                    ? Optional.empty()
                    : Optional.of("it has no job store; set election.schedule.store=jdbc"))
        .map(
            reason ->
                "cannot run under the lock "
                    + spec.election()
                    + ": "
                    + reason
                    + ", or make it @LeaderOnly with another name");
  }

  /** Decides anew whether the job needs its name. To be called at each look of the driver. */
  public void reviewNeed() {
    if (method.isOnDemand()) {
      recorded().reviewNeed();
    }
  }

  /** Shows the job's state to the other members of its lock. To be called after any inputs. */
  public void updateLock() {
    if (recorded != null) {
      method.update(recorded, method.isOnDemand() ? need() : RunLock.Need.TURN);
    }
  }

  private RunLock.Need need() {
    if (holdNanos() > 0 && !recorded().isLost()) {
      return RunLock.Need.NAME;
    } else if (isClosed || isStopping || refusal != null) {
      return RunLock.Need.NONE;
    }
    return recorded().onDemand.need(now);
  }

  // Drains and stops

  private Duration reservation() {
    return schedule.isShared() ? settings.reservation() : Duration.ZERO;
  }

  /** Answers the event {@code Reserve} with whether the engine can do that. */
  public void reserved(boolean isDone) {
    isReserved = isDone;
  }

  /**
   * J14: an offer of the name has no target, so the reservation replaces the wait, as at a stop.
   */
  public void offered() {
    if (isReserved && !leads()) {
      reservedUntilNanos = now.nanos();
    }
  }

  /**
   * Returns for how much longer drains wait: zero if not at all, {@link Long#MAX_VALUE} for a run.
   */
  public long holdNanos() {
    if (recorded != null && recorded.holdsDrains()) {
      return Long.MAX_VALUE;
    }
    // A transfer needs the lease's reservation for its target, so it does not skip the wait.
    long skew =
        (isStopping || method.isOnDemand()) && isReserved ? 0 : reservedUntilNanos - now.nanos();
    return Math.max(0, Math.max(skew, unrecorded.holdNanos(now)));
  }

  /** The runtime stops, so nothing is claimed until the next {@link #connect}. */
  public void stop() {
    isStopping = true;
  }

  /** The schedule is cancelled. A run that has begun goes on. */
  public void close() {
    isClosed = true;
  }

  /** Returns whether code of a recorded run is running. */
  public boolean isRunning() {
    return recorded != null && recorded.isRunning();
  }

  /** Returns whether a firing is being claimed, runs or is being recorded. */
  public boolean isBusy() {
    return recorded != null && recorded.isBusy();
  }

  // The store

  /**
   * A driver makes the job's calls from now on.
   *
   * @param retryDelay the first wait after a failure; zero if failed runs are not repeated
   * @param backlog is shared by all jobs of the replica
   * @param hadOutage whether its store has failed within the longest ttl of a run (rule J9)
   */
  public void connect(
      JobSpec spec, Duration retryDelay, JobRunner runner, Backlog backlog, boolean hadOutage) {
    if (recorded == null) {
      recorded = new RecordedPolicy(spec, retryDelay, runner, backlog, method, this::hear, now);
    }
    recorded.connect(hadOutage);
    method.add(recorded);
    isStopping = false;
    refusal = null;
  }

  /** The driver has let go of the job. */
  public void disconnect() {
    refuse();
    method.remove(recorded());
  }

  /** Returns whether the record is to be read. */
  public boolean wantsRead(Poll poll) {
    boolean mayAsk =
        refusal == null
            || isBusy()
            || (leads() && refusal.token() != token)
            || now.hasPassed(ASK_AGAIN, refusal.atNanos());
    return mayAsk && recorded().wantsRead(poll);
  }

  /** The driver sends a read. */
  public JobCall.Read nextRead() {
    return recorded().nextRead();
  }

  /** Returns the next call that is no read. The driver asks only when the last one has ended. */
  public Optional<JobCall> nextCall() {
    return Optional.ofNullable(recorded().nextCall());
  }

  /**
   * A read was answered.
   *
   * @param entry null if there is no record
   * @param sinceUnmarked how long ago a leader without records may have led (rule J14)
   */
  public void read(
      JobCall.Read call,
      JobStore.@Nullable Entry entry,
      FormerRecords former,
      Optional<Duration> sinceUnmarked) {
    recorded().read(call, entry, former, sinceUnmarked);
  }

  /**
   * A write was answered.
   *
   * @param version the new one; empty if the record had changed
   */
  public void written(JobCall.Write call, Optional<String> version) {
    recorded().written(call, version);
  }

  /** The fence is raised. */
  public void raised(JobCall.RaiseFence call) {
    recorded().raised(call);
  }

  /** A call has failed. */
  public void failed(JobCall call, String cause) {
    recorded().failed(call, cause);
  }

  /** The store has answered that it does not exist, and this replica has never seen a record. */
  public void foundNoStore(JobCall call, String cause) {
    refusal =
        new Refusal(cause, recorded().foundNoStore(call) ? token : CronJob.NO_TOKEN, now.nanos());
    if (refusal.token() == token) {
      refuse();
    }
  }

  /** The store has shown a record of any job, so it exists. */
  public void foundStore() {
    if (refusal != null) {
      recorded().foundStore();
    }
    refusal = null;
  }

  /** An operator has abandoned this run through this replica. */
  public void abandoned(String run) {
    recorded().abandoned(run);
  }

  /** This replica has written the record past the driver, so the job reads it again. */
  public void recordChanged() {
    recorded().recordChanged();
  }

  // Reports

  /** Takes the reason for which the application keeps the timer from firing. */
  public void observeTimer(Optional<String> obstacle) {
    recorded().timerObstacle = obstacle.orElse(null);
  }

  /** J12: reports a change of the reason why the job does not run. To be called at each poll. */
  public void report() {
    if (refusal != null || isClosed || isStopping) {
      return;
    }
    if (!hasLackedLeader && !leads() && recorded().reportsLackOfLeader()) {
      hasLackedLeader = true;
      events.accept(new JobEvent.LacksLeader());
    }
    Optional<String> found = Optional.ofNullable(recorded().problem());
    if (found.equals(problem)) {
      problemSeenNanos = now.nanos();
    } else if (found.isEmpty()
        || problem.isEmpty()
        || now.hasPassed(FiringPlan.ON_TIME, problemSeenNanos)) {
      // Another cause has to last, since the cause changes for a moment before each late run.
      problem = found;
      problemSeenNanos = now.nanos();
      events.accept(new JobEvent.Problem(found));
    }
  }

  /** Returns why the job does not run, as the end of a sentence about it. */
  public Optional<String> problem() {
    return refusal == null ? problem : Optional.of("has no job store: " + refusal.cause());
  }

  /** Returns why the store may not be created. */
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal).map(Refusal::cause);
  }

  /** Returns the record as it was last seen. */
  public Optional<JobRecord> record() {
    return Optional.ofNullable(recorded).map(RecordedPolicy::record);
  }

  /** Returns when a failed firing is to be repeated (rule J20). */
  public Optional<Instant> nextRetry() {
    return Optional.ofNullable(recorded).map(RecordedPolicy::nextRetry);
  }

  /** Returns when this replica may have to act next; {@link Instant#MAX} if nothing is ahead. */
  public Instant nextDue() {
    Instant next = method.isOnDemand() ? recorded().onDemand.nextLook(now) : recorded().nextDue();
    return (leads() || method.isOnDemand()) && next.isAfter(now.wall()) ? next : Instant.MAX;
  }

  /**
   * Lets the job rest if it has no work before some time, unless an input or a jump of the wall
   * clock brings some. To be called at the end of each look of the driver.
   *
   * @return that time, which may be {@link Instant#MAX}; empty if the job needs regular looks
   */
  public Optional<Instant> rest() {
    return recorded().rest(!followsTimer() && refusal == null && problem.isEmpty());
  }

  /** Returns whether a firing is due, and lacks nothing but a thread of the leader. */
  public boolean onlyWaits() {
    return !followsTimer() && refusal == null && recorded().onlyWaits();
  }

  /**
   * Returns how long another replica has not renewed its run, if that is this replica's ttl or
   * more. A long run expires only later (rule J9).
   */
  public Optional<Duration> silence() {
    return recorded == null ? Optional.empty() : recorded.silence();
  }

  /** Returns whether this replica has seen no renewal of a run for its ttl. */
  public boolean hasExpired(JobRecord.Run run) {
    return recorded != null && recorded.hasExpired(run);
  }
}
