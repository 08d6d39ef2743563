package io.election.framework;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.NotLeaderException;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.internal.ReenterableElections;
import io.election.api.internal.WatchableElections;
import io.election.api.named.ElectionName;
import io.election.api.named.PartitionGroup;
import io.election.engine.loop.Container;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.SingleFiring;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The named elections that beans hold. Each start enters all of them again. */
class RestartableElections implements Elections, ReenterableElections {

  /** The driver of the latest start. */
  volatile Optional<JobDriver> jobs = Optional.empty();

  /** Whether names are only watched, and no group is joined. */
  volatile boolean staysOut;

  /** Whether the names of annotations are held on demand. */
  volatile boolean isOnDemand;

  /** Runs after a name or a group was entered or left. */
  volatile Runnable onChange = () -> {};

  private final Container container;

  // Guarded by this.
  private final Map<String, RestartableElection> entered = new LinkedHashMap<>();
  private final Set<String> demanded = new HashSet<>();
  private final Map<String, RestartableElection> pinned = new HashMap<>();
  private final Map<String, List<Consumer<Election>>> followers = new HashMap<>();
  private final Map<String, RestartablePartitions> groups = new LinkedHashMap<>();
  private final List<Consumer<? super Partitions>> observers = new ArrayList<>();
  private @Nullable Supplier<Elections> real;
  private boolean hasStopped;

  RestartableElections(Container container) {
    this.container = container;
  }

  /**
   * Enters all elections.
   *
   * @param started is asked only if there is a name, since a member opens its client on demand
   */
  synchronized void attach(Supplier<Elections> started) {
    real = started;
    hasStopped = false;
    Map.copyOf(entered).forEach((name, election) -> election.attach(enter(started.get(), name)));
    if (!staysOut) {
      groups.values().forEach(group -> group.attach(started.get()));
    }
  }

  private Election enter(Elections started, String name) {
    if (demanded.contains(name)) {
      return ((WatchableElections) started).leaseControl().onDemand(name);
    }
    return staysOut ? ((WatchableElections) started).watch(name) : started.election(name);
  }

  /** Enters no further election before the next start, and returns those that are entered. */
  synchronized List<RestartableElection> detach() {
    real = null;
    hasStopped = true;
    return List.copyOf(entered.values());
  }

  @Override
  public synchronized RestartableElection election(String name) {
    if (demanded.remove(name)) {
      Optional.ofNullable(real).ifPresent(started -> started.get().election(name));
      onChange.run();
    }
    return open(name);
  }

  /** Enters a followed name again if it was left. */
  synchronized void rejoin(String name) {
    if (followers.containsKey(name)) {
      declare(name);
    }
  }

  private RestartableElection declare(String name) {
    if (isOnDemand && !entered.containsKey(name)) {
      demanded.add(name);
    }
    return open(name);
  }

  private RestartableElection open(String name) {
    RestartableElection election = entered.get(ElectionName.check(name));
    if (election == null) {
      election = pinned.getOrDefault(name, new RestartableElection(container));
      election.forgetWork();
      if (real != null) {
        election.attach(enter(real.get(), name));
      } else if (hasStopped) {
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

  synchronized List<RestartableElection> entered() {
    return List.copyOf(entered.values());
  }

  synchronized Map<String, Election> first(int most) {
    return entered.entrySet().stream()
        .limit(most)
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  synchronized boolean isDemanded(String name) {
    return demanded.contains(name);
  }

  synchronized List<String> names() {
    return entered.keySet().stream().sorted().toList();
  }

  synchronized List<Partitions> groups() {
    return List.copyOf(groups.values());
  }

  synchronized Optional<Election> ifEntered(String name) {
    return Optional.ofNullable(entered.get(name));
  }

  @Override
  public synchronized void follow(String name, Consumer<Election> follower) {
    follower.accept(Objects.requireNonNullElseGet(pinned.get(name), () -> declare(name)));
    followers.computeIfAbsent(name, first -> new ArrayList<>()).add(follower);
  }

  @Override
  public synchronized Election pin(String name) {
    RestartableElection election = declare(name);
    pinned.put(name, election);
    return election;
  }

  @Override
  public synchronized void leave(String name) {
    RestartableElection left = entered.remove(name);
    if (left != null) {
      left.stopWaiting();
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
    return jobs.map(driver -> SingleFiring.run(driver, id, due, task))
        .orElseGet(() -> Elections.super.runOnce(id, due, task));
  }

  @Override
  public boolean runExclusively(String name, Runnable task) {
    Elections started;
    synchronized (this) {
      if (real == null && !hasStopped) {
        throw new IllegalStateException(
            "runExclusively works only after the application has started");
      } else if (real == null || staysOut) {
        throw new NotLeaderException(
            "the exclusive task of "
                + name
                + " does not run: "
                + (staysOut ? "election.campaign=never" : "this replica is stopping"));
      }
      started = real.get();
    }
    return started.runExclusively(name, task);
  }

  @Override
  public Partitions partitions(String name, int count) {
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
