package io.election.framework.admin;

import io.election.api.admin.AdminException;
import io.election.api.admin.AdminException.Kind;
import io.election.api.admin.Overview;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.StoredHistories;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.schedule.FormerRecords;
import io.election.tasks.schedule.JobActions;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.RetryMark;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and changes the job records of one application, for one request. */
public final class JobAdmin {

  /** A leader may wait out an initial delay of ten minutes, which only its own replicas know. */
  private static final Duration PATIENCE_WITH_OTHERS = Duration.ofMinutes(11);

  private static final int MOST_TRIES = 10;
  private static final String NO_STORE =
      "runs without a record, so it cannot be controlled; see election.schedule.store";
  private static final String STORE_FAILS = "the job store fails: ";
  private static final String NO_RECORD = "has no record until a replica that has the job leads";

  private final @Nullable JobStore store;
  private final Optional<JobDriver> driver;
  private final Set<String> elections;
  private final String defaultElection;
  private final Map<String, ScheduledJob> local = new HashMap<>();

  /** Only readings pass it. A change waits for its answer. */
  final ServerWatch.Server server;

  /**
   * Sends nothing yet.
   *
   * @param elections only their jobs are shown and changed, since other applications may share the
   *     store
   * @param watch returns the store's server, if it is given a small reading of the store
   */
  public JobAdmin(
      Optional<JobDriver> driver,
      List<String> elections,
      String defaultElection,
      List<ScheduledJob> jobs,
      Function<ServerWatch.Reading<?>, ServerWatch.Server> watch) {
    this.driver = driver;
    this.defaultElection = defaultElection;
    this.store = driver.map(JobDriver::store).orElse(null);
    this.elections = Set.copyOf(elections);
    jobs.forEach(job -> local.put(job.declared().in(defaultElection).id(), job));
    this.server = watch.apply(this::readLittle);
  }

  /** A read of a record would create a missing table, unless a job needs that anyway. */
  private Object readLittle() throws LeaseException {
    List<String> own = local.keySet().stream().filter(this::usesStore).limit(1).toList();
    return store == null ? own : own.isEmpty() ? store.ids() : store.read(own);
  }

  /** Returns the jobs that are not retired, and reports a store that fails. */
  public List<Overview.Job> list(JobCensus census, Consumer<String> problems) {
    Set<String> ids = new TreeSet<>(local.keySet());
    Map<String, JobStore.Entry> found = Map.of();
    String ifMissing = NO_RECORD;
    try {
      JobStore present = store;
      if (present != null) {
        Set<String> own = ids.stream().filter(this::usesStore).collect(Collectors.toSet());
        Predicate<String> isOther = id -> !local.containsKey(id) && election(id).isPresent();
        JobCensus.Records records = server.ask(() -> census.read(present, own, isOther));
        found = records.listed();
        ids.addAll(found.keySet());
        if (records.omitted() > 0) {
          problems.accept(
              records.omitted()
                  + " further jobs are not listed, which have no next run and which this replica"
                  + " lacks; forget the removed ones, or delete their records");
        }
      }
    } catch (LeaseException failure) {
      problems.accept(STORE_FAILS + failure.getMessage());
      ifMissing = "cannot be shown, since the job store fails";
    }
    List<Overview.Job> jobs = new ArrayList<>();
    for (String id : ids) {
      jobs.add(describe(id, found.get(id), ifMissing));
    }
    return jobs;
  }

  /** Returns whether a job of an overview may have a record that could not be read. */
  static boolean isUnread(Overview.Job job, Overview overview) {
    return job.record() == null
        && !NO_STORE.equals(job.problem())
        && overview.problems().stream().anyMatch(problem -> problem.startsWith(STORE_FAILS));
  }

