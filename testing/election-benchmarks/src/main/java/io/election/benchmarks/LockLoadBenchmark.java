package io.election.benchmarks;

import static io.election.benchmarks.LockLoad.KEYS_PER_MARK;

import io.election.benchmarks.LockLoadReplica.Figures;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.ProcessorShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Measures what locks cost under load, in replicas that are processes. Each load gets a new server
 * and new replicas, and the versions take turns.
 */
final class LockLoadBenchmark {

  private static final String LOADS = "burst,transaction,busy,hot-key,sets,transfers";
  private static final String COSTS = " | JVM for a call, ms | server for a call, ms | heap, MiB";
  private static final String ELECTION = " | election | longest time between runs of the job, ms";
  private static final String CROWD = "calls that ran | failed | calls a second" + ELECTION;
  private static final Path LOGS = Path.of("target", "lock-load");
  private static final int CALLS_OF_EACH = 3;

  private final List<String> loads;
  private final List<String> callers;
  private final List<String> servers;
  private final int threads;
  private final int share;
  private final List<Integer> keys;
  private final List<Integer> crowds;
  private final List<Sets> sets;
  private final int limitSeconds;
  private final List<Integer> replicaCounts;
  private final int seconds;
  private final int warmUpCalls;
  private final int rounds;
  private final String beside;

  /** So many callers, each with a set of so many keys. */
  private record Sets(int callers, int keys) {
    static Sets parse(String text) {
      if (!text.matches("[1-9]\\d{0,5}x([1-9]\\d{0,2}|1000)")) {
        throw new BenchmarkOptions.Unusable(
            "--sets needs callers and up to 1000 keys, as in 30x1000, not '" + text + "'");
      }
      String[] numbers = text.split("x", -1);
      return new Sets(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    }
  }

  private interface Measurement {
    void run(Trial trial) throws Exception;
  }

  LockLoadBenchmark(BenchmarkOptions options) {
    loads = options.choices("--loads", LOADS, LOADS);
    callers = options.choices("--callers", LockLoadVersion.CALLERS, LockLoadVersion.CALLERS);
    servers = options.choices("--servers", LockLoadServer.USUAL, LockLoadServer.ALL);
    threads = options.number("--threads", 2_000);
    share = options.count("--share", 0);
    keys = options.numbers("--keys", "100,1000,10000");
    crowds = options.numbers("--crowds", "500,10000").stream().sorted().toList();
    sets =
        Stream.of(options.text("--sets", "30x1000,20000x2").split(",", -1))
            .map(Sets::parse)
            .toList();
    limitSeconds = options.number("--limit", 60);
    replicaCounts = options.numbers("--replicas", "2,4");
    seconds = options.number("--seconds", 6);
    warmUpCalls = options.number("--warm-up-calls", 2_000);
    rounds = options.number("--rounds", 1);
    beside = options.text("--beside", "");
    options.check();
    if (keys.stream().anyMatch(count -> count % KEYS_PER_MARK != 0)) {
      throw new BenchmarkOptions.Unusable("--keys needs multiples of " + KEYS_PER_MARK);
    }
    if (replicaCounts.stream().anyMatch(count -> Callers.THREADS % count != 0)) {
      throw new BenchmarkOptions.Unusable("--replicas needs divisors of " + Callers.THREADS);
    }
  }

  void run() throws Exception {
    LocalHost.delete(Files.createDirectories(LOGS));
    Path directory = Files.createTempDirectory("election-lock-load-");
    try {
      List<LockLoadVersion> versions = new ArrayList<>();
      versions.add(new LockLoadVersion(Programs.ROOT, directory.resolve("this")));
      if (!beside.isEmpty()) {
        versions.add(new LockLoadVersion(Path.of(beside), directory.resolve("other")));
      }
      for (String load : loads) {
        Markdown.table("server | caller | version | " + columns(load) + COSTS);
        for (String server : servers) {
          for (String caller : callers) {
            for (int turn = 0; turn < rounds * versions.size(); turn++) {
              measure(load, server, caller, versions.get(turn % versions.size()));
            }
          }
        }
      }
    } finally {
      LocalHost.delete(directory);
    }
  }

  private static String columns(String load) {
    return switch (load) {
      case "burst" -> "calls a second | refused" + ELECTION;
      case "hot-key" -> "callers | " + CROWD + " | JVM as a multiple of the first row";
      case "sets" -> "callers | keys of each | " + CROWD;
      case "transfers" ->
          "replicas | locked by | calls a second | as a share of row locks | refused | longest call, ms";
      case "transaction" ->
          "keys | JVM for one of the last keys, ms | as a multiple of the first row";
      default -> "replicas | calls a second | longest wait, ms | smallest share of a replica";
    };
  }

