package io.election.framework;

import static io.election.api.lease.JobHistoryEvent.Kind.ABANDON_REQUESTED;
import static io.election.api.lease.JobHistoryEvent.Kind.FORGOTTEN;
import static io.election.api.lease.JobHistoryEvent.Kind.PAUSED;
import static io.election.api.lease.JobHistoryEvent.Kind.RESUMED;
import static io.election.api.lease.JobHistoryEvent.Kind.RUN_REQUESTED;

import io.election.api.ElectionStatus;
import io.election.api.Engine;
import io.election.api.Leader;
import io.election.api.Partitions;
import io.election.api.admin.AdminException;
import io.election.api.admin.AdminException.Kind;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.QuietElection;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.framework.admin.HeldKeyTexts;
import io.election.framework.admin.HistoryAdmin;
import io.election.framework.admin.JobAdmin;
import io.election.framework.admin.JobCensus;
import io.election.framework.admin.LeaderAdmin;
import io.election.framework.admin.ServerWatch;
import io.election.framework.internal.elections.RestartableElections;
import io.election.framework.internal.elections.UsedElections;
import io.election.framework.internal.modes.Participant;
import io.election.framework.jobs.JobGuards;
import io.election.member.metrics.internal.LockMeters;
import io.election.tasks.internal.JobDriver;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes an operator's requests to the present start of a runtime, and logs the changes. */
final class RuntimeAdmin implements ElectionAdmin {

  private static final Logger LOG = QueuedLogger.create();

  /** The holders of further names come from memory, and are refreshed in the background. */
  private static final long READING_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How long the overview does without a new search for the locks of other replicas. */
  private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Supplier<Optional<Running>> running;
  private final List<JobGuards> guards;
  private final Memory memory;
  private final String login;

  /** What all logins share. The job store may be another server than the engine. */
  private record Memory(
      JobCensus census, ServerWatch engine, ServerWatch database, AtomicLong nextSearchNanos) {}

  record Running(
      Participant participant,
      Optional<JobDriver> jobs,
      RestartableElections named,
      UsedElections used,
      LockMeters meters,
      boolean hasJobsOnEngine,
      boolean keepsHistory,
      Duration drainTimeout) {
    List<String> names() {
      return Stream.concat(Stream.of(participant.leaders().defaultName()), named.names().stream())
          .distinct()
          .toList();
    }

    boolean isOnDemand(String name) {
      return (named.kinds.isExclusive(name) && !named.staysOut) || isOnlyInCode(name);
    }

    boolean hasKeys(String name) {
      return named.kinds.hasKeys(name) || isOnlyInCode(name);
    }

    /** A member opens its client on demand, and has no lock before that. */
    private boolean hasClient() {
      return participant.leaders().node() == null || (named.usesLocks() && !named.staysOut);
    }

    private Set<String> usedWithKeys() {
      return hasClient() ? participant.leaders().locksWithKeys() : Set.of();
    }

    /**
     * Returns whether a name is a lock whose keys only {@code runExclusively} has taken, on any
     * replica.
     */
    private boolean isOnlyInCode(String name) {
      return named.kinds.of(name) == null
          && !name.equals(participant.leaders().defaultName())
          && usedWithKeys().contains(name);
    }

    private boolean isUnused(String name) {
      return !used.hasDefault() && name.equals(participant.leaders().defaultName());
    }

    /** An unused election can be transferred only while a replica with other work leads it. */
    Overview.Name read(String name) throws LeaseException {
      Overview.Name found = participant.leaders().read(name);
      return (isUnused(name) || isOnDemand(name)) && found.holder() == null
          ? new Overview.Name(name, null, !hasKeys(name), false, false)
          : offered(found);
    }

    /** A lock goes to whoever asks next, so a move would only keep others from it. */
    Overview.Name offered(Overview.Name found) {
      return isOnDemand(found.name())
          ? new Overview.Name(
              found.name(), found.holder(), found.isKnown(), false, found.mayRelease())
          : found;
    }

    void transfer(String name, String target, @Nullable Long token) {
      try {
        if (isOnDemand(name) && read(name).holder() == null) {
          throw new AdminException(
              Kind.REFUSED,
              name
                  + (hasKeys(name)
                      ? " has a lock for each key, so it cannot be transferred"
                      : " is held on demand, and is free at present"));
        } else if (isUnused(name) && read(name).holder() == null) {
          throw new AdminException(
              Kind.REFUSED,
              "nobody leads "
                  + name
                  + ", and this replica does not use it; transfer one of its named elections");
        }
      } catch (LeaseException failure) {
        throw LeaderAdmin.unconfirmed(failure);
      }
      participant.leaders().transfer(name, target, token);
    }
  }

