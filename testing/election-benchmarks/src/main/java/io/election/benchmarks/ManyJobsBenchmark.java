package io.election.benchmarks;

import io.election.engines.JobApplications;
import io.election.fixtures.servers.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Measures empty jobs that are due together, on each scheduler in turn. */
final class ManyJobsBenchmark {

  private static final String ELECTION = "election";
  private static final String ALL = "election,db-scheduler,quartz";
  private static final int MINUTE = 60;

  private final List<String> contenders;
  private final int jobs;
  private final int moreJobs;
  private final int periodSeconds;

  private record Cost(double seconds, double heap) {}

  ManyJobsBenchmark(BenchmarkOptions options) {
    contenders = options.choices("--contenders", ALL, ALL);
    jobs = options.number("--jobs", 1_000);
    moreJobs = options.count("--more-jobs", 10_000);
    periodSeconds = options.number("--period", 15);
    options.check();
    if (MINUTE % periodSeconds != 0) {
      throw new BenchmarkOptions.Unusable("--period needs seconds that divide a minute");
    }
  }

  void run() throws Exception {
    Path directory = Files.createTempDirectory("election-jobs-");
    try {
      JobApplications applications = new JobApplications(directory, contenders);
      Markdown.table("scheduler | " + jobs + " jobs have run after | statements for one run");
      Cost few = null;
      for (String name : contenders) {
        Cost cost = compare(name, applications.jar(name));
        few = name.equals(ELECTION) ? cost : few;
      }
      if (few != null && moreJobs > 0) {
        scale(applications.jar(ELECTION), few);
      }
    } finally {
      LocalHost.delete(directory);
    }
  }

  private Cost compare(String name, Path jar) throws Exception {
    try (TenantRounds rounds = new TenantRounds(name, jar, jobs, periodSeconds)) {
      rounds.start();
      Cost cost = new Cost(rounds.timeRound(), rounds.heap());
      Markdown.row("%s | %.1f s | %.1f", name, cost.seconds(), rounds.countRound());
      return cost;
    }
  }

  private void scale(Path jar, Cost few) throws Exception {
    double empty;
    try (TenantRounds rounds = new TenantRounds(ELECTION, jar, 0, MINUTE)) {
      rounds.start();
      empty = rounds.heap();
    }
    try (TenantRounds rounds = new TenantRounds(ELECTION, jar, moreJobs, MINUTE)) {
      rounds.start();
      Cost many = new Cost(rounds.timeRound(), rounds.heap());
      Markdown.table("Election | " + jobs + " jobs | " + moreJobs + " jobs | multiple");
      row("all have run after, s", few.seconds(), many.seconds());
      row("heap above that without jobs, MiB", few.heap() - empty, many.heap() - empty);
    }
  }

  private static void row(String measure, double few, double many) {
    Markdown.row("%s | %.1f | %.1f | %.1f", measure, few, many, many / few);
  }
}