  private void measure(String load, String server, String caller, LockLoadVersion version)
      throws Exception {
    Callable<Trial> trials = () -> new Trial(server, caller, version);
    switch (load) {
      case "burst" -> onLeader(trials, this::burst);
      case "hot-key" -> onLeader(trials, this::callHotKey);
      case "sets" -> {
        for (Sets size : sets) {
          onLeader(trials, trial -> callSets(trial, size));
        }
      }
      case "transaction" -> onReplicas(trials, List.of(1), this::transact);
      case "transfers" -> onReplicas(trials, replicaCounts, this::transfer);
      default -> onReplicas(trials, replicaCounts, this::contend);
    }
  }

  private static void onReplicas(
      Callable<Trial> trials, List<Integer> counts, Measurement measurement) throws Exception {
    try (Trial trial = trials.call()) {
      for (int count : counts.stream().sorted().toList()) {
        trial.start(count, command -> command);
        measurement.run(trial);
      }
    }
  }

  /** Measures one replica that leads an election, runs a job, and has its share of a core. */
  private void onLeader(Callable<Trial> trials, Measurement measurement) throws Exception {
    try (ProcessorShare group = share > 0 ? Programs.processorShare() : null;
        Trial trial = trials.call()) {
      trial.start(1, command -> group == null ? command : group.around(command));
      if (group != null) {
        group.limit(share);
      }
      trial.askAll("lead");
      measurement.run(trial);
    }
  }

  private void burst(Trial trial) throws Exception {
    Figures burst = trial.measure("burst " + threads + " " + CALLS_OF_EACH).get(0);
    trial.report(
        Markdown.format(
            "%,.0f | %,d of %,d | %s",
            (burst.count("calls") - burst.count("refused")) * 1000 / burst.millis("elapsed"),
            burst.count("refused"),
            burst.count("calls"),
            electionCells(burst)),
        trial.askAll("weigh"));
  }

  private static String electionCells(Figures figures) {
    return Markdown.format(
        "%s | %,.0f",
        figures.count("keptElection") == 1 ? "kept" : "lost", figures.millis("longestGap"));
  }

  private void callHotKey(Trial trial) throws Exception {
    warmUp(trial, "hot-key " + Callers.THREADS + " " + Math.ceilDiv(warmUpCalls, Callers.THREADS));
    List<Double> costs = new ArrayList<>();
    for (int size : crowds) {
      // Each size makes about as many calls as the largest.
      int repeats = crowds.getLast() / size;
      List<Figures> answers = trial.measure("hot-key " + size + " " + repeats + " " + limitSeconds);
      Figures crowd = answers.getFirst();
      costs.add(crowd.millis("processor") / crowd.count("calls"));
      trial.report(
          Markdown.format(
              "%,d | %s | %.1f", size, crowdCells(crowd), costs.getLast() / costs.getFirst()),
          answers);
      if (crowd.count("outOfTime") > 0) {
        return;
      }
    }
  }

  private void callSets(Trial trial, Sets size) throws Exception {
    warmUp(trial, "sets " + Callers.THREADS + " " + Callers.THREADS);
    List<Figures> answers =
        trial.measure("sets " + size.callers() + " " + size.keys() + " " + limitSeconds);
    trial.report(
        Markdown.format(
            "%,d | %,d | %s", size.callers(), size.keys(), crowdCells(answers.getFirst())),
        answers);
  }

  private void warmUp(Trial trial, String crowd) throws InterruptedException {
    Callers.require(
        trial.askAll(crowd + " " + limitSeconds).getFirst().count("outOfTime") == 0,
        "the warm-up is out of time; raise --limit");
  }

  private static String crowdCells(Figures crowd) {
    return Markdown.format(
        "%,d%s | %,d | %,.1f | %s",
        crowd.count("calls"),
        crowd.count("outOfTime") > 0 ? ", then out of time" : "",
        crowd.count("failed"),
        crowd.count("calls") * 1000 / crowd.millis("elapsed"),
        electionCells(crowd));
  }

