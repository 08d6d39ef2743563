package io.election.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.Leadership;
import io.election.api.NotLeaderException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Puts load on the locks of one replica. Each line of the input is a command with numbers, and gets
 * one line of figures as its answer. {@code LockLoadApplications} copies this class into
 * applications, so it uses only the stable API.
 */
public final class LockLoad {

  /** It begins each answer, which goes on with words like {@code calls=12}. */
  public static final String ANSWER = "FIGURES";

  /** The election that a burst or a crowd must not cost. */
  public static final String ELECTION = "billing";

  /** The keys of a transaction are a multiple of this. */
  public static final int KEYS_PER_MARK = 100;

  /** The cost of a transaction's last keys is the mean of so many. */
  private static final int LAST_KEYS = 500;

  /** The clock of a process ticks only every 10 ms, so small transactions are repeated. */
  private static final int FEWEST_KEYS = 1_000;

  private static final long STACK_BYTES = 512L << 20;
  private static final long BUSY_TASK_NANOS = MILLISECONDS.toNanos(10);

  /** How a kind of application takes locks. A refused call throws {@link NotLeaderException}. */
  public interface Locks {

    /** Makes an empty call under a key, with the default wait. */
    void callWithKey(long key);

    /** Runs a task under the one lock of all replicas, with a wait of two minutes. */
    void callBusy(Runnable task);

    /**
     * Takes the keys from {@code first} on, and asks after each whether to go on. It holds all of
     * them until the answer is no.
     */
    void holdKeys(long first, BooleanSupplier goesOn);

    /** Runs a task under one key, which is always the same, with a wait of ten minutes. */
    void callWithHotKey(Runnable task);

    /** Runs a task under all these keys, with the default wait. */
    void callWithKeys(List<Long> keys, Runnable task);

    /**
     * Commits a {@link Balances#transfer} under both keys and a fence, with a wait of two minutes.
     */
    void transferWithKeys(long from, long to) throws SQLException;

    /** Commits the same with row locks, and without Election. */
    void transferWithRowLocks(long from, long to) throws SQLException;

    /** Starts a job that runs the task each second. */
    void schedule(Runnable task);
  }

  private interface Load {
    void run() throws InterruptedException;
  }

  private interface Transfer {
    void commit(long from, long to) throws SQLException;
  }

  private final Elections elections;
  private final Locks locks;
  private final AtomicLong nextKey = new AtomicLong(ProcessHandle.current().pid() << 32);
  private final Map<String, Long> figures = new ConcurrentHashMap<>();
  private final AtomicLong lastRunNanos = new AtomicLong();
  private final LongAccumulator longestGapNanos = new LongAccumulator(Math::max, 0);

  /** Measures the time between the job's runs. It stands while the heap is weighed. */
  private volatile LongSupplier jobClock = System::nanoTime;

  public LockLoad(Elections elections, Locks locks) {
    this.elections = elections;
    this.locks = locks;
  }

  /** Starts to obey the input. Without a transaction, each held key needs frames of the stack. */
  public void start() {
    Thread reader = new Thread(null, this::obey, "load", STACK_BYTES);
    reader.setDaemon(false);
    startOrHalt(reader);
  }

  private static void startOrHalt(Thread thread) {
    thread.setUncaughtExceptionHandler(
        (failed, failure) -> {
          failure.printStackTrace(System.err);
          Runtime.getRuntime().halt(1);
        });
    thread.start();
  }

