package io.election.framework;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.internal.ReenterableElections;
import io.election.api.internal.TestKit;
import io.election.framework.calls.internal.NameKinds;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The engine in this process that the fakes of a test steer. It grants the free locks, and keeps
 * the records of jobs for a fake scheduler. It opens when one of those is first needed, and never
 * campaigns. Safe for use by any thread.
 */
final class TestEngine {

  /** With a fake scheduler, each name on demand is a lock from the start. */
  volatile TestKit.@Nullable Scheduler scheduler;

  private final Supplier<ElectionRuntime.Builder> description;
  private final NameKinds kinds;
  private final Map<String, SteeredLock> names = new ConcurrentHashMap<>();
  private final Map<String, Election> locks = new ConcurrentHashMap<>();
  private volatile @Nullable ElectionRuntime runtime;
  private volatile Predicate<String> isLock = name -> false;

  // Guarded by this.
  private boolean hasStopped;

  TestEngine(Supplier<ElectionRuntime.Builder> description, NameKinds kinds) {
    this.kinds = kinds;
    this.description = description;
  }

  ElectionRuntime runtime() {
    ElectionRuntime known = runtime;
    // Not under the lock: the description asks the framework for beans.
    return known != null ? known : open(description.get().behindFakes().kinds(kinds));
  }

  private synchronized ElectionRuntime open(ElectionRuntime.Builder builder) {
    ElectionRuntime opened = runtime;
    if (opened == null) {
      opened = builder.build();
      if (!hasStopped) {
        opened.startLocks();
      }
      runtime = opened;
    }
    return opened;
  }

  /** Returns the election for the guarded methods and jobs of a fake's name. */
  Election steered(TestKit.Locks fakes, String name, Election fake) {
    isLock = each -> scheduler != null || fakes.isLock(each) || kinds.isExclusive(each);
    SteeredLock steered =
        new SteeredLock(
            fake, () -> isLock.test(name) && isFree(name, fake) ? lock(name) : Optional.empty());
    names.put(name, steered);
    fakes.grantLocksBy(this::granting);
    return steered;
  }

  /** An exclusive name is a lock even if the test lets this replica lead it. */
  private boolean isFree(String name, Election fake) {
    return fake.leader().isEmpty() || (kinds.isExclusive(name) && fake.isLeader());
  }

  /** Returns whether a fake decides about this name. */
  boolean steers(String name) {
    return names.containsKey(name);
  }

  /** Returns whether another leader of this fake name stands for the holder of a lock. */
  boolean isFakeLock(String name) {
    return names.containsKey(name) && isLock.test(name) && lock(name).isPresent();
  }

  /** Not {@code computeIfAbsent}: opening the runtime may ask for another name. */
  private Optional<Election> lock(String name) {
    Election lock = locks.get(name);
    if (lock == null) {
      ReenterableElections engine = (ReenterableElections) runtime().elections();
      if (kinds.isExclusive(name) || kinds.isOnDemand()) {
        lock = engine.pin(name);
        locks.put(name, lock);
      }
    }
    return Optional.ofNullable(lock);
  }

  /** An exclusive task shares the lock of the guarded methods of its name. */
  private Optional<Elections> granting(String name) {
    return Optional.ofNullable(names.get(name))
        .flatMap(steered -> steered.lock().get())
        .map(lock -> runtime().elections());
  }

  synchronized void start() {
    hasStopped = false;
    Optional.ofNullable(runtime).ifPresent(ElectionRuntime::startLocks);
  }

  void stop() {
    synchronized (this) {
      hasStopped = true;
    }
    Optional.ofNullable(runtime).ifPresent(ElectionRuntime::stop);
  }
}
