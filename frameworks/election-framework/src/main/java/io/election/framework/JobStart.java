package io.election.framework;

import io.election.api.log.QueuedLogger;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.internal.modes.ClientKeys;
import io.election.framework.internal.modes.Participant;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.JobStoreChoice;
import io.election.member.keys.Settings;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides whether the jobs of an application may start (rules J19 and J21).
 *
 * @param opened is empty while nothing is open, as in a member whose node has not started
 * @param lacksStore whether the application is known to have no job store
 * @param isOnEngine whether the server of the leases keeps the records too
 */
record JobStart(
    Settings settings,
    Optional<Participant> opened,
    boolean lacksStore,
    boolean isOnEngine,
    boolean isTestOrDevMode) {

  /** Each tenant may have a job in code. */
  private static final int MOST_NAMED = 10;

  /**
   * See {@link ApplicationElections#checkJobs}.
   *
   * @param ofLeaders those of all jobs that have no lock
   * @param timers those of all jobs that may fire already
   */
  void check(
      List<JobSpec> all,
      List<JobSpec> ofLeaders,
      List<ScheduledJob> timers,
      BooleanSupplier injectsScheduler) {
    if (lacksStore) {
      refuse(needs(ofLeaders, timers, injectsScheduler));
    } else if (settings.text(JobGuards.SHARE_KEY).isEmpty()) {
      storeOf(all).ifPresent(store -> requireNoNamesake(store, timers));
    }
  }

  /** See {@link ApplicationElections#checkJobStore}. */
  void checkAccess(List<JobSpec> all) {
    if (!lacksStore && isOnEngine) {
      storeOf(all).ifPresent(JobStoreCheck::requireAccess);
    }
  }

  private Set<String> needs(
      List<JobSpec> jobs, List<ScheduledJob> timers, BooleanSupplier injectsScheduler) {
    boolean acceptsMisses = JobStoreChoice.of(settings) == JobStoreChoice.NONE;
    Set<String> lines = new LinkedHashSet<>();
    for (ScheduledJob job : timers) {
      if (job.isClustered() && jobs.contains(job.declared())) {
        lines.add(JobNeeds.ofClusteredTimer(job.declared()));
      }
    }
    if (!acceptsMisses && injectsScheduler.getAsBoolean()) {
      lines.add(JobNeeds.OF_SCHEDULER);
    }
    jobs.stream()
        .flatMap(job -> JobNeeds.of(job, acceptsMisses).stream())
        .limit(MOST_NAMED)
        .forEach(lines::add);
    return lines;
  }

  private void refuse(Set<String> lines) {
    if (!isTestOrDevMode) {
      RefusedMethods refusals = new RefusedMethods();
      lines.forEach(refusals::add);
      refusals.throwAny();
      return;
    }
    for (String line : lines) {
      QueuedLogger.create()
          .log(
              Level.INFO,
              "this test or dev mode starts, but production does not if it has no job store: "
                  + line);
    }
  }

  private Optional<JobStoreCheck> storeOf(List<JobSpec> all) {
    if (all.isEmpty() || opened.isEmpty()) {
      return Optional.empty();
    }
    Participant present = opened.get();
    String home = present.leaders().defaultName();
    List<JobSpec> named = all.stream().map(job -> job.in(home)).toList();
    return present
        .jobs()
        .map(driver -> new JobStoreCheck(driver.store(), present.leaders(), named));
  }

  private void requireNoNamesake(JobStoreCheck store, List<ScheduledJob> timers) {
    store.requireNoNamesake(
        new ClientKeys(settings).jobRunner().ttl(),
        shared -> {
          Set<String> ids = shared.stream().map(JobSpec::id).collect(Collectors.toSet());
          timers.forEach(job -> job.hold(ids.contains(job.declared().id())));
        });
    timers.forEach(job -> job.hold(false));
  }
}
