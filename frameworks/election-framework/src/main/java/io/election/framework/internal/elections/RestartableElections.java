package io.election.framework.internal.elections;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.JobRunEvent;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeaseControl;
import io.election.api.internal.PartitionGroup;
import io.election.api.internal.ReenterableElections;
import io.election.api.log.QueuedLogger;
import io.election.api.named.ElectionName;
import io.election.client.ClientInternals;
import io.election.engine.loop.Container;
import io.election.framework.calls.internal.ClientLocks;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.calls.internal.NameKinds.Kind;
import io.election.framework.jobs.UnrecordedCalls;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobListeners;
import io.election.tasks.internal.SingleFiring;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.LockRequest;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.calls.SeveralKeys;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The named elections that beans hold. Each start enters all of them again. */
public class RestartableElections implements Elections, ReenterableElections {

  /** The driver of the latest start. */
  public volatile Optional<JobDriver> jobs = Optional.empty();

  /** Whether names are only watched, and no group is joined. */
  public volatile boolean staysOut;

  /** Says whether a job of a name has yet to join its lock. */
  public volatile Predicate<String> expectsJob = name -> false;

  /** Runs after a name or a group was entered or left. */
  public volatile Runnable onChange = () -> {};

  /** Those of the application, which outlast each start. */
  public volatile JobListeners jobListeners;

  public final NameKinds kinds;

  private final ClientLocks entrance;
  private final Container container;

  // Guarded by this.
  private final Map<String, RestartableElection> entered = new LinkedHashMap<>();
  private final Map<String, RestartableElection> watched = new HashMap<>();

  private final Map<String, RestartableElection> pinned = new HashMap<>();
  private final Map<String, List<Consumer<Election>>> followers = new HashMap<>();
  private final Map<String, RestartablePartitions> groups = new LinkedHashMap<>();
  private final List<Consumer<? super Partitions>> observers = new ArrayList<>();

  /** The client while the replica campaigns. */
  private @Nullable Supplier<Elections> real;

  /** The client of the latest start. It grants locks before and after the campaigns (rule O10). */
  private @Nullable Supplier<LeaseControl> locks;

  private volatile boolean hasRunExclusively;
  private boolean hasStopped;

  public RestartableElections(ClientLocks entrance, Container container) {
    this.entrance = entrance;
    this.kinds = entrance.kinds();
    this.container = container;
    this.jobListeners = JobListeners.in(() -> container);
  }

  /**
   * Opens the locks at a new client.
   *
   * @param started is asked only if there is a name, since a member opens its client on demand
   */
  public synchronized void attachLocks(Supplier<Elections> started) {
    AtomicReference<@Nullable LeaseControl> known = new AtomicReference<>();
    Supplier<LeaseControl> client =
        () ->
            Objects.requireNonNull(
                known.updateAndGet(control -> control != null ? control : prepared(started.get())));
    locks = client;
    entrance.attach(client);
    hasStopped = false;
    Map.copyOf(entered)
        .forEach(
            (name, election) -> {
              if (isLock(name)) {
                election.attach(client.get().declareLock(name));
              }
            });
  }

  /** A replica that stays out only shows the holder of a lock. */
  private boolean isLock(String name) {
    return kinds.isExclusive(name) && !staysOut;
  }

  /** Enters all elections. It follows {@link #attachLocks}, with the same supplier. */
  public synchronized void attach(Supplier<Elections> started) {
    real = started;
    hasStopped = false;
    Map.copyOf(entered)
        .forEach(
            (name, election) -> {
              if (!isLock(name)) {
                election.attach(enter(started.get(), name));
              }
            });
    watched.forEach((name, election) -> election.attach(started.get().watch(name)));
    if (!staysOut) {
      groups.values().forEach(group -> group.attach(started.get()));
    }
  }

  private Election enter(Elections started, String name) {
    return staysOut ? ClientInternals.leaseControl(started).show(name) : started.election(name);
  }

  private LeaseControl prepared(Elections started) {
    LeaseControl control = ClientInternals.leaseControl(started);
    control.measureLocks(entrance.meters());
    jobs.ifPresent(driver -> control.prepareLocks((name, lock) -> expectJobs(driver, name, lock)));
    return control;
  }

  private void expectJobs(JobDriver driver, String name, Election lock) {
    Objects.requireNonNull(NameLock.of(lock))
        .expect(driver.expecting(name, () -> expectsJob.test(name)));
  }

  /** Returns whether the application has declared a lock, or has run an exclusive task. */
  public boolean usesLocks() {
    return kinds.hasLocks() || hasRunExclusively;
  }

  @Override
  public Optional<String> makeExclusive(String name) {
    return kinds.makeExclusive(name);
  }

  /** Enters no further election before the next start, and returns the entered and watched ones. */
  public synchronized List<RestartableElection> detach() {
    real = null;
    hasStopped = true;
    return Stream.concat(entered.values().stream(), watched.values().stream()).toList();
  }

  @Override
  public synchronized RestartableElection election(String name) {
    if (kinds.enter(checked(name)) == Kind.EXCLUSIVE) {
      String refusal =
          "election(\""
              + name
              + "\") is refused: "
              + name
              + " is an @Exclusive lock, which never has a lasting leader; use another name, or Elections.watch to see its holder";
      QueuedLogger.create().log(Level.ERROR, refusal);
      throw new IllegalStateException(refusal);
    }

    return open(name);
  }

  @Override
  public synchronized Election watch(String name) {
    RestartableElection election = watched.get(ElectionName.check(name));
    if (election == null) {
      election = new RestartableElection(container);
      if (real != null) {
        election.attach(real.get().watch(name));
      } else if (hasStopped) {
        election.stopWaiting();
      }
      watched.put(name, election);
    }
    return election;
  }