  private void transfer(Trial trial) throws Exception {
    int count = trial.replicas.size();
    String url = trial.server.databaseUrl();
    List<Double> rates = new ArrayList<>();
    for (String lock : List.of("rows", "keys")) {
      String command = "transfer-with-" + lock + " " + Callers.THREADS / count + " ";
      Balances.reset(url);
      long warmUps = calls(trial.askAll(command + Math.ceilDiv(seconds, 3)));
      List<Figures> answers = trial.measure(command + seconds);
      Balances.audit(url, warmUps + calls(answers));
      rates.add(rate(answers));
      trial.report(
          Markdown.format(
              "%d | %s | %,.0f | %.2f | %,.0f | %,.0f",
              count,
              lock,
              rates.getLast(),
              rates.getLast() / rates.getFirst(),
              all(answers, each -> (double) each.count("refused")).sum(),
              all(answers, each -> each.millis("longestCall")).max().orElseThrow()),
          trial.askAll("weigh"));
    }
  }

  private void transact(Trial trial) throws Exception {
    // The warm-up has held no key beside another one of its thread.
    trial.askAll("transact " + KEYS_PER_MARK + " " + limitSeconds);
    List<Double> costs = new ArrayList<>();
    for (int count : keys) {
      List<Figures> answers = trial.measure("transact " + count + " " + limitSeconds);
      Figures figures = answers.get(0);
      double cost = figures.millis("lastKeys") / figures.count("lastKeys");
      costs.add(cost);
      long held = figures.count("held");
      trial.report(
          Markdown.format(
              "%,d%s | %.2f | %.1f",
              held, held < count ? ", then out of time" : "", cost, cost / costs.get(0)),
          answers);
    }
  }

  private void contend(Trial trial) throws Exception {
    int count = trial.replicas.size();
    String command = "contend " + Callers.THREADS / count + " ";
    trial.askAll(command + 1);
    List<Figures> answers = trial.measure(command + seconds);
    double calls = (double) calls(answers);
    trial.report(
        Markdown.format(
            "%d | %.0f | %,.0f | %.2f",
            count,
            rate(answers),
            all(answers, each -> each.millis("longestWait")).max().orElseThrow(),
            all(answers, each -> each.count("calls") / calls).min().orElseThrow()),
        trial.askAll("weigh"));
  }

  private static long calls(List<Figures> answers) {
    return answers.stream().mapToLong(each -> each.count("calls")).sum();
  }

  private static double rate(List<Figures> answers) {
    return calls(answers) * 1000 / all(answers, each -> each.millis("elapsed")).max().orElseThrow();
  }

  private static DoubleStream all(List<Figures> answers, ToDoubleFunction<Figures> figure) {
    return answers.stream().mapToDouble(figure);
  }

  /** One server and its replicas. */
  private final class Trial implements AutoCloseable {
    private final String title;
    private final String caller;
    private final LockLoadVersion version;
    private final LockLoadServer server;
    private final List<LockLoadReplica> replicas = new ArrayList<>();
    private String costs = "";

    Trial(String kind, String caller, LockLoadVersion version) throws IOException {
      this.title = String.join(" | ", kind, caller, version.title());
      this.caller = caller;
      this.version = version;
      this.server = LockLoadServer.start(kind);
    }

    /** Starts and warms up replicas until there are so many. */
    void start(int count, UnaryOperator<List<String>> wrapper) throws Exception {
      while (replicas.size() < count) {
        String log = title.replace(" | ", "-") + "-" + replicas.size() + ".txt";
        LockLoadReplica replica =
            new LockLoadReplica(
                wrapper.apply(version.command(caller, server)),
                Files.createDirectories(LOGS).resolve(log));
        replicas.add(replica);
        replica.ask("connect");
        replica.ask("warm-up " + Callers.THREADS + " " + warmUpCalls / Callers.THREADS);
      }
    }

    List<Figures> askAll(String command) throws InterruptedException {
      replicas.forEach(replica -> replica.send(command));
      List<Figures> answers = new ArrayList<>();
      for (LockLoadReplica replica : replicas) {
        answers.add(replica.awaitAnswer());
      }
      return answers;
    }

    /** The same, and keeps the processor time of both sides for the next row. */
    List<Figures> measure(String command) throws IOException, InterruptedException {
      double before = server.processorMillis();
      List<Figures> answers = askAll(command);
      long calls = calls(answers);
      costs =
          Markdown.format(
              "%.2f | %.2f",
              all(answers, each -> each.millis("processor")).sum() / calls,
              (server.processorMillis() - before) / calls);
      return answers;
    }

    void report(String cells, List<Figures> weighed) {
      double heap = all(weighed, Figures::heapMebibytes).max().orElseThrow();
      Markdown.row("%s | %s | %s | %.1f", title, cells, costs, heap);
    }

    @Override
    public void close() {
      replicas.forEach(LockLoadReplica::close);
      server.close();
    }
  }
}
