package io.election.benchmarks;

import static io.election.benchmarks.Callers.repeat;
import static io.election.benchmarks.Callers.require;
import static io.election.benchmarks.Callers.sum;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.LockNames;
import io.election.engines.Server;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Measures ever new keys and one hot key on a distant PostgreSQL, beside Spring Integration,
 * ShedLock and an advisory lock. The contenders take turns.
 */
final class KeysBenchmark {

  private static final Logger LOG = Logger.getLogger("io.election");
  private static final String REFERENCE = "spring-integration";
  private static final String FENCED = "election-fenced";
  private static final int MANY_THREADS = 32;
  private static final int COUNTED_CALLS = 100;
  private static final long SETTLE_NANOS = SECONDS.toNanos(1);

  private final List<String> contenders;
  private final int rounds;
  private final long measureNanos;
  private final AtomicLong keys = new AtomicLong();

  /** The samples of each contender in each row. */
  private final Map<Measure, Map<String, Samples>> rows = new LinkedHashMap<>();

  private enum Kind {
    RATE,
    COUNT,
    LONGEST
  }

  private record Measure(String text, Kind kind) {}

  KeysBenchmark(BenchmarkOptions options) {
    contenders = options.choices("--contenders", KeyReplica.ALL, KeyReplica.ALL);
    rounds = options.number("--rounds", 3);
    // The default is one ttl, so that each measurement of many threads includes a sweep.
    measureNanos = SECONDS.toNanos(options.number("--seconds", 5));
    options.check();
  }

  void run() throws Exception {
    LOG.setLevel(Level.SEVERE);
    try (Server.Database server = new Server.Database();
        DistantDatabase distant = new DistantDatabase(server.primary())) {
      server.primary().ask(KeyReplica.TABLES);
      for (int round = 0; round <= rounds; round++) {
        for (String contender : contenders) {
          // The first round only warms up.
          measure(contender, round == 0 ? measureNanos / 5 : measureNanos, distant);
        }
        if (round == 0) {
          rows.values().forEach(Map::clear);
        }
        Markdown.progress("round", round, rounds);
      }
      SyncedCommits commits = new SyncedCommits(server.primary());
      for (String contender : contenders) {
        countCommits(contender, commits, distant);
      }
    }
    Markdown.table("measure | " + String.join(" | ", contenders));
    rows.forEach(
        (measure, samples) ->
            Markdown.row(
                "%s | %s",
                measure.text(),
                contenders.stream()
                    .map(contender -> cell(measure, samples, contender))
                    .collect(Collectors.joining(" | "))));
  }

  /** The replicas close after each turn, so that no sweep runs in that of another contender. */
  private void measure(String contender, long nanos, DistantDatabase distant) throws Exception {
    try (KeyReplica ada = KeyReplica.open(contender, "ada", distant.url());
        KeyReplica bob = KeyReplica.open(contender, "bob", distant.url())) {
      // The pool opens its connections first.
      require(ada.write().test(newKey()), "a new key was refused");
      repeat(MANY_THREADS, SETTLE_NANOS, onNewKeys(ada.write()));
      for (int threads : List.of(MANY_THREADS, 1)) {
        long length = threads == 1 ? nanos / 5 : nanos;
        for (Map.Entry<String, Predicate<String>> task : tasks(contender, ada).entrySet()) {
          String load = task.getKey() + (threads == 1 ? ", one thread" : ", 32 threads");
          long roundTrips = distant.roundTrips();
          long first = keys.get();
          double rate = sum(repeat(threads, length, onNewKeys(task.getValue()))) * 1e9 / length;
          double calls = (double) (keys.get() - first);
          add(load + ": new keys a second", Kind.RATE, contender, rate);
          add(
              load + ": round trips for one",
              Kind.COUNT,
              contender,
              (distant.roundTrips() - roundTrips) / calls);
        }
      }
      // ShedLock cannot wait.
      if (!contender.equals(FENCED) && !contender.equals("shedlock")) {
        require(bob.write().test(newKey()), "a new key was refused");
        AtomicLong longestWaitNanos = new AtomicLong();
        double rate =
            Callers.contend(
                nanos * 2 / 5,
                newKey(),
                thread -> (thread % 2 == 0 ? ada : bob).lock(),
                longestWaitNanos);
        add("one hot key: calls of 10 ms a second", Kind.RATE, contender, rate);
        add(
            "one hot key: the longest wait, ms",
            Kind.LONGEST,
            contender,
            longestWaitNanos.get() / 1e6);
      }
    }
  }

  private static Map<String, Predicate<String>> tasks(String contender, KeyReplica replica) {
    Map<String, Predicate<String>> tasks = new LinkedHashMap<>();
    // A fence needs a transaction.
    if (!contender.equals(FENCED)) {
      tasks.put("an empty task", key -> replica.lock().call(key, () -> {}));
    }
    tasks.put("a transaction", replica.write());
    return tasks;
  }

  private void countCommits(String contender, SyncedCommits commits, DistantDatabase distant)
      throws SQLException {
    try (KeyReplica ada = KeyReplica.open(contender, "ada", distant.url())) {
      require(ada.write().test(newKey()), "a new key was refused");
      for (Map.Entry<String, Predicate<String>> task : tasks(contender, ada).entrySet()) {
        long before = commits.count();
        for (int call = 0; call < COUNTED_CALLS; call++) {
          require(task.getValue().test(newKey()), "a new key was refused");
        }
        add(
            task.getKey() + ", one thread: synced commits for one",
            Kind.COUNT,
            contender,
            (commits.count() - before) / (double) COUNTED_CALLS);
      }
    }
  }

  private String newKey() {
    return LockNames.of("account", keys.incrementAndGet());
  }

  private IntPredicate onNewKeys(Predicate<String> call) {
    return thread -> {
      require(call.test(newKey()), "a new key was refused");
      return true;
    };
  }

  private void add(String text, Kind kind, String contender, double value) {
    rows.computeIfAbsent(new Measure(text, kind), first -> new LinkedHashMap<>())
        .computeIfAbsent(contender, first -> new Samples())
        .add(value);
  }

  private static String cell(Measure measure, Map<String, Samples> row, String contender) {
    Samples samples = row.get(contender);
    if (samples == null) {
      return "";
    }
    Samples reference = row.get(REFERENCE);
    return switch (measure.kind()) {
      case RATE ->
          Markdown.format("%,.0f", samples.median())
              + (reference == null
                  ? ""
                  : Markdown.format(" (%.1f)", samples.median() / reference.median()));
      case COUNT -> Markdown.format("%.1f", samples.median());
      case LONGEST -> Markdown.format("%,.0f", samples.quantile(1));
    };
  }
}