  /** Returns one job, also a retired one. */
  public Optional<Overview.Job> find(String id) {
    try {
      return server.ask(
          () -> isKnown(id) ? Optional.of(describe(id, entry(id), NO_RECORD)) : Optional.empty());
    } catch (LeaseException failure) {
      throw new AdminException(Kind.UNAVAILABLE, STORE_FAILS + failure.getMessage());
    }
  }

  private Overview.Job describe(String id, JobStore.@Nullable Entry entry, String ifMissing) {
    return entry instanceof JobStore.Found stored
        ? describe(stored.record())
        : describeUnrecorded(id, entry, ifMissing);
  }

  /** Returns the ids of this replica's own jobs. */
  public Set<String> declared() {
    return Set.copyOf(local.keySet());
  }

  /** Returns when this replica's jobs repeat their failed firings, by id. */
  public Map<String, Instant> nextRetries() {
    Map<String, Instant> times = new HashMap<>();
    local.forEach((id, job) -> job.nextRetry().ifPresent(time -> times.put(id, time)));
    return times;
  }

  /** See {@link io.election.api.admin.ElectionAdmin#silentRuns}. */
  public Map<String, Duration> silentRuns() {
    Map<String, Duration> times = new HashMap<>();
    local.forEach((id, job) -> job.silence().ifPresent(time -> times.put(id, time)));
    return times;
  }

  Optional<StoredHistories> histories() {
    return driver.flatMap(JobDriver::histories);
  }

  Optional<ScheduledJob> local(String id) {
    return Optional.ofNullable(local.get(id));
  }

  private @Nullable JobSpec spec(String id) {
    return local(id).map(ScheduledJob::declared).orElse(null);
  }

  Optional<String> election(String id) {
    ScheduledJob own = local.get(id);
    if (own != null) {
      return Optional.of(own.declared().in(defaultElection).election());
    }
    for (int end = id.lastIndexOf('/'); end >= 0; end = id.lastIndexOf('/', end - 1)) {
      if (elections.contains(id.substring(0, end))) {
        return Optional.of(id.substring(0, end));
      }
    }
    return Optional.empty();
  }

  boolean usesStore(String id) {
    return local(id).map(ScheduledJob::usesRecord).orElse(true);
  }

  private Overview.Job describe(JobRecord record) {
    String id = record.id();
    ScheduledJob driven = local.get(id);
    String problem = driven == null ? lateness(record) : driven.problem().orElse(null);
    JobRecord.Run run = record.run();
    return new Overview.Job(
        id,
        election(id).orElseThrow(),
        record.schedule(),
        withCause(RetryMark.hideIn(record), spec(id)),
        (run == null || driven == null) ? null : !driven.hasExpired(run),
        problem != null,
        JobActions.obstacleToRun(record, spec(id)).isEmpty(),
        problem);
  }

  /** J29: the stored text cannot say that a run has timed out. */
  private static JobRecord withCause(JobRecord record, @Nullable JobSpec spec) {
    JobRecord.Result result = record.result();
    return result != null && spec != null && spec.hasTimedOut(result)
        ? record.withResult(
            new JobRecord.Result(result.outcome(), result.duration(), spec.timeoutCause()),
            Instant.MIN)
        : record;
  }

  /** Rule J12 needs the job's declaration, so this is an estimate by the wall clock. */
  private static @Nullable String lateness(JobRecord record) {
    Instant due = record.nextDue();
    return due != null
            && !record.paused()
            && !FormerRecords.isReplaced(record)
            && due.isBefore(Instant.now().minus(PATIENCE_WITH_OTHERS))
        ? "is overdue since " + due + "; if the job was removed, forget it"
        : null;
  }

  private Overview.Job describeUnrecorded(
      String id, JobStore.@Nullable Entry entry, String ifMissing) {
    boolean isOverdue =
        entry != null || local(id).filter(job -> job.problem().isPresent()).isPresent();
    String schedule = local(id).map(job -> job.declared().schedule().text()).orElse("");
    return new Overview.Job(
        id,
        election(id).orElseThrow(),
        schedule,
        null,
        null,
        isOverdue,
        false,
        whyUnrecorded(id, entry, ifMissing));
  }