  RuntimeAdmin(Supplier<Optional<Running>> running, List<JobGuards> guards) {
    this(
        running,
        guards,
        new Memory(
            new JobCensus(System::nanoTime),
            new ServerWatch(),
            new ServerWatch(),
            new AtomicLong(System.nanoTime())),
        "");
  }

  private RuntimeAdmin(
      Supplier<Optional<Running>> running, List<JobGuards> guards, Memory memory, String login) {
    this.memory = memory;
    this.login = login;
    this.running = running;
    this.guards = guards;
  }

  static Running require(Optional<Running> running) {
    return running.orElseThrow(
        () ->
            new AdminException(
                Kind.UNAVAILABLE, "the application takes no part in elections at present"));
  }

  @Override
  public Overview overview() {
    Running present = require(running.get());
    LeaderAdmin leaders = present.participant().leaders();
    List<String> problems = new ArrayList<>();
    List<Overview.Name> elections = elections(present, problems);
    problems.addAll(present.used().stoppedWork());
    List<Overview.Job> jobs = jobs().list(memory.census(), problems::add);
    return new Overview(
        leaders.defaultName(),
        leaders.replica(),
        leaders.engine().get(),
        elections,
        present.named().groups().stream().map(RuntimeAdmin::describe).toList(),
        jobs,
        problems);
  }

  @Override
  public int retiredJobs() {
    return memory.census().retired();
  }

  @Override
  public Optional<Overview.Job> job(String id) {
    return jobs().find(id);
  }

  @Override
  public boolean isOnDemand(String election) {
    return require(running.get()).isOnDemand(election);
  }

  @Override
  public boolean hasKeys(String lock) {
    return require(running.get()).hasKeys(lock);
  }

  @Override
  public Optional<Overview.LockCalls> callsOf(String lock) {
    return require(running.get()).meters().callsOf(lock);
  }

  @Override
  public Optional<String> handOverOf(String election) {
    return require(running.get()).participant().leaders().handOver(election);
  }

  @Override
  public Duration drainTimeout() {
    return require(running.get()).drainTimeout();
  }

  @Override
  public Overview.HeldKeys heldKeys(String lock) {
    Running present = require(running.get());
    if (!present.named().kinds.hasKeys(lock)
        && !present.usedWithKeys().contains(lock)
        && !findLocks(present).contains(lock)) {
      throw new AdminException(Kind.UNKNOWN, "this replica knows no lock " + lock + " with keys");
    }
    LeaderAdmin leaders = present.participant().leaders();
    try {
      return engine(present).ask(() -> leaders.heldKeys(lock));
    } catch (LeaseException failure) {
      return leaders.ownKeys(lock, failure);
    }
  }

  /** Only the code that takes a key names its lock, so other replicas have to search for it. */
  private Set<String> findLocks(Running present) {
    memory.nextSearchNanos().set(System.nanoTime() + SEARCH_NANOS);
    try {
      return present.hasClient()
          ? engine(present).ask(present.participant().leaders()::findLocksWithKeys)
          : Set.of();
    } catch (LeaseException _) {
      // An application without keys needs no right to list them, and the leaders show an outage.
      return Set.of();
    }
  }

  /** A member reads the default election from memory, and the others from the cluster. */
  private ServerWatch.Server engine(Running present) {
    LeaderAdmin leaders = present.participant().leaders();
    return memory
        .engine()
        .of(
            leaders.server(),
            () ->
                leaders.read(
                    leaders.node() == null ? leaders.defaultName() : present.names().getLast()));
  }

