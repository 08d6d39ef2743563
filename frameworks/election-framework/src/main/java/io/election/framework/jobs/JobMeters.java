package io.election.framework.jobs;

import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.member.metrics.JobMetrics;
import io.election.tasks.internal.ScheduledJob;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Shows the meters of each method or job in code, or their sum. Safe for use by any thread. */
final class JobMeters {

  private static final String KEY = "election.schedule.meters";

  /** The tag of all jobs in code, if their meters are summed. */
  private static final String SUM = "LeaderScheduler";

  private static final int MOST_WITHOUT_WARNING = 1_000;

  private final Supplier<JobMetrics> metrics;
  private final boolean isSummed;
  private final AtomicBoolean mayWarn;

  /** A method may have several schedules or overloads, and has one counter. */
  private final Map<String, JobCounters> counters = new ConcurrentHashMap<>();

  private volatile JobCounters sum = new JobCounters();

  JobMeters(Settings settings, Supplier<JobMetrics> metrics) {
    Optional<Boolean> choice = settings.optional(KEY, JobMeters::isSummed);
    this.metrics = metrics;
    this.isSummed = choice.orElse(false);
    this.mayWarn = new AtomicBoolean(choice.isEmpty());
  }

  private static boolean isSummed(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "summed" -> true;
      case "each" -> false;
      default -> throw new IllegalArgumentException("write each or summed");
    };
  }

  void shareSumOf(JobMeters other) {
    sum = other.sum;
  }

  /** Returns the counters for a new job, and shows them if they are new too. */
  JobCounters show(String method, boolean isInCode) {
    JobCounters counter = isInCode && isSummed ? shown(SUM, sum) : shown(method, new JobCounters());
    if (isInCode
        && counters.size() > MOST_WITHOUT_WARNING
        && mayWarn.getAndSet(false)
        && !Instruments.Factory.NONE.equals(metrics.get())) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "more than 1,000 jobs have their own meters, which take memory and 14 time series for each job; set "
                  + KEY
                  + "=summed to add up those of jobs in code, or =each to keep them");
    }
    return counter;
  }

  private JobCounters shown(String tag, JobCounters counter) {
    JobCounters known = counters.putIfAbsent(tag, counter);
    if (known != null) {
      return known;
    }
    JobMetrics registry = metrics.get();
    registry.showMissedFirings(tag, counter.missed::get);
    registry.showRuns(tag, counter);
    registry.showOverdueJobs(tag, counter::overdueJobs);
    counter.lateness = registry.showLateness(tag);
    counter.duration = registry.showDuration(tag);
    return counter;
  }

  /** Returns false if the job was removed before. Its meters stay. */
  boolean remove(ScheduledJob job) {
    JobCounters own = counters.get(job.declared().method());
    return sum.jobs.remove(job) || (own != null && own.jobs.remove(job));
  }

  /** Removes the meters of an id without a job. The sum stays, so that no failure is lost. */
  void hide(String id) {
    JobCounters counter = counters.get(id);
    if (!isSummed && counter != null && counter.jobs.isEmpty() && counters.remove(id, counter)) {
      metrics.get().hideJob(id);
    }
  }
}