  /** Enters a followed name again if it was left. */
  public synchronized void rejoin(String name) {
    if (followers.containsKey(name)) {
      declare(name);
    }
  }

  private RestartableElection declare(String name) {
    kinds.enter(checked(name));
    return open(name);
  }

  /** The client would refuse a key's name only at the start. */
  private static String checked(String name) {
    return KeyedNames.requireNoKey(ElectionName.check(name), "an election");
  }

  private RestartableElection open(String name) {
    RestartableElection election = entered.get(name);
    if (election == null) {
      election =
          pinned.getOrDefault(
              name, new RestartableElection(container, () -> kinds.isExclusive(name)));
      election.forgetWork();
      if (isLock(name) && locks != null) {
        election.attach(locks.get().declareLock(name));
      } else if (real != null) {
        try {
          election.attach(enter(real.get(), name));
        } catch (IllegalStateException refused) {
          kinds.leave(name);
          throw refused;
        }
      }
      if (hasStopped) {
        election.stopWaiting();
      }
      entered.put(name, election);
      onChange.run();
      for (Consumer<Election> follower : followers.getOrDefault(name, List.of())) {
        follower.accept(election);
      }
    }
    return election;
  }

  public synchronized List<RestartableElection> entered() {
    return List.copyOf(entered.values());
  }

  synchronized Map<String, Election> first(int most) {
    return entered.entrySet().stream()
        .limit(most)
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public synchronized List<String> names() {
    return entered.keySet().stream().sorted().toList();
  }

  public synchronized List<Partitions> groups() {
    return List.copyOf(groups.values());
  }

  public synchronized Optional<Election> ifEntered(String name) {
    return Optional.ofNullable(entered.get(name));
  }

  @Override
  public synchronized void follow(String name, Consumer<Election> follower) {
    follower.accept(Objects.requireNonNullElseGet(pinned.get(name), () -> declare(name)));
    followers.computeIfAbsent(name, first -> new ArrayList<>()).add(follower);
  }

  @Override
  public synchronized void unfollow(String name, Consumer<Election> follower) {
    followers.computeIfPresent(
        name, (same, all) -> all.remove(follower) && all.isEmpty() ? null : all);
  }

  @Override
  public synchronized Election pin(String name) {
    RestartableElection election = declare(name);
    pinned.put(name, election);
    return election;
  }

  @Override
  public synchronized void leave(String name) {
    // O13: election(name) is refused, so nothing could enter this lock again.
    if (kinds.isExclusive(name)) {
      return;
    }
    List<RestartableElection> left =
        Stream.of(entered.remove(name), watched.remove(name)).filter(Objects::nonNull).toList();
    kinds.leave(name);
    if (!left.isEmpty()) {
      left.forEach(RestartableElection::stopWaiting);
      onChange.run();
      if (real != null) {
        real.get().leave(name);
      }
    }
  }

  @Override
  public boolean runOnce(String id, Instant due, Runnable task) {
    synchronized (this) {
      if (real == null && !hasStopped) {
        throw new IllegalStateException("runOnce works only after the application has started");
      }
    }
    return SingleFiring.run(jobs.orElseThrow(SingleFiring::noStore), id, due, task);
  }

  @Override
  public Registration subscribeToJobs(Consumer<? super JobRunEvent> listener) {
    return jobListeners.subscribe(listener);
  }

  @Override
  public boolean runExclusively(String name, Runnable task) {
    return run(name, null, task);
  }

  @Override
  public boolean runExclusively(String name, Duration wait, Runnable task) {
    return run(name, Objects.requireNonNull(wait, "wait"), task);
  }

  private boolean run(String written, @Nullable Duration wait, Runnable task) {
    if (entrance.awaitsStart()) {
      throw new IllegalStateException(
          "runExclusively works only after the application has started");
    }
    String name = kinds.keys().admit(written);
    UnrecordedCalls.noteExclusive(name);
    if (!hasRunExclusively) {
      hasRunExclusively = true;
      onChange.run();
    }
    String description = DirectCall.describeTask(name);
    try (LockRequest asked =
        SeveralKeys.request(
            name,
            description,
            wait,
            entrance.sets(),
            (each, left) -> entrance.request(each, description, left, false, null))) {
      return DirectCall.runTask(asked.await(), task);
    }
  }

  @Override
  public Partitions partitions(String name, int count) {
    KeyedNames.requireNoKey(name, "a group of partitions");
    RestartablePartitions opened =
        new RestartablePartitions(new PartitionGroup(name, count), this::forget);
    List<Consumer<? super Partitions>> told;
    synchronized (this) {
      RestartablePartitions present = groups.get(name);
      if (present != null) {
        present.group.requireCount(count);
        return present;
      }
      if (real != null && !staysOut) {
        opened.attach(real.get());
      }
      groups.put(name, opened);
      onChange.run();
      told = List.copyOf(observers);
    }
    told.forEach(observer -> observer.accept(opened));
    return opened;
  }

  private synchronized void forget(RestartablePartitions closed) {
    groups.remove(closed.name(), closed);
    onChange.run();
  }

  @Override
  public Registration observePartitions(Consumer<? super Partitions> observer) {
    List<Partitions> open;
    synchronized (this) {
      observers.add(observer);
      open = List.copyOf(groups.values());
    }
    open.forEach(observer);
    return () -> {
      synchronized (this) {
        observers.remove(observer);
      }
    };
  }
}