  @Override
  public Overview.HeldKeys heldTasks() {
    Running present = require(running.get());
    Set<String> listed = Set.copyOf(present.names());
    return present.named().usesLocks() && !present.named().staysOut
        ? present.participant().leaders().heldNames(name -> !listed.contains(name))
        : new Overview.HeldKeys(0, List.of(), null);
  }

  @Override
  public boolean usesDefaultElection() {
    return require(running.get()).used().hasDefault();
  }

  @Override
  public List<ElectionStatus.MemberStatus> members() {
    LeaderAdmin.OwnNode node = require(running.get()).participant().leaders().node();
    return node == null ? List.of() : node.monitor().status().members();
  }

  private List<Overview.Name> elections(Running present, List<String> problems) {
    LeaderAdmin leaders = present.participant().leaders();
    List<String> names = present.names();
    List<Overview.Name> shown = new ArrayList<>();
    Queue<Overview.Name> read = new ConcurrentLinkedQueue<>();
    try {
      engine(present).ask(() -> readFirst(present, names, read));
    } catch (LeaseException failure) {
      problems.add(LeaderAdmin.UNREADABLE + failure.getMessage());
    }
    shown.addAll(read);
    if (problems.isEmpty() && System.nanoTime() - memory.nextSearchNanos().get() >= 0) {
      findLocks(present);
    }
    for (String name : names.subList(shown.size(), names.size())) {
      Optional<Leader> known =
          problems.isEmpty()
              ? present.named().ifEntered(name).flatMap(QuietElection::lastSeenLeader)
              : Optional.empty();
      shown.add(present.offered(leaders.describe(name, known, known.isPresent())));
    }
    present.usedWithKeys().stream()
        .filter(present::isOnlyInCode)
        .sorted()
        .forEach(lock -> shown.add(new Overview.Name(lock, null, false, false, false)));
    return shown;
  }

  /** Adds each name at once, since the overview may not wait for the last. */
  private static Queue<Overview.Name> readFirst(
      Running present, List<String> names, Queue<Overview.Name> read) throws LeaseException {
    long began = System.nanoTime();
    Iterator<String> rest = names.iterator();
    do {
      read.add(present.read(rest.next()));
    } while (rest.hasNext() && System.nanoTime() - began < READING_NANOS);
    return read;
  }

  private static Overview.Group describe(Partitions group) {
    return new Overview.Group(
        group.name(),
        group.status(),
        IntStream.range(0, group.count()).mapToObj(group::owner).toList());
  }

  private JobAdmin jobs() {
    Running present = require(running.get());
    LeaderAdmin leaders = present.participant().leaders();
    boolean isOnEngine = present.hasJobsOnEngine() && !leaders.engine().get().equals(Engine.RAFT);
    return new JobAdmin(
        present.jobs(),
        present.names(),
        leaders.defaultName(),
        guards.stream().flatMap(JobGuards::started).toList(),
        small -> isOnEngine ? engine(present) : memory.database().of("the database", small));
  }

  @Override
  public void pause(String job) {
    changeJob(job, PAUSED, "pause job " + job, jobs -> jobs.pause(job));
  }

  @Override
  public void resume(String job) {
    changeJob(job, RESUMED, "resume job " + job, jobs -> jobs.resume(job));
  }

  @Override
  public void runNow(String job) {
    changeJob(job, RUN_REQUESTED, "run job " + job + " now", jobs -> jobs.runNow(job));
  }

  @Override
  public void abandon(String job, String run) {
    changeJob(
        job,
        ABANDON_REQUESTED,
        "abandon the present run of job " + job,
        jobs -> jobs.abandon(job, run));
  }

  @Override
  public void forget(String job) {
    changeJob(job, FORGOTTEN, "forget job " + job, jobs -> jobs.forget(job));
  }