  private String whyUnrecorded(String id, JobStore.@Nullable Entry entry, String ifMissing) {
    if (entry instanceof JobStore.Damaged damaged) {
      return "has a damaged record: " + damaged.cause();
    }
    return local(id)
        .filter(job -> NameLock.isExclusive(job.election()))
        .flatMap(ScheduledJob::problem)
        .orElseGet(() -> usesStore(id) ? ifMissing : NO_STORE);
  }

  /** See {@link JobActions#pause}. */
  public void pause(String id) {
    JobRecord before = change(id, (record, first) -> JobActions.pause(record));
    Instant due = before.nextDue();
    // An overdue interval job runs when it is resumed.
    boolean isInterval =
        local(id).filter(job -> job.declared().schedule().countsFromStart()).isPresent();
    if (!isInterval && !before.paused() && due != null && due.isBefore(Instant.now())) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "job "
                  + id
                  + " is paused while its firing of "
                  + due
                  + " is owed; the pause may drop that firing");
    }
  }

  /** See {@link JobActions#resume}. */
  public void resume(String id) {
    Instant now = Instant.now();
    change(id, (record, first) -> JobActions.resume(record, spec(id), now));
  }

  /** See {@link JobActions#run}. */
  public void runNow(String id) {
    change(id, (record, first) -> JobActions.run(record, first, spec(id)));
  }

  /** See {@link JobActions#abandon}. */
  public void abandon(String id, String run) {
    JobRecord.Claim claim =
        change(id, (record, first) -> JobActions.abandon(record, run, Instant.now())).claim();
    if (claim != null) {
      driver.ifPresent(own -> own.reportAbandoned(id, claim));
    }
    driver.ifPresent(own -> own.abandoned(id, run));
  }

  /** See {@link JobActions#forget}. */
  public void forget(String id) {
    change(id, (record, first) -> JobActions.forget(record, spec(id)));
  }

  /**
   * J15: a lost race is decided anew, and a failed write is never repeated.
   *
   * @return the record before the change
   */
  private JobRecord change(String id, BinaryOperator<JobRecord> action) {
    try {
      JobStore.Found stored = read(id);
      JobRecord first = stored.record();
      for (int tries = 0; tries < MOST_TRIES; tries++) {
        JobRecord next = action.apply(stored.record(), first);
        if (next.equals(stored.record())
            || Objects.requireNonNull(store).write(next, stored.version()).isPresent()) {
          return stored.record();
        }
        stored = read(id);
      }
    } catch (LeaseException failure) {
      throw LeaderAdmin.unconfirmed(failure);
    }
    throw new AdminException(
        Kind.UNAVAILABLE, "the record of job " + id + " keeps changing; try again");
  }

  private boolean isKnown(String id) throws LeaseException {
    // A read would create a missing table.
    return local.containsKey(id)
        || (store != null && election(id).isPresent() && store.ids().contains(id));
  }

  void requireKnown(String id) throws LeaseException {
    if (!isKnown(id)) {
      throw new AdminException(Kind.UNKNOWN, "this replica knows no job " + id);
    }
  }

  private JobStore.@Nullable Entry entry(String id) throws LeaseException {
    return store != null && usesStore(id) ? store.read(List.of(id)).get(id) : null;
  }

  /** Returns the record, unless it is missing or damaged. */
  Optional<JobRecord> record(String id) throws LeaseException {
    return entry(id) instanceof JobStore.Found found
        ? Optional.of(found.record())
        : Optional.empty();
  }

  private JobStore.Found read(String id) throws LeaseException {
    requireKnown(id);
    JobStore.Entry entry = entry(id);
    if (entry instanceof JobStore.Found stored) {
      return stored;
    }
    throw new AdminException(Kind.REFUSED, "job " + id + " " + whyUnrecorded(id, entry, NO_RECORD));
  }
}
