package io.election.benchmarks;

import io.election.engines.Server;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;

/**
 * Measures how long a crowd of real clients needs until all lead again after a fault of their
 * server. It fails if they do not recover on this version.
 */
final class RecoveryBenchmark {

  private static final String BASELINE = "baseline";
  private static final String TOO_MANY = "not all clients led even before the fault";
  private static final Duration OUTAGE = Duration.ofSeconds(10);

  private final String engine;
  private final List<Integer> sizes;
  private final List<String> keys;
  private final List<String> transports;
  private final List<String> faults;
  private final List<String> contenders;
  private final String baselineJar;
  private final String clientClasses;
  private final boolean hasNames;
  private final boolean startsTogether;
  private final int compilers;
  private final int share;
  private final Duration age;
  private final int timeoutMillis;
  private final int runs;
  private final int trials;
  private final Duration limit;
  private int failures;

  private record Trial(int clients, String key, String transport, String fault, String contender) {

    String cells() {
      return String.join(" | ", String.valueOf(clients), key, transport, fault, contender);
    }
  }

  RecoveryBenchmark(BenchmarkOptions options) {
    engine = options.choices("--engine", "raft", "raft,jdbc,etcd").get(0);
    sizes = options.numbers("--clients", "300");
    keys = options.choices("--tls", "rsa2048", "none,p256,rsa2048");
    transports = options.choices("--transports", "rest", "rest,stream");
    faults = options.choices("--faults", "kill", "kill,rejoin,restart,renewal");
    contenders = options.choices("--contenders", "election", "election,native-tls,baseline");
    baselineJar = options.text("--baseline-jar", "");
    clientClasses = options.text("--client-class-path", "");
    hasNames = options.choices("--hosts", "loopback", "loopback,names").get(0).equals("names");
    startsTogether =
        options.choices("--start", "singly", "singly,together").get(0).equals("together");
    compilers = Integer.parseInt(options.choices("--compilers", "1", "1,2").get(0));
    share = options.number("--share", 100);
    age = Duration.ofSeconds(options.count("--age", 0));
    timeoutMillis = options.count("--timeout-ms", 0);
    runs = options.count("--runs", 0);
    trials = options.number("--trials", 1);
    limit = Duration.ofSeconds(options.number("--seconds", 120));
    options.check();
    if (contenders.contains(BASELINE) && baselineJar.isEmpty()) {
      throw new BenchmarkOptions.Unusable("the contender baseline needs --baseline-jar");
    } else if (faults.contains("renewal") && keys.contains("none")) {
      throw new BenchmarkOptions.Unusable("the fault renewal needs TLS");
    } else if (hasNames && keys.contains("none")) {
      throw new BenchmarkOptions.Unusable("--hosts names needs TLS");
    } else if (share < 10) {
      throw new BenchmarkOptions.Unusable("--share needs at least 10 percent of a core");
    }
    Programs.require("taskset");
    Programs.require("curl");
  }

  void run() throws Exception {
    Markdown.line("%s.", Readings.machine());
    if (engine.equals("raft")) {
      Markdown.table(
          "clients | TLS | transport | fault | nodes | all lead at first after | most names lost"
              + " | all lead again after | new leader after | further leaders | probes: longest wait; failed");
    } else {
      Markdown.table("clients | engine | most names lost | all lead again after the outage");
    }
    for (int trial = 0; trial < trials; trial++) {
      for (int clients : sizes) {
        if (engine.equals("raft")) {
          faultsOfCluster(clients);
        } else {
          outageOfServer(clients);
        }
      }
    }
    if (failures > 0) {
      throw new AssertionError("the clients did not recover in " + failures + " trials");
    }
  }

  private void faultsOfCluster(int clients) throws Exception {
    for (String key : keys) {
      for (String transport : transports) {
        for (String fault : faults) {
          for (String contender : contenders) {
            measure(new Trial(clients, key, transport, fault, contender));
          }
        }
      }
    }
  }