  private void changeJob(
      String job, JobHistoryEvent.Kind kind, String request, Consumer<JobAdmin> action) {
    Instant time = Instant.now();
    change(
        request,
        () -> {
          JobAdmin jobs = jobs();
          HistoryAdmin history = historyOf(jobs);
          action.accept(jobs);
          history.add(job, kind, time, login);
        });
  }

  private HistoryAdmin historyOf(JobAdmin jobs) {
    Running present = require(running.get());
    return new HistoryAdmin(
        jobs, present.participant().leaders().replica(), present.keepsHistory());
  }

  @Override
  public JobHistory history(String job) {
    return historyOf(jobs()).read(job);
  }

  @Override
  public Map<String, JobHistory> histories(Set<String> jobs) {
    return historyOf(jobs()).read(jobs);
  }

  @Override
  public Set<String> declaredJobs() {
    return jobs().declared();
  }

  @Override
  public Map<String, Instant> nextRetries() {
    return jobs().nextRetries();
  }

  @Override
  public Map<String, Duration> silentRuns() {
    return jobs().silentRuns();
  }

  @Override
  public Optional<String> location(String job) {
    return require(running.get()).participant().jobs().flatMap(own -> own.store().location(job));
  }

  @Override
  public ElectionAdmin withLogin(String name) {
    return new RuntimeAdmin(running, guards, memory, Objects.requireNonNull(name, "login"));
  }

  @Override
  public void transfer(String election, String replica) {
    transferHold(election, replica, null);
  }

  @Override
  public void transfer(String election, String replica, long token) {
    transferHold(election, replica, token);
  }

  private void transferHold(String election, String replica, @Nullable Long token) {
    if (replica.isBlank() || !replica.matches("\\P{Cc}{1,255}")) {
      throw new AdminException(
          Kind.INVALID, "the name of a replica has 1 to 255 characters, and no control character");
    }
    change(
        "transfer election " + election + " to " + replica,
        () -> knowing(election).transfer(election, replica, token));
  }

  @Override
  public void release(String election) {
    change(
        "release election " + election,
        () -> {
          Running present = holdingOrKnowing(election);
          requireNoLockOfKeys(present, election);
          present.participant().leaders().release(election, null);
        });
  }

  @Override
  public void release(String election, long token) {
    change(
        "release election " + election + " with the token " + token,
        () -> holdingOrKnowing(election).participant().leaders().release(election, token));
  }

  /** While a key is added to a lock, the lock's own name is still held. */
  private void requireNoLockOfKeys(Running present, String name) {
    try {
      if (present.hasKeys(name) && present.read(name).holder() == null) {
        throw new AdminException(Kind.REFUSED, HeldKeyTexts.choice(name, heldKeys(name)));
      }
    } catch (LeaseException failure) {
      throw LeaderAdmin.unconfirmed(failure);
    }
  }

  /** Only its holder knows a name of {@code runExclusively}. A key is known by its lock. */
  private Running holdingOrKnowing(String election) {
    Running present = require(running.get());
    if (present.named().usesLocks() && present.participant().leaders().holds(election)) {
      return present;
    }
    String lock = KeyedNames.lockOf(election);
    if (KeyedNames.isKey(election) && !present.hasKeys(lock)) {
      findLocks(present);
    }
    return knowing(lock);
  }

  /**
   * Other applications may share the server, so only this replica's names are changed. A key does
   * not tell its application, so each lock that was found counts too.
   */
  private Running knowing(String election) {
    Running present = require(running.get());
    if (!present.names().contains(election) && !present.isOnlyInCode(election)) {
      throw new AdminException(Kind.UNKNOWN, "this replica knows no election " + election);
    }
    return present;
  }

  private void change(String request, Runnable action) {
    String by = login.isEmpty() ? "" : " (login " + login + ")";
    String line = "an operator has asked to " + (request + by).replaceAll("\\p{Cc}", " ");
    try {
      action.run();
      LOG.log(Level.INFO, line);
    } catch (AdminException failure) {
      if (failure.kind() == Kind.UNAVAILABLE) {
        LOG.log(Level.WARNING, line + "; " + failure.getMessage());
      }
      throw failure;
    }
  }
}
