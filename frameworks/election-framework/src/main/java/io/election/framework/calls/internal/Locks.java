package io.election.framework.calls.internal;

import io.election.api.DurationFormat;
import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeaseControl;
import io.election.api.internal.OpenLock;
import io.election.member.keys.CampaignChoice;
import io.election.member.keys.Settings;
import io.election.member.metrics.internal.LockMeters;
import io.election.tasks.DirectCall;
import io.election.tasks.GuardedCall;
import io.election.tasks.LeaderCalls;
import io.election.tasks.NameLock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The way into an application's locks, for guarded methods and exclusive tasks alike. It asks the
 * client for a name, or refuses the call if the application has no such lock at present (rules O10,
 * O13). Safe for use by any thread.
 */
public final class Locks {

  private static final String NOT_STARTED =
      "the application has not started, so it has no locks yet";

  /** The fake elections of a test. By default there are none. */
  public interface Fakes {

    /** Returns whether a fake decides about this name. */
    default boolean steers(String name) {
      return false;
    }

    /** Returns whether another leader of this fake name stands for the holder of a lock. */
    default boolean isFakeLock(String name) {
      return false;
    }

    /** Returns the replica to which the test has given a key. */
    default Optional<Leader> holderOf(String key) {
      return Optional.empty();
    }

    /** Returns the locks that grant a name while the test leaves it free. */
    default Optional<Locks> engineOf(String name) {
      return Optional.empty();
    }
  }

  /** Runs a call that has been decided, and ends it. */
  interface Work<T extends @Nullable Object, X extends Exception> {
    T runIn(GuardedCall call) throws X;
  }

  final NameKinds kinds;
  final Fakes fakes;

  private final LockMeters meters;

  /** The client of the latest start. It grants locks before and after the campaigns. */
  private volatile @Nullable Supplier<LeaseControl> client;

  private volatile Supplier<Optional<String>> illness = Optional::empty;
  private volatile @Nullable Duration callWait;
  private volatile boolean hasParallelAsyncCalls;
  private volatile boolean staysOut;
  private volatile boolean isStopping;

  /** Makes the locks of an application that has not started. */
  public Locks(NameKinds kinds, Fakes fakes) {
    this.kinds = kinds;
    this.fakes = fakes;
    this.meters = new LockMeters(kinds::isAnnotated);
  }

  /** Returns the kinds of the application's names. */
  public NameKinds kinds() {
    return kinds;
  }

  /** Returns the meters of all calls. */
  public LockMeters meters() {
    return meters;
  }

  /** Takes the keys of a runtime, and the name of its default election. */
  public void configure(Settings settings, String defaultName) {
    kinds.configure(settings, defaultName);
    staysOut = CampaignChoice.of(settings) == CampaignChoice.NEVER;
    hasParallelAsyncCalls = settings.flag("election.parallel-async-calls");
    callWait = settings.optional("election.call-wait", DurationFormat::parse).orElse(null);
  }

  /** Takes the client of a start. It is asked for only by a call, since a member opens it then. */
  public void attach(Supplier<LeaseControl> started) {
    client = started;
  }

  /** Sets what says why the application cannot work (rule K16). */
  public void refuseWhile(Supplier<Optional<String>> cause) {
    illness = cause;
  }

  /** Notes that the application has begun to stop, or starts again. */
  public void setStopping(boolean stops) {
    isStopping = stops;
  }

  /** Returns why the application does not campaign; empty if it does. */
  Optional<Reason> absence() {
    return Optional.ofNullable(isStopping ? Reason.STOPPING : staysOut ? Reason.FOLLOWER : null);
  }

  /** Returns why a name has no lock yet, if it will have one after the start. */
  Optional<String> awaitedStart(String name) {
    return Optional.of(NOT_STARTED)
        .filter(cause -> client == null && kinds.isLock(name) && !fakes.steers(name));
  }

  boolean hasParallelAsyncCalls(String name) {
    return fakes.engineOf(name).orElse(this).hasParallelAsyncCalls;
  }