  private void measure(Trial trial) throws Exception {
    boolean isBaseline = trial.contender().equals(BASELINE);
    Instant aged = Instant.now().plus(age);
    try (CrowdedCluster cluster =
            new CrowdedCluster(
                isBaseline ? Path.of(baselineJar) : Programs.JAR,
                compilers,
                share,
                trial.key().equals("none") ? null : NodeCertificates.create(trial.key()),
                hasNames,
                settings(trial));
        Crowd crowd =
            new Crowd(
                isBaseline ? baselineJar : clientClasses,
                engine,
                trial.clients(),
                cluster.urls(),
                cluster.authority(),
                flagsOfCrowd(cluster.resolverFlags()))) {
      for (int run = 0; run < runs; run++) {
        cluster.addRun();
      }
      Thread.sleep(Math.max(0, Duration.between(Instant.now(), aged).toMillis()));
      OptionalDouble start = crowd.awaitCalm();
      if (start.isEmpty()) {
        failures += isBaseline ? 0 : 1;
        Markdown.row("%s | %s | | | | |", trial.cells(), TOO_MANY);
        return;
      }
      Instant began = Instant.now();
      crowd.faultBegins();
      List<Integer> running = cluster.suffer(trial.fault());
      try (HealthProbes probes = new HealthProbes(cluster, running)) {
        OptionalDouble seconds = crowd.awaitRecovery(limit);
        if (seconds.isPresent()) {
          Awaiting.await("all nodes take part", limit, () -> cluster.haveJoined(running));
          Awaiting.await("the program of each run has started", limit, cluster::allProgramsRun);
        } else if (!isBaseline) {
          failures++;
        }
        Markdown.row(
            "%s | %s | %d | %s | %s | %s",
            trial.cells(),
            cell(start),
            crowd.mostLost(),
            cell(seconds),
            cells(began, cluster.leaderships().tailMap(began)),
            probes.finish());
      }
    }
  }

  private List<String> flagsOfCrowd(List<String> ofResolver) {
    List<String> flags = new ArrayList<>(ofResolver);
    flags.add("-D" + CrowdProcess.TOGETHER + "=" + startsTogether);
    return flags;
  }

  private List<String> settings(Trial trial) {
    List<String> settings = new ArrayList<>();
    settings.add("election.transport=" + trial.transport());
    settings.add("election.security.native-tls=" + trial.contender().equals("native-tls"));
    if (timeoutMillis > 0) {
      settings.add("election.timeout.min=" + timeoutMillis + "ms");
      settings.add("election.timeout.max=" + 2 * timeoutMillis + "ms");
    }
    return settings;
  }

  private void outageOfServer(int clients) throws Exception {
    try (Server server = Server.of(engine)) {
      if (server instanceof Server.Database database) {
        database.primary().ask("ALTER SYSTEM SET max_connections = " + (3 * clients + 20));
        database.primary().restart();
      }
      String urls = EtcdServers.addresses(server.ports());
      try (Crowd crowd =
          new Crowd(clientClasses, engine, clients, urls, "", flagsOfCrowd(List.of()))) {
        if (crowd.awaitCalm().isEmpty()) {
          throw new AssertionError(TOO_MANY);
        }
        server.kill();
        Thread.sleep(OUTAGE.toMillis());
        crowd.faultBegins();
        server.start();
        OptionalDouble seconds = crowd.awaitRecovery(limit);
        failures += seconds.isEmpty() ? 1 : 0;
        Markdown.row("%d | %s | %d | %s", clients, engine, crowd.mostLost(), cell(seconds));
      }
    }
  }

  private String cell(OptionalDouble seconds) {
    return seconds.isPresent()
        ? Markdown.format("%.1f s", seconds.getAsDouble())
        : "not in " + limit.toSeconds() + " s";
  }

  private static String cells(Instant fault, SortedMap<Instant, Integer> leaders) {
    if (leaders.isEmpty()) {
      return "none | 0";
    }
    double seconds = Duration.between(fault, leaders.firstKey()).toMillis() / 1_000.0;
    return Markdown.format("%.1f s | %d", seconds, leaders.size() - 1);
  }
}
