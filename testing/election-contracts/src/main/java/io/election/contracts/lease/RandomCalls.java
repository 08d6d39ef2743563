package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Calls the public API of real clients in random order, from tasks and listeners too. No two tasks
 * of a name overlap, no name is held that nobody wants, and each wanted name gets a leader. The
 * seed decides the calls, and the machine decides how the threads interleave.
 */
public final class RandomCalls {

  private static final List<String> NAMES = List.of("random-0", "random-1", "random-2");
  private static final int PROCESSES = 2;
  private static final int LEAST_CALLS = 80;
  private static final int LEAST_TASKS = 8;

  /** Longer than the rest after a resignation, so that a forgotten timer has fired. */
  private static final long QUIET_MILLIS = 1_300;

  private static final long HANG_GUARD_SECONDS = 90;

  private final Engine engine;
  private final long seed;
  private final Random random;
  private final AtomicReferenceArray<Client> present = new AtomicReferenceArray<>(PROCESSES);
  private final Queue<Client> opened = new ConcurrentLinkedQueue<>();
  private final Set<Election> entered = ConcurrentHashMap.newKeySet();
  private final Set<Task> running = ConcurrentHashMap.newKeySet();
  private final Queue<String> violations = new ConcurrentLinkedQueue<>();
  private final AtomicInteger tasks = new AtomicInteger();
  private final AtomicInteger callsUnderWay = new AtomicInteger();
  private volatile boolean isCalm;

  /** The engine under test. */
  public interface Engine {

    /** Opens a client, as a new process does. */
    Client open(String name);

    /** Whether the server says that somebody holds this name. */
    boolean isHeld(String name) throws Exception;
  }

  /** An open client, and its {@code close}. */
  public record Client(Elections elections, Runnable closing) {}

  private static final class Task {
    private final String name;
    private final Leadership leadership;

    /** The lease lasts at least so long. After that the task may have been abandoned. */
    private volatile long leasedUntilNanos = System.nanoTime();

    private Task(String name, Leadership leadership) {
      this.name = name;
      this.leadership = leadership;
    }

    private void readLease() {
      long now = System.nanoTime();
      leasedUntilNanos = Math.max(leasedUntilNanos, now + leadership.remaining().toNanos());
    }
  }

  public RandomCalls(Engine engine, long seed) {
    this.engine = engine;
    this.seed = seed;
    this.random = new Random(seed);
  }

  /**
   * Makes the calls and checks the outcome.
   *
   * @throws AssertionError if a promise is broken
   */
  public void run() throws Exception {
    try {
      for (int process = 0; process < PROCESSES; process++) {
        present.set(process, open(process));
      }
      AtomicInteger calls = new AtomicInteger();
      await(
          "enough tasks have run",
          () -> {
            call(random.nextInt(PROCESSES));
            return calls.incrementAndGet() >= LEAST_CALLS && tasks.get() >= LEAST_TASKS;
          });
      isCalm = true;
      await("all calls have returned", () -> callsUnderWay.get() == 0);
      checkWhoLeads();
    } finally {
      isCalm = true;
      opened.forEach(client -> client.closing().run());
    }
    for (String name : NAMES) {
      await(name + " is free after all have closed", () -> !engine.isHeld(name));
    }
    assertThat(violations).as("seed %d", seed).isEmpty();
  }

  /** Nobody wants the first name, one process wants the second, and all want the third. */
  private void checkWhoLeads() throws Exception {
    for (int process = 0; process < PROCESSES; process++) {
      present.get(process).elections().leave(NAMES.get(0));
      enter(process, NAMES.get(2));
    }
    present.get(0).elections().leave(NAMES.get(1));
    enter(1, NAMES.get(1));
    Thread.sleep(QUIET_MILLIS);
    await("the name that nobody wants is free", () -> !engine.isHeld(NAMES.get(0)));
    for (String name : NAMES.subList(1, 3)) {
      await(
          name + " has a leader with a task",
          () ->
              running.stream()
                  .anyMatch(
                      task -> task.name.equals(name) && !task.leadership.remaining().isZero()));
    }
  }

  private Client open(int process) {
    Client client = engine.open("process-" + process);
    opened.add(client);
    return client;
  }

  private void call(int process) {
    callsUnderWay.incrementAndGet();
    try {
      if (!isCalm) {
        call(process, NAMES.get(random.nextInt(NAMES.size())));
      }
    } catch (RuntimeException failure) {
      violations.add("a call failed: " + failure);
    } finally {
      callsUnderWay.decrementAndGet();
    }
  }

  private void call(int process, String name) {
    int kind = random.nextInt(30);
    if (kind == 0) {
      present.getAndSet(process, open(process)).closing().run();
      return;
    }
    if (kind < 12) {
      present.get(process).elections().leave(name);
    }
    if (kind > 4) {
      enter(process, name);
    }
  }

  private void enter(int process, String name) {
    Client client = present.get(process);
    Election election;
    try {
      election = client.elections().election(name);
    } catch (IllegalStateException closed) {
      assertThat(present.get(process)).as("only a closed client refuses").isNotSameAs(client);
      return;
    }
    if (entered.add(election)) {
      election.subscribe(event -> callSometimes(process));
      election.runAsLeader(
          leadership -> work(process, new Task(name, leadership)), OnFailure.RESIGN);
    }
  }

  private void callSometimes(int process) {
    if (random.nextInt(6) == 0) {
      call(process);
    }
  }

  private void work(int process, Task task) throws InterruptedException {
    task.readLease();
    begin(task);
    try {
      callSometimes(process);
      if (!isCalm && random.nextInt(4) == 0) {
        throw new IllegalStateException("the task fails on purpose");
      }
      while (true) {
        Thread.sleep(20);
        task.readLease();
      }
    } catch (InterruptedException stop) {
      callSometimes(process);
      Thread.sleep(random.nextInt(150));
    } finally {
      running.remove(task);
    }
  }

  private synchronized void begin(Task task) {
    long now = System.nanoTime();
    for (Task other : running) {
      if (other.name.equals(task.name) && now < other.leasedUntilNanos) {
        violations.add(
            String.format(
                Locale.ROOT,
                "two tasks for %s, with tokens %d and %d",
                task.name,
                other.leadership.term(),
                task.leadership.term()));
      }
    }
    running.add(task);
    tasks.incrementAndGet();
  }

  private void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(HANG_GUARD_SECONDS);
    while (!condition.call()) {
      assertThat(violations).as("seed %d", seed).isEmpty();
      assertThat(System.nanoTime() < deadline).as("seed %d: %s", seed, what).isTrue();
      Thread.sleep(15);
    }
  }
}
