package io.election.framework.internal.fakes;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.ReenterableElections;
import io.election.api.internal.TestKit;
import io.election.framework.calls.internal.Locks;
import io.election.framework.calls.internal.NameKinds;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.internal.calls.LockRequest;
import io.election.tasks.internal.calls.SetQueue;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks of an application whose test has fake elections. An engine in this process grants those
 * that the test leaves free. Safe for use by any thread.
 */
public final class FakeLocks implements Locks {

  /** The engine, whose elections are {@link ReenterableElections}. */
  public record Engine(Elections elections, Locks locks) {}

  private final NameKinds kinds;
  private final Supplier<Engine> engine;
  private final SetQueue sets = new SetQueue();
  private final Map<String, SteeredLock> names = new ConcurrentHashMap<>();
  private final Map<String, Election> locks = new ConcurrentHashMap<>();

  private volatile Function<String, Optional<Leader>> holderOfKey = key -> Optional.empty();
  private volatile BooleanSupplier hasOutage = () -> false;

  /** Asks for the engine only when a lock is needed. */
  public FakeLocks(NameKinds kinds, Supplier<Engine> engine) {
    this.kinds = kinds;
    this.engine = engine;
  }

  /** Returns the election for the guarded methods and jobs of a fake's name. */
  public Election steered(TestKit.Locks fakes, String name, Election fake) {
    holderOfKey = fakes::holderOf;
    hasOutage = fakes::hasOutage;
    // An exclusive task shares the lock of the guarded methods of its name.
    fakes.grantLocksBy(
        each -> isFree(each) ? Optional.of(engine.get().elections()) : Optional.empty());
    // A lock is free even if the test lets this replica lead its name.
    SteeredLock steered =
        new SteeredLock(
            fake,
            () ->
                kinds.isExclusive(name)
                        && !fakes.hasOutage()
                        && (fake.leader().isEmpty() || fake.isLeader())
                    ? Optional.of(lock(name))
                    : Optional.empty());
    names.put(name, steered);
    return steered;
  }

  /** Returns whether a fake decides about this name. */
  public boolean steers(String name) {
    return names.containsKey(name);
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
    if (isFree(name)) {
      return engine.get().locks().request(name, description, wait, allowsSkip, context);
    }
    if (hasOutage.getAsBoolean()) {
      return new LockRequest.Refused(
          GuardedCalls.refused(description, "the test has begun an outage", Reason.OUTAGE));
    }
    Optional<Leader> holder =
        KeyedNames.isKey(name)
            ? holderOfKey.apply(name)
            : Optional.ofNullable(names.get(name)).flatMap(SteeredLock::leader);
    return new LockRequest.Refused(
        GuardedCalls.busy(
            description,
            "the test has given " + name + " to another replica",
            holder.orElse(null)));
  }

  private boolean isFree(String name) {
    return KeyedNames.isKey(name)
        ? steers(KeyedNames.lockOf(name))
            && !hasOutage.getAsBoolean()
            && holderOfKey.apply(name).isEmpty()
        : Optional.ofNullable(names.get(name)).flatMap(steered -> steered.lock().get()).isPresent();
  }

  /** Not {@code computeIfAbsent}: opening the engine may ask for another name. */
  private Election lock(String name) {
    Election lock = locks.get(name);
    if (lock == null) {
      lock = ((ReenterableElections) engine.get().elections()).pin(name);
      locks.put(name, lock);
    }
    return lock;
  }
}
