package io.election.engines;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.OperatingSystemMXBean;
import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.client.ElectionClient;
import io.election.engine.loop.Container;
import io.election.fixtures.servers.EtcdServers;
import io.election.jdbc.JdbcElections;
import io.election.tasks.internal.calls.TransactionEnd;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A replica that takes many keys at once. It answers each line of its input with one line. */
final class LoadReplica implements Container {

  private static final Duration WAIT = Duration.ofMinutes(2);
  private static final int KEYS_IN_SAMPLE = 1_000;

  private final AtomicInteger lastKey = new AtomicInteger();
  private volatile @Nullable TransactionEnd transaction;

  /** Takes the arguments of {@link KeyReplica}. */
  public static void main(String[] arguments) throws Exception {
    LoadReplica replica = new LoadReplica();
    Duration ttl = Duration.parse(arguments[1]);
    List<Integer> ports = Stream.of(arguments).skip(3).map(Integer::valueOf).toList();
    Elections elections =
        ports.isEmpty()
            ? JdbcElections.on(CandidateProcess.pool(arguments[0]))
                .ttl(ttl)
                .container(replica)
                .open()
            : ElectionClient.connect(EtcdServers.addresses(ports))
                .ttl(ttl)
                .container(replica)
                .open();
    Election billing = elections.election("billing");
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.split(" ", -1);
      System.out.println(
          switch (words[0]) {
            case "lead" -> String.valueOf(billing.awaitLeadership(WAIT).orElseThrow().term());
            case "burst" -> replica.burst(elections, Integer.parseInt(words[1]), ports.isEmpty());
            case "transaction" -> replica.transact(elections, Integer.parseInt(words[1]));
            default -> throw new IllegalArgumentException(line);
          });
    }
    System.exit(0);
  }

  @Override
  public Optional<CompletionStage<Void>> transactionEnd() {
    return Optional.ofNullable(transaction);
  }

  private String newKey() {
    return LockNames.of("account", lastKey.incrementAndGet());
  }

  /**
   * Lets each caller take five new keys with the default wait, beside a job that is due each
   * second. Returns the refused calls, the runs, the seconds, and the milliseconds by which the
   * worst run was late.
   */
  private String burst(Elections elections, int callers, boolean hasJobStore)
      throws InterruptedException {
    AtomicInteger refused = new AtomicInteger();
    CountDownLatch ready = new CountDownLatch(callers);
    CompletableFuture<Boolean> start = new CompletableFuture<>();
    List<Thread> threads = new ArrayList<>();
    while (threads.size() < callers) {
      Thread caller =
          new Thread(
              () -> {
                ready.countDown();
                start.join();
                for (int call = 0; call < 5; call++) {
                  refused.addAndGet(isServed(elections, newKey()) ? 0 : 1);
                }
              });
      caller.start();
      threads.add(caller);
    }
    ready.await();

    AtomicInteger runs = new AtomicInteger();
    AtomicLong mostLateNanos = new AtomicLong();
    Election billing = elections.election("billing");
    long begin = System.nanoTime();
    Runnable run =
        () -> {
          long due = begin + TimeUnit.SECONDS.toNanos(runs.getAndIncrement());
          mostLateNanos.accumulateAndGet(System.nanoTime() - due, Math::max);
        };
    Runnable job =
        () -> {
          if (hasJobStore) {
            elections.runOnce("report", Instant.now(), run);
          } else if (billing.isLeader()) {
            run.run();
          }
        };
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    Future<?> firings = timer.scheduleAtFixedRate(job, 0, 1, TimeUnit.SECONDS);
    start.complete(true);
    for (Thread caller : threads) {
      caller.join();
    }
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin);
    firings.cancel(false);
    timer.shutdown();
    timer.awaitTermination(WAIT.toSeconds(), TimeUnit.SECONDS);
    return refused + " " + runs + " " + seconds + " " + mostLateNanos.get() / 1_000_000;
  }

  private static boolean isServed(Elections elections, String name) {
    try {
      return elections.runExclusively(name, () -> {});
    } catch (NotLeaderException refusal) {
      System.getLogger("replica").log(System.Logger.Level.WARNING, refusal.getMessage());
      return false;
    }
  }

  /**
   * Takes keys in one transaction. Returns this process's microseconds for one of the last keys,
   * and for a key of a transaction that has only 200.
   */
  private String transact(Elections elections, int keys) {
    long last = microsOfLastKeys(elections, keys, KEYS_IN_SAMPLE);
    long first = 0;
    for (int round = 0; round < 5; round++) {
      first += microsOfLastKeys(elections, KEYS_IN_SAMPLE / 5, KEYS_IN_SAMPLE / 5);
    }
    return last / KEYS_IN_SAMPLE + " " + first / KEYS_IN_SAMPLE;
  }

  private long microsOfLastKeys(Elections elections, int keys, int measured) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    CompletableFuture<Void> commit = new CompletableFuture<>();
    transaction = TransactionEnd.after(commit);
    long begin = 0;
    for (int left = keys; left > 0; left--) {
      if (left == measured) {
        begin = system.getProcessCpuTime();
      }
      if (!elections.runExclusively(newKey(), WAIT, () -> {})) {
        throw new IllegalStateException("a new key is busy");
      }
    }
    long micros = (system.getProcessCpuTime() - begin) / 1_000;
    transaction = null;
    commit.complete(null);
    return micros;
  }
}
