package io.election.benchmarks;

import io.election.engines.JobApplications;
import io.election.fixtures.servers.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Measures empty jobs that are due together, on each scheduler in turn. */
final class ManyJobsBenchmark {

  private static final String ELECTION = "election";
  private static final String ALL = "election,db-scheduler,quartz";
  private static final String METERED = "metered";
  private static final int MINUTE = 60;

  /** It leaves time for the round, and for an idle stretch after it. */
  private static final int LONG_PERIOD = 2 * MINUTE;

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
      boolean weighs = contenders.contains(ELECTION) && moreJobs > 0;
      List<String> modules = new ArrayList<>(contenders);
      modules.addAll(weighs ? List.of(METERED) : List.of());
      JobApplications applications = new JobApplications(directory, modules);
      Map<String, Cost> few = new HashMap<>();
      Markdown.table("scheduler | " + jobs + " jobs have run after | statements for one run");
      for (String name : contenders) {
        few.put(name, compare(name, applications.jar(name)));
      }
      Map<String, Cost> many = new HashMap<>();
      if (moreJobs > 0) {
        Markdown.table(
            "scheduler | "
                + moreJobs
                + " jobs have run after | as a multiple of "
                + jobs
                + " | share of a core while idle");
        // Quartz would take minutes.
        for (String name : contenders.stream().filter(each -> !each.equals("quartz")).toList()) {
          many.put(
              name, scale(name, applications.jar(name), Objects.requireNonNull(few.get(name))));
        }
      }
      if (weighs) {
        weigh(
            applications,
            Objects.requireNonNull(few.get(ELECTION)),
            Objects.requireNonNull(many.get(ELECTION)));
      }
    } finally {
      LocalHost.delete(directory);
    }
  }

  private Cost compare(String name, Path jar) throws Exception {
    try (TenantRounds rounds = new TenantRounds(name, jar, jobs, periodSeconds)) {
      rounds.start(2);
      Cost cost = new Cost(rounds.timeRound(), rounds.heap());
      Markdown.row("%s | %.2f s | %.1f", name, cost.seconds(), rounds.countRound());
      return cost;
    }
  }

  private Cost scale(String name, Path jar, Cost few) throws Exception {
    try (TenantRounds rounds = new TenantRounds(name, jar, moreJobs, LONG_PERIOD)) {
      rounds.start(2);
      double seconds = rounds.timeRound();
      Markdown.row(
          "%s | %.1f s | %.1f | %.1f %%",
          name, seconds, seconds / few.seconds(), rounds.idleShare());
      return new Cost(seconds, rounds.heap());
    }
  }

  private void weigh(JobApplications applications, Cost few, Cost many) throws Exception {
    double empty = heap(ELECTION, applications, 0);
    Markdown.table("Election | heap above that without jobs");
    Markdown.row("%d jobs | %.1f MiB", jobs, few.heap() - empty);
    Markdown.row("%d jobs | %.1f MiB", moreJobs, many.heap() - empty);
    Markdown.row(
        "%d idle jobs with Micrometer and summed meters | %.1f MiB",
        moreJobs, heap(METERED, applications, moreJobs) - heap(METERED, applications, 0));
  }

  private static double heap(String name, JobApplications applications, int jobs) throws Exception {
    try (TenantRounds rounds = new TenantRounds(name, applications.jar(name), jobs, LONG_PERIOD)) {
      rounds.start(2, "election.schedule.meters=summed");
      return rounds.heap();
    }
  }
}
