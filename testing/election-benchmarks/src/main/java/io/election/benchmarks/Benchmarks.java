package io.election.benchmarks;

import java.util.stream.Stream;

/** Runs one benchmark, which prints its tables as Markdown. The script {@code run} starts it. */
public final class Benchmarks {

  private static final String USAGE =
      """
      usage: testing/election-benchmarks/run BENCHMARK [--OPTION VALUE]...
        beside-etcd  fail-over, hand-over, start and idle cost of several contenders, in turns
        distance     fail-over after a freeze on a slow network, beside etcd; needs root
        steadiness   unwanted elections of several contenders, at the same time
        small-share  start, fail-over and steadiness of three nodes that share a busy core
        load         requests, half-open connections and watchers on the leader
        names        many named elections, beside etcd's leases; with --limit-from SESSIONS,
                     the most sessions that outlast a crash
        recovery     how long a crowd of real clients needs to lead again after a fault
        followers    the cost of standbys with listeners, in a small and a large table
        engines      fail-over of clients on each engine
        guest        many names on a distant server, and a locked row
        database     statements and row versions on PostgreSQL, and outages of all replicas
        jobs         a cron job under faults, beside ShedLock, db-scheduler and Quartz
        job-costs    statements for idle jobs, and writes for a run
        many-jobs    empty jobs that are due together, beside db-scheduler and Quartz
        busy-jobs    jobs of 50 ms on a distant database, beside db-scheduler
        calls        direct calls on free and busy names, beside ShedLock; with --beside
                     CHECKOUT, a free lock with meters beside that version
        locks        the cost of a lock on each engine, beside Curator and an advisory lock
        keys         new keys and a hot key, beside JdbcLockRegistry, ShedLock and an advisory lock
        several-keys one call with 2, 100 and 1,000 keys, beside SELECT FOR UPDATE
        lock-load    a burst of callers, a transaction with many keys, a busy lock, a crowd on one
                     key, many sets at once, and transfers beside row locks, in plain Java,
                     Spring Boot and Quarkus; with --beside CHECKOUT, beside that version
      BENCHMARK --help lists its options with their defaults.
      """;

  private Benchmarks() {}

  public static void main(String... arguments) {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () ->
                    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
    try {
      BenchmarkOptions options = new BenchmarkOptions(Stream.of(arguments).skip(1).toList());
      switch (arguments.length == 0 ? "" : arguments[0]) {
        case "beside-etcd" -> new BesideEtcdBenchmark(options).run();
        case "distance" -> new DistanceBenchmark(options).run();
        case "steadiness" -> new SteadinessBenchmark(options).run();
        case "small-share" -> new SmallShareBenchmark(options).run();
        case "load" -> new LoadBenchmark(options).run();
        case "names" -> {
          if (options.has("--limit-from")) {
            new SessionLimitBenchmark(options).run();
          } else {
            new NamedElectionsBenchmark(options).run();
          }
        }
        case "recovery" -> new RecoveryBenchmark(options).run();
        case "followers" -> new FollowersBenchmark(options).run();
        case "engines" -> new EnginesBenchmark(options).run();
        case "guest" -> new GuestBenchmark(options).run();
        case "database" -> new DatabaseBenchmark(options).run();
        case "jobs" -> new JobsBenchmark(options).run();
        case "job-costs" -> new JobCostsBenchmark(options).run();
        case "many-jobs" -> new ManyJobsBenchmark(options).run();
        case "busy-jobs" -> new BusyJobsBenchmark(options).run();
        case "calls" -> {
          if (options.has("--beside")) {
            new MetersBenchmark(options).run();
          } else {
            new CallsBenchmark(options).run();
          }
        }
        case "locks" -> new LocksBenchmark(options).run();
        case "keys" -> new KeysBenchmark(options).run();
        case "several-keys" -> new SeveralKeysBenchmark(options).run();
        case "lock-load" -> new LockLoadBenchmark(options).run();
        default -> throw new BenchmarkOptions.Unusable(USAGE.strip());
      }
    } catch (BenchmarkOptions.Unusable unusable) {
      System.err.println(unusable.getMessage());
      System.exit(2);
    } catch (Exception | AssertionError failure) {
      giveUp(failure);
    }
    // The threads of clients would go on for ever.
    System.exit(0);
  }

  /** Ends the program from any thread. */
  static void giveUp(Throwable failure) {
    System.err.print("the benchmark failed: ");
    failure.printStackTrace(System.err);
    System.exit(1);
  }
}