  /** Returns the wait of a call; null for that of rule O6. */
  @Nullable Duration waitOf(@Nullable Duration stated) {
    return stated != null ? stated : callWait;
  }

  /** See {@link DirectCall#request}. A guarded method keeps its name open, since jobs need that. */
  DirectCall request(
      Election election,
      NameLock lock,
      String description,
      @Nullable Duration wait,
      @Nullable Object context) {
    return DirectCall.request(lock, election, description, waitOf(wait), context);
  }

  /**
   * See {@link io.election.api.Elections#runExclusively}.
   *
   * @param onAdmission runs before the name is asked for, unless the call is refused
   */
  public boolean run(String name, @Nullable Duration wait, Runnable task, Runnable onAdmission) {
    if (client == null && !isStopping) {
      throw new IllegalStateException(
          "runExclusively works only after the application has started");
    }
    return open(
        name,
        DirectCall.describeTask(name),
        wait,
        onAdmission,
        call -> DirectCall.runTask(call, task));
  }

  /** Decides the call of a method that has a key, and passes it to the work. */
  <T extends @Nullable Object, X extends Exception> T callWithKey(
      String name, String description, @Nullable Duration wait, Work<T, X> work) throws X {
    if (!fakes.steers(KeyedNames.lockOf(name))) {
      return open(name, description, wait, () -> {}, work);
    }
    Locks engine = fakes.engineOf(name).orElse(null);
    return engine != null
        ? engine.open(name, description, wait, () -> {}, work)
        : work.runIn(busyInTest(name, description, fakes.holderOf(name).orElse(null)));
  }

  private static GuardedCall busyInTest(String name, String description, @Nullable Leader holder) {
    return GuardedCall.busy(
        description, "the test has given " + name + " to another replica", holder);
  }

  /** Opens a name for one call, and waits for it. */
  private <T extends @Nullable Object, X extends Exception> T open(
      String name, String description, @Nullable Duration wait, Runnable admit, Work<T, X> work)
      throws X {
    Supplier<LeaseControl> started = client;
    if (started == null || staysOut) {
      return work.runIn(
          refuse(name, description, staysOut ? Reason.FOLLOWER : absence().orElse(null)));
    }
    Optional<String> unfit = illness.get();
    // An entered name has an obstacle instead, and work that has begun goes on.
    if (unfit.isPresent() && kinds.of(name) == null && LeaderCall.find().isEmpty()) {
      return work.runIn(refuse(name, description, unfit.get(), Reason.FOLLOWER));
    }
    admit.run();
    LeaseControl control;
    try {
      control = started.get();
    } catch (IllegalStateException closedMember) {
      if (!isStopping) {
        throw closedMember;
      }
      return work.runIn(refuse(name, description, Reason.STOPPING));
    }
    try (OpenLock opened = control.open(name)) {
      NameLock lock = Objects.requireNonNull(NameLock.of(opened.election()));
      return work.runIn(request(opened.election(), lock, description, wait, null).await());
    }
  }

  /** Refuses a call whose exclusive name has no lock. A leadership is no substitute for that. */
  GuardedCall refuse(String name, Election election, String description) {
    if (fakes.isFakeLock(name)) {
      return busyInTest(name, description, election.leader().orElse(null));
    } else if (absence().isEmpty()
        && awaitedStart(name).isEmpty()
        && LeaderCalls.of(election) != null) {
      String cause = name + " has a lasting leader; give the lock a name of its own";
      return refuse(name, description, cause, Reason.FOLLOWER);
    }
    return refuse(name, description, absence().orElse(null));
  }

  private GuardedCall refuse(String name, String description, @Nullable Reason absence) {
    if (absence == null) {
      return refuse(name, description, NOT_STARTED, Reason.FOLLOWER);
    }
    String cause =
        absence == Reason.STOPPING ? "this replica is stopping" : "election.campaign=never";
    return refuse(name, description, cause, absence);
  }

  private GuardedCall refuse(String name, String description, String cause, Reason reason) {
    meters.waited(name, reason, 0);
    return GuardedCall.refused(description, cause, reason);
  }
}
