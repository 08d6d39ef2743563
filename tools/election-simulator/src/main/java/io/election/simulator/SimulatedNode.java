package io.election.simulator;

import io.election.api.Configuration;
import io.election.api.ElectionControl;
import io.election.api.Member;
import io.election.api.MembersChange;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.store.PersistentState;
import io.election.api.transport.Sender;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransferToken;
import io.election.engine.FirstDirectory;
import io.election.engine.Founding;
import io.election.engine.Input;
import io.election.engine.Supersession;
import io.election.engine.Timings;
import io.election.engine.View;
import io.election.engine.driver.MachineDriver;
import io.election.engine.named.NamedSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One member: a process around the real state machine and its {@link MachineDriver}, which can
 * crash, start again and stand still. What {@code ElectionLoop} does with threads, it does in
 * virtual time. A member can have a {@linkplain #twin twin}: then two processes run under one id.
 */
public final class SimulatedNode {

  /** The cluster that simulated nodes belong to. */
  public static final String CLUSTER_ID = "simulated";

  /** How long the leader's work takes to stop that does not. */
  public static final long NEVER = Long.MAX_VALUE;

  /** Two names a step: what takes many steps with many names does so here with a few. */
  private static final NamedSettings.Limits LIMITS =
      new NamedSettings.Limits(100_000, 20_000, 20_000, 2, 0xFFFF_FFFFL, 1);

  final int id;
  private final String name;
  Configuration files;
  Timings timings;
  final int priority;
  final Agenda agenda;
  final SimulatedClock clock;
  final Disk disk;
  final Network network;
  final Watcher watcher;
  final RandomGenerator random;
  final SimulatedWork work;
  private final ProcessNumbers numbersOfItsId;
  private @Nullable SimulatedProcess process;
  @Nullable Sender signature;

  /** The {@code election.named.max-ttl} of its next process. */
  Duration longestTtl = Duration.ofSeconds(15);

  /** The limits of its next process. */
  NamedSettings.Limits limits = LIMITS;

  /** Whether its next processes begin with the probation of rule L6, as those with a warm-up do. */
  boolean startsCold;

  boolean standsStill;

  /** Asked at each start. */
  Supplier<Founding> founding = () -> Founding.AFTER_LISTENING;

  /** The file beside its record (rule B2). It counts only for the birth that it names. */
  @Nullable Supersession supersession;

  /** Whether it keeps {@link #firstDirectory}, as a node on loopback does by default. */
  boolean isOnLoopback;

  /** The file beside its directory (rule B8), which outlasts the loss of that directory. */
  @Nullable FirstDirectory firstDirectory;

  private final Set<Long> processNumbers = new HashSet<>();
  private long processNumber;
  private long wakeUpNumber;
  private long wakeUpDelayNanos;
  private long wallAheadNanos;
  long holdNanos;
  long steppedAtNanos;

  /**
   * @param id the member's id
   * @param files the members that it is configured with; see {@link #listing}
   * @param timings of the elections of its first process
   * @param priority how much it is preferred as a leader
   * @param clock what it takes for the time
   * @param disk keeps its record
   * @param world where it lives
   */
  public SimulatedNode(
      int id,
      Configuration files,
      Timings timings,
      int priority,
      SimulatedClock clock,
      Disk disk,
      World world) {
    this(
        id, String.valueOf(id), files, timings, priority, new ProcessNumbers(), clock, disk, world);
  }

  private SimulatedNode(
      int id,
      String name,
      Configuration files,
      Timings timings,
      int priority,
      ProcessNumbers numbersOfItsId,
      SimulatedClock clock,
      Disk disk,
      World world) {
    this.id = id;
    this.name = name;
    this.files = files;
    this.timings = timings;
    this.priority = priority;
    this.numbersOfItsId = numbersOfItsId;
    this.clock = clock;
    this.disk = disk;
    this.agenda = world.agenda();
    this.network = world.network();
    this.watcher = world.watcher();
    this.random = world.random();
    this.work = new SimulatedWork(agenda);
  }

  /**
   * What surrounds a node.
   *
   * @param agenda true time
   * @param network takes its messages
   * @param watcher sees what it does
   * @param random for its election timeouts
   */
  public record World(Agenda agenda, Network network, Watcher watcher, RandomGenerator random) {}

  /** Another node that claims to be this member, on a machine and a disk of its own. */
  public SimulatedNode twin(SimulatedClock otherClock, Disk otherDisk, World otherWorld) {
    return new SimulatedNode(
        id,
        name + "'",
        files,
        timings,
        priority,
        numbersOfItsId,
        otherClock,
        otherDisk,
        otherWorld);
  }

  /** The member's id. */
  public int id() {
    return id;
  }

  /** The member's id, and which of two that share it. */
  public String name() {
    return name;
  }

  /** Its disk. */
  public Disk disk() {
    return disk;
  }

  /** The timings of its present process, or of its next one. */
  public Timings timings() {
    return timings;
  }

  /** Its drain timeout: a few election timeouts, so that trials reach it in their time. */
  public Duration drainTimeout() {
    return timings.timeoutMax().multipliedBy(3);
  }

  /** How it holds named elections. */
  NamedSettings named() {
    return new NamedSettings(longestTtl, timings.maxClockDrift(), List.of(), limits);
  }

  /** Its next process has these timings. */
  public void retime(Timings next) {
    timings = next;
  }

  /** Its next process is started with this list of members. */
  public void list(Set<Integer> next) {
    files = listing(next);
  }

  /** Its next process may found a cluster in this way. */
  void foundClusters(Founding when) {
    founding = () -> when;
  }

  /** B8: this record is on its disk, and its process is yet to hear that. */
  void saved(PersistentState state) {
    FirstDirectory next =
        isOnLoopback ? FirstDirectory.toRemember(state, id, firstDirectory) : null;
    if (next != null) {
      firstDirectory = next;
    }
  }

  /** Somebody runs {@code members init} on it, if a process runs. */
  @SuppressWarnings("FutureReturnValueIgnored")
  void initCluster() {
    if (process != null) {
      process.driver().control().init();
    }
  }

  /** What files say that list these ids. */
  public static Configuration listing(Set<Integer> ids) {
    return Configuration.first(
        ids.stream().map(id -> new Member(id, "node-" + id, 7100 + id)).toList());
  }

  /** Its monotonic clock. */
  public SimulatedClock clock() {
    return clock;
  }

  /** What its loop took for the time in its latest step. */
  public long steppedAtNanos() {
    return steppedAtNanos;
  }

  /** Whether a process was ever started. */
  public boolean hasStarted() {
    return signature != null;
  }

  /** Whether its process runs, standing still or not. */
  public boolean runs() {
    return process != null;
  }

  /** What can be seen of it; null while no process runs. */
  public @Nullable View view() {
    return process == null ? null : process.driver().shown().view();
  }

  /** Whether it runs and does not say that something keeps it from voting and leading. */
  boolean takesPart() {
    View seen = view();
    return seen != null && seen.impediment() == null;
  }

  /** Whether it runs and reports that its store failed or was late (rule T11). */
  boolean reportsItsStore() {
    return process != null && process.driver().storeTrouble() != null;
  }

  /** Whether it leads at this instant (rule L2). Nobody asks it, which could make a difference. */
  public boolean isLeader() {
    return process != null && process.driver().shown().view().leadsAt(clock.read());
  }

  /** What it answers to a thread of its process that asks whether it leads (rule D12). */
  public boolean saysItLeads() {
    return process != null && process.driver().shown().isLeader();
  }

  /** Whether somebody acts as the leader on it who may rely on nobody else doing so (rule H1). */
  boolean isAtWork() {
    return (process != null || work.outlivesItsProcess()) && work.isSafeAt(clock.read());
  }

  /** Whether what acts as the leader in this term has begun and not stopped. */
  boolean isAtWorkIn(long term) {
    return work.goesOnIn(term);
  }

  /** From now on the leader's work takes so long to stop, each time that it is told to. */
  public void stopWorkAfter(LongSupplier nanos) {
    work.stopsAfter(nanos);
  }

  /** From now on the leader's work runs elsewhere, and goes on if this node's process dies. */
  void workElsewhere() {
    work.runsElsewhere();
  }

  /** The leader's work of this term stops now. */
  public void stopWork(long term) {
    work.stops(term);
    step(new Input.WorkStopped(term));
  }

  /** Its wall clock now, which decides nothing (rule M3). */
  public long wallClock() {
    return agenda.now() + wallAheadNanos;
  }

  /** Somebody sets its wall clock. */
  public void setWallClock(long aheadNanos) {
    wallAheadNanos = aheadNanos;
  }

  /** From now on its timers fire up to so much too late. */
  public void delayWakeUps(long nanos) {
    wakeUpDelayNanos = nanos;
  }

  /** Starts a process on what the disk holds. */
  public void start() {
    processNumber = numbersOfItsId.next();
    processNumbers.add(processNumber);
    SimulatedProcess started = new SimulatedProcess(this, processNumber);
    process = started;
    watcher.started(this);
    started.driver().start();
    if (startsCold) {
      step(new Input.StartedCold());
    }
  }

  /** Whether this is its process, or one of those that are gone. */
  public boolean hasRun(int idOfProcess, long number) {
    return idOfProcess == id && processNumbers.contains(number);
  }

  /**
   * How its present process signs, or its last one.
   *
   * @throws NullPointerException if it was never started
   */
  public Sender signature() {
    return Objects.requireNonNull(signature);
  }

  void startIfDown() {
    if (!runs()) {
      start();
    }
  }

  /** The process ends without another word. */
  public void crash() {
    SimulatedProcess gone = process;
    process = null;
    standsStill = false;
    work.dies();
    wakeUpNumber++;
    disk.interrupt();
    if (gone != null) {
      gone.driver().close();
    }
    watcher.crashed(this);
  }

  /** Somebody steers it, if a process runs. */
  public void steer(Consumer<ElectionControl> wish) {
    if (process != null) {
      wish.accept(process.driver().control());
    }
  }

  /** Somebody wants other members, if a process runs. */
  public void changeMembers(MembersChange change) {
    if (process != null) {
      process.driver().control().change(change);
    }
  }

  /**
   * The process is told to end, as by SIGTERM: it hands over if it leads, stops and is gone (rule
   * H4).
   *
   * @param gone hears when it is, if it does not crash before
   */
  public void stopInOrder(Runnable gone) {
    if (process != null) {
      process.stopInOrder(gone);
    }
  }

  /** The process is stopped, as by SIGSTOP; what arrives waits. */
  public void standStill() {
    standsStill = process != null;
  }

  boolean isStill() {
    return standsStill;
  }

  /** The process goes on. */
  public void goOn() {
    if (standsStill) {
      standsStill = false;
      if (process != null) {
        process.wake();
      }
    }
  }

  /**
   * The next time that its loop reads the clock, that thread stands still for so long before it
   * does anything with the reading. The other threads of the process go on.
   */
  public void holdLoop(long nanos) {
    if (process != null && !process.isTurning()) {
      holdNanos = nanos;
    }
  }

  /** A message arrives. An answer to a process that is gone goes unheard. */
  public void receive(Message message) {
    if (process != null) {
      process.receive(message);
    }
  }

  /**
   * A client asks. Where no process runs, and where one dies before it has answered, the client
   * learns that at once: its connection is refused or breaks.
   */
  void ask(NamedRequest request, Consumer<? super NamedResponse> asker) {
    if (process == null) {
      asker.accept(new NamedResponse.Refused(Reason.NOT_LEADING, "nobody listens", 0, 0));
    } else {
      process.driver().ask("", request, asker);
    }
  }

  /**
   * Somebody tells it that a leader is dead.
   *
   * @param answer hears whether it stands because of that; not if it dies first
   */
  void hearLastWords(TransferToken token, Consumer<Boolean> answer) {
    if (process == null) {
      answer.accept(false);
    } else {
      process
          .driver()
          .hearLastWords(
              token,
              response ->
                  answer.accept(response instanceof TimeoutNowResponse told && told.accepted()));
    }
  }

  /** Takes one input in, if a process runs; later, if it stands still. */
  public void step(Input input) {
    if (process != null) {
      process.driver().put(input);
    }
  }

  boolean isRunBy(SimulatedProcess asking) {
    return process == asking;
  }

  void awaitWakeUp(SimulatedProcess waiting) {
    long number = ++wakeUpNumber;
    long late = wakeUpDelayNanos == 0 ? 0 : random.nextLong(wakeUpDelayNanos);
    long wakeUpAtNanos = waiting.driver().wakeUpAtNanos();
    if (wakeUpAtNanos != Long.MAX_VALUE) {
      agenda.after(
          clock.untilItShows(wakeUpAtNanos) + late,
          () -> {
            if (number == wakeUpNumber) {
              waiting.wakeUp();
            }
          });
    }
  }

  /** Of all processes that run under one id, each has its own. */
  private static final class ProcessNumbers {

    private long last;

    private long next() {
      return ++last;
    }
  }
}
