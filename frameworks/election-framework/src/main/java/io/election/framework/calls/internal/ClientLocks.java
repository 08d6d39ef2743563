package io.election.framework.calls.internal;

import io.election.api.DurationFormat;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.LeaseControl;
import io.election.api.internal.LockRefusals;
import io.election.member.keys.CampaignChoice;
import io.election.member.keys.Settings;
import io.election.member.metrics.internal.LockMeters;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.internal.calls.LockRequest;
import io.election.tasks.internal.calls.SetQueue;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks that an application's client grants. It refuses a call if the application has no locks
 * at present (rules O10, O13). Safe for use by any thread.
 */
public final class ClientLocks implements Locks {

  private static final String NOT_STARTED =
      "the application has not started, so it has no locks yet";
  private static final String STOPPING = "this replica is stopping";

  private final NameKinds kinds;

  private final LockMeters meters;
  private final SetQueue sets = new SetQueue();

  /** The client of the latest start. It grants locks before and after the campaigns. */
  private volatile @Nullable Supplier<LeaseControl> client;

  private volatile Supplier<Optional<String>> illness = Optional::empty;
  private volatile @Nullable Duration callWait;
  private volatile boolean staysOut;
  private volatile boolean isStopping;

  /** Makes the locks of an application that has not started. */
  public ClientLocks(NameKinds kinds) {
    this.kinds = kinds;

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
    kinds.configure(defaultName);
    staysOut = CampaignChoice.of(settings) == CampaignChoice.NEVER;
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
  public Optional<Reason> absence() {
    return Optional.ofNullable(isStopping ? Reason.STOPPING : staysOut ? Reason.FOLLOWER : null);
  }

  /** Returns {@code election.call-wait}. */
  Optional<Duration> callWait() {
    return Optional.ofNullable(callWait);
  }

  /** Returns whether the application has neither started nor begun to stop. */
  public boolean awaitsStart() {
    return client == null && !isStopping;
  }

  @Override
  public SetQueue sets() {
    return sets;
  }

  @Override
  public LockRequest request(
      String name,
      String description,
      @Nullable Duration wait,
      boolean allowsSkip,
      @Nullable Object context) {
    Supplier<LeaseControl> started = client;

    if (kinds.isElection(name) && !staysOut) {
      throw LockRefusals.lastingLeader(name);
    } else if (started == null || staysOut) {
      return isStopping
          ? refuse(name, description, STOPPING, Reason.STOPPING)
          : refuse(
              name,
              description,
              staysOut ? "election.campaign=never" : NOT_STARTED,
              Reason.FOLLOWER);
    }
    // A declared lock has an obstacle instead, and work that has begun goes on.
    Optional<String> unfit = kinds.isExclusive(name) ? Optional.empty() : illness.get();
    if (unfit.isPresent() && LeaderCall.find().isEmpty()) {
      return refuse(name, description, unfit.get(), Reason.FOLLOWER);
    }
    LeaseControl control;
    try {
      control = started.get();
    } catch (IllegalStateException closedMember) {
      if (!isStopping) {
        throw closedMember;
      }
      return refuse(name, description, STOPPING, Reason.STOPPING);
    }
    return DirectCall.request(
        control.open(name), description, wait != null ? wait : callWait, allowsSkip, context);
  }

  private LockRequest refuse(String name, String description, String cause, Reason reason) {
    meters.waited(name, reason, 0);
    return new LockRequest.Refused(GuardedCalls.refused(description, cause, reason));
  }
}