  private void obey() {
    try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split(" ", -1);
        int[] numbers = Stream.of(words).skip(1).mapToInt(Integer::parseInt).toArray();
        figures.clear();
        // A command that weighs the heap subtracts the time for that.
        add("processorNanos", -processorNanos());
        switch (words[0]) {
          case "connect" -> connect();
          case "warm-up" -> callNewKeys(numbers[0], numbers[1]);
          case "lead" -> lead();
          case "burst" -> besideElection(() -> callNewKeys(numbers[0], numbers[1]));
          case "transact" -> transact(numbers[0], numbers[1]);
          case "contend" -> contend(numbers[0], numbers[1]);
          case "hot-key" -> besideElection(() -> callHotKey(numbers[0], numbers[1], numbers[2]));
          case "sets" -> besideElection(() -> callNewSets(numbers[0], numbers[1], numbers[2]));
          case "transfer-with-keys" -> transfer(numbers[0], numbers[1], locks::transferWithKeys);
          case "transfer-with-rows" ->
              transfer(numbers[0], numbers[1], locks::transferWithRowLocks);
          case "weigh" -> weigh();
          default -> throw new IllegalArgumentException(line);
        }
        add("processorNanos", processorNanos());
        StringBuilder answer = new StringBuilder(ANSWER);
        new TreeMap<>(figures).forEach((name, value) -> answer.append(" " + name + "=" + value));
        System.out.println(answer + ";");
      }
    } catch (IOException | InterruptedException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private void add(String figure, long amount) {
    figures.merge(figure, amount, Long::sum);
  }

  private static long processorNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  private void weigh() {
    add("processorNanos", processorNanos());
    long stoppedNanos = jobClock.getAsLong();
    jobClock = () -> stoppedNanos;
    ManagementFactory.getMemoryMXBean().gc();
    long behindNanos = System.nanoTime() - stoppedNanos;
    jobClock = () -> System.nanoTime() - behindNanos;
    // The current usage would include what other threads have allocated since the collection.
    figures.put(
        "heapBytes",
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
            .sum());
    add("processorNanos", -processorNanos());
  }

  /** The servers may still be starting. */
  private void connect() {
    elections.callExclusively("first", Duration.ofMinutes(2), () -> true);
  }

  private void lead() throws InterruptedException {
    Election election = elections.election(ELECTION);
    CountDownLatch ran = new CountDownLatch(2);
    locks.schedule(
        () -> {
          long now = jobClock.getAsLong();
          longestGapNanos.accumulate(now - lastRunNanos.getAndSet(now));
          ran.countDown();
        });
    ran.await();
    while (election.leadership().isEmpty()) {
      MILLISECONDS.sleep(10);
    }
  }

  private Optional<Long> term() {
    return elections.election(ELECTION).leadership().map(Leadership::term);
  }

  private void besideElection(Load load) throws InterruptedException {
    Optional<Long> term = term();
    longestGapNanos.reset();
    load.run();
    add("keptElection", term.isPresent() && term.equals(term()) ? 1 : 0);
    long openGapNanos = jobClock.getAsLong() - lastRunNanos.get();
    add("longestGapNanos", Math.max(longestGapNanos.get(), openGapNanos));
  }

  private void callNewKeys(int callers, int callsOfEach) throws InterruptedException {
    together(
        callers,
        () -> {
          for (int call = 0; call < callsOfEach; call++) {
            try {
              locks.callWithKey(nextKey.getAndIncrement());
            } catch (NotLeaderException refused) {
              add("refused", 1);
            }
          }
        });
    add("calls", (long) callers * callsOfEach);
  }

  @SuppressWarnings("ThreadPriorityCheck") // No result depends on the yield.
  private void callHotKey(int callers, int rounds, int limitSeconds) throws InterruptedException {
    AtomicInteger running = new AtomicInteger();
    crowd(
        callers,
        rounds,
        limitSeconds,
        task ->
            locks.callWithHotKey(
                () -> {
                  if (running.incrementAndGet() != 1) {
                    throw new IllegalStateException("two calls of one key overlap");
                  }
                  // It gives a second holder the chance to show itself.
                  Thread.yield();
                  task.run();
                  running.decrementAndGet();
                }));
  }

  private void callNewSets(int callers, int keys, int limitSeconds) throws InterruptedException {
    crowd(
        callers,
        1,
        limitSeconds,
        task -> {
          long first = nextKey.getAndAdd(keys);
          locks.callWithKeys(LongStream.range(first, first + keys).boxed().toList(), task);
        });
  }

  /**
   * In each round, virtual threads begin together and make one call each. Those that have not ended
   * at the limit go on, so the replica is then of no further use.
   */
  private void crowd(int callers, int rounds, int limitSeconds, Consumer<Runnable> call)
      throws InterruptedException {
    long endNanos = System.nanoTime() + SECONDS.toNanos(limitSeconds);
    for (int round = 0; round < rounds; round++) {
      CountDownLatch tenth = new CountDownLatch(Math.ceilDiv(callers, 10));
      CountDownLatch all = new CountDownLatch(callers);
      Phaser start = new Phaser(1);
      for (int caller = 0; caller < callers; caller++) {
        startOrHalt(
            Thread.ofVirtual()
                .unstarted(
                    () -> {
                      start.awaitAdvance(0);
                      add(succeeds(call) ? "calls" : "failed", 1);
                      tenth.countDown();
                      all.countDown();
                    }));
      }
      add("elapsedNanos", -System.nanoTime());
      start.arrive();
      boolean isInTime = tenth.await(endNanos - System.nanoTime(), NANOSECONDS);
      if (round == 0) {
        // Most of the crowd is still in the heap.
        add("elapsedNanos", System.nanoTime());
        weigh();
        add("elapsedNanos", -System.nanoTime());
      }
      isInTime = isInTime && all.await(endNanos - System.nanoTime(), NANOSECONDS);
      add("elapsedNanos", System.nanoTime());
      if (!isInTime) {
        add("outOfTime", 1);
        return;
      }
    }
  }

  /** A call fails if it is refused, or if its task runs without a lease. */
  private static boolean succeeds(Consumer<Runnable> call) {
    List<Boolean> runs = new ArrayList<>();
    try {
      call.accept(() -> runs.add(LeaderCall.current().mayWork()));
    } catch (NotLeaderException _) {
      return false;
    }
    if (runs.size() != 1) {
      throw new IllegalStateException("a call ran its task " + runs.size() + " times");
    }
    return runs.getFirst();
  }

  private void transfer(int threads, int seconds, Transfer transfer) throws InterruptedException {
    long endNanos = System.nanoTime() + SECONDS.toNanos(seconds);
    together(
        threads,
        () -> {
          ThreadLocalRandom random = ThreadLocalRandom.current();
          do {
            int from = random.nextInt(Balances.ACCOUNTS);
            int to = (from + random.nextInt(1, Balances.ACCOUNTS)) % Balances.ACCOUNTS;
            long began = System.nanoTime();
            try {
              transfer.commit(from, to);
              add("calls", 1);
            } catch (NotLeaderException _) {
              add("refused", 1);
            } catch (SQLException failure) {
              throw new IllegalStateException(failure);
            }
            figures.merge("longestCallNanos", System.nanoTime() - began, Math::max);
          } while (endNanos - System.nanoTime() > 0);
        });
  }

  private void transact(int keys, int limitSeconds) {
    for (int taken = 0; taken < FEWEST_KEYS; taken += keys) {
      Transaction transaction = new Transaction(keys, limitSeconds, taken == 0);
      locks.holdKeys(nextKey.getAndAdd(keys), transaction::goesOn);
    }
  }

  /** Notes the processor time after each hundred keys. */
  private final class Transaction {
    private final int keys;
    private final long endNanos;
    private final boolean weighs;
    private final List<Long> marks = new ArrayList<>(List.of(processorNanos()));
    private int held;

    Transaction(int keys, int limitSeconds, boolean weighs) {
      this.keys = keys;
      this.endNanos = System.nanoTime() + SECONDS.toNanos(limitSeconds);
      this.weighs = weighs;
    }

    boolean goesOn() {
      if (++held % KEYS_PER_MARK != 0) {
        return true;
      }
      marks.add(processorNanos());
      if (held < keys && endNanos - System.nanoTime() > 0) {
        return true;
      }
      int lastKeys = Math.min(held, LAST_KEYS);
      int last = marks.size() - 1;
      add("lastKeys", lastKeys);
      add("lastKeysNanos", marks.get(last) - marks.get(last - lastKeys / KEYS_PER_MARK));
      add("calls", held);
      figures.put("held", (long) held);
      if (weighs) {
        weigh();
      }
      return false;
    }
  }

  private void contend(int threads, int seconds) throws InterruptedException {
    long endNanos = System.nanoTime() + SECONDS.toNanos(seconds);
    together(
        threads,
        () -> {
          while (endNanos - System.nanoTime() > 0) {
            long began = System.nanoTime();
            locks.callBusy(
                () -> {
                  figures.merge("longestWaitNanos", System.nanoTime() - began, Math::max);
                  add("calls", 1);
                  work();
                });
          }
        });
  }

  /** A thread that has waited for a lock may still have a permit, which ends a park at once. */
  private static void work() {
    long endNanos = System.nanoTime() + BUSY_TASK_NANOS;
    while (endNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(endNanos - System.nanoTime());
    }
  }

  /** Starts the threads first, and then lets all begin at once. */
  private void together(int count, Runnable task) throws InterruptedException {
    Phaser start = new Phaser(1);
    List<Thread> threads = new ArrayList<>();
    for (int index = 0; index < count; index++) {
      Thread thread =
          new Thread(
              () -> {
                start.awaitAdvance(0);
                task.run();
              });
      threads.add(thread);
      startOrHalt(thread);
    }
    long began = System.nanoTime();
    start.arrive();
    for (Thread thread : threads) {
      thread.join();
    }
    add("elapsedNanos", System.nanoTime() - began);
  }
}
