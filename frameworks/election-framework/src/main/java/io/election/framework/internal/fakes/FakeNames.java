package io.election.framework.internal.fakes;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.ReenterableElections;
import io.election.api.internal.TestKit;
import io.election.framework.calls.internal.Locks;
import io.election.framework.calls.internal.NameKinds;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The names about which a test's fake elections decide. An engine in this process grants those that
 * the test leaves free as locks. Safe for use by any thread.
 */
public final class FakeNames implements Locks.Fakes {

  /** The engine, whose elections are {@link ReenterableElections}. */
  public record Engine(Elections elections, Locks locks) {}

  private final NameKinds kinds;
  private final Supplier<Engine> engine;
  private final Map<String, SteeredLock> names = new ConcurrentHashMap<>();
  private final Map<String, Election> locks = new ConcurrentHashMap<>();
  private volatile Predicate<String> isLock = name -> false;

  private volatile Function<String, Optional<Leader>> holderOfKey = key -> Optional.empty();

  /** With a fake scheduler, each name on demand is a lock from the start. */
  private volatile TestKit.@Nullable Scheduler scheduler;

  /** Asks for the engine only when a lock is needed. */
  public FakeNames(NameKinds kinds, Supplier<Engine> engine) {
    this.kinds = kinds;
    this.engine = engine;
  }

  /** Notes the fake that fires all jobs. */
  public void steerBy(TestKit.Scheduler fake) {
    scheduler = fake;
  }

  /** Returns that fake. */
  public Optional<TestKit.Scheduler> scheduler() {
    return Optional.ofNullable(scheduler);
  }

  /** Returns the election for the guarded methods and jobs of a fake's name. */
  public Election steered(TestKit.Locks fakes, String name, Election fake) {
    isLock = each -> scheduler != null || fakes.isLock(each) || kinds.isExclusive(each);
    // Asking for each key would make a fake election of it.
    holderOfKey =
        key ->
            fakes.isLock(key) && fakes instanceof Elections all
                ? all.election(key).leader()
                : Optional.empty();
    SteeredLock steered =
        new SteeredLock(
            fake, () -> isLock.test(name) && isFree(name, fake) ? lock(name) : Optional.empty());
    names.put(name, steered);
    // An exclusive task shares the lock of the guarded methods of its name.
    fakes.grantLocksBy(each -> granting(each).map(Engine::elections));
    return steered;
  }

  /** An exclusive name is a lock even if the test lets this replica lead it. */
  private boolean isFree(String name, Election fake) {
    return fake.leader().isEmpty() || (kinds.isExclusive(name) && fake.isLeader());
  }

  @Override
  public boolean steers(String name) {
    return names.containsKey(name);
  }

  @Override
  public boolean isFakeLock(String name) {
    return steers(name) && isLock.test(name) && lock(name).isPresent();
  }

  @Override
  public Optional<Locks> engineOf(String name) {
    return granting(name).map(Engine::locks);
  }

  @Override
  public Optional<Leader> holderOf(String key) {
    return holderOfKey.apply(key);
  }

  private Optional<Engine> granting(String name) {
    if (KeyedNames.isKey(name)) {
      boolean isFree = steers(KeyedNames.lockOf(name)) && holderOf(name).isEmpty();
      return isFree ? Optional.of(engine.get()) : Optional.empty();
    }
    return Optional.ofNullable(names.get(name))
        .flatMap(steered -> steered.lock().get())
        .map(lock -> engine.get());
  }

  /** Not {@code computeIfAbsent}: opening the engine may ask for another name. */
  private Optional<Election> lock(String name) {
    Election lock = locks.get(name);
    if (lock == null) {
      // First, since the engine reads whether names are held on demand.
      ReenterableElections opened = (ReenterableElections) engine.get().elections();
      if (kinds.isExclusive(name) || kinds.isOnDemand()) {
        lock = opened.pin(name);
        locks.put(name, lock);
      }
    }
    return Optional.ofNullable(lock);
  }
}
