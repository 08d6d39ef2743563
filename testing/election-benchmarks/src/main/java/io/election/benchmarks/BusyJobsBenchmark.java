package io.election.benchmarks;

import io.election.engines.JobApplications;
import io.election.fixtures.servers.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures jobs that do some work and are due together, on one replica of each scheduler in turn.
 * The database is a {@link DistantDatabase}, and Election's jobs have full histories.
 */
final class BusyJobsBenchmark {

  private static final String ALL = "election,db-scheduler";
  private static final int THREADS = 8;
  private static final int PERIOD_SECONDS = 15;

  /** Repeats the first event of each history for 20 replicas, since equal events count once. */
  private static final String FILL_HISTORIES =
      """
      UPDATE election_job_history SET version = version + 1, events = (
        SELECT string_agg(replace(split_part(events, E'\\n', 1), '"replica":"', '"replica":"' || n), E'\\n')
        FROM generate_series(1, 20) n)
      """;

  private final List<String> contenders;
  private final int jobs;
  private final int taskMillis;
  private final int trials;

  BusyJobsBenchmark(BenchmarkOptions options) {
    contenders = options.choices("--contenders", ALL, ALL);
    jobs = options.number("--jobs", 1_000);
    taskMillis = options.number("--task-ms", 50);
    trials = options.number("--trials", 3);
    options.check();
  }

  void run() throws Exception {
    Path directory = Files.createTempDirectory("election-jobs-");
    try {
      JobApplications applications = new JobApplications(directory, contenders);
      Markdown.line(
          "%s; the threads allow %d runs a second",
          Readings.machine(), THREADS * 1_000 / taskMillis);
      Markdown.table("scheduler | runs a second (least to most) | round trips for one run");
      for (String name : contenders) {
        measure(name, applications.jar(name));
      }
    } finally {
      LocalHost.delete(directory);
    }
  }

  private void measure(String name, Path jar) throws Exception {
    try (TenantRounds rounds = new TenantRounds(name, jar, jobs, PERIOD_SECONDS);
        DistantDatabase database = new DistantDatabase(rounds.database())) {
      rounds.start(1, "spring.datasource.url=" + database.url(), "tenants.millis=" + taskMillis);
      // The first round warms up, and creates the histories.
      rounds.timeRound();
      if (name.equals("election")) {
        fillHistories(rounds);
      }
      rounds.timeRound();
      long before = database.roundTrips();
      Samples rates = new Samples();
      for (int trial = 0; trial < trials; trial++) {
        double seconds = rounds.timeRound();
        if (seconds > PERIOD_SECONDS - 3) {
          throw new BenchmarkOptions.Unusable("a round of " + name + " is too long; lower --jobs");
        }
        rates.add(jobs / seconds);
      }
      Markdown.row(
          "%s | %.0f (%.0f to %.0f) | %.1f",
          name,
          rates.median(),
          rates.quantile(0),
          rates.quantile(1),
          (database.roundTrips() - before) / (double) (trials * jobs));
    }
  }

  private void fillHistories(TenantRounds rounds) {
    String stored = "SELECT count(*) FROM election_job_history";
    LocalHost.await(() -> Integer.parseInt(rounds.database().ask(stored)) >= jobs);
    rounds.database().ask(FILL_HISTORIES);
  }
}
