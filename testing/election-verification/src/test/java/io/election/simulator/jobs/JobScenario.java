package io.election.simulator.jobs;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The jobs and the faults of a {@link JobsTrial}. Each scenario has deployments. */
enum JobScenario {
  /** Exact clocks and short runs. No firing may be late. */
  DEPLOYMENTS,
  /**
   * Jobs with all options that throw, ask for their lease or are fenced, under all faults of
   * machines.
   */
  FAULTS,
  /** Long runs, which must survive common outages. */
  OUTAGES,
  /** Skewed clocks, crashes and replicas without records. */
  MIXED,
  /** A fixed rate, with crashes. */
  INTERVAL,
  /** Five firings a second, with the faults of machines, and pauses. */
  FREQUENT,
  /** The only thread of the scheduler is busy for a while. */
  STARVED,
  /** Like FAULTS, with runs that hang and with each action of an operator. */
  OPERATORS,
  /** Like FAULTS, with restores and resets. */
  RESTORES,
  /** Refusals that pass, and pauses. */
  REFUSALS,
  /** Three jobs on a store that answers slowly. */
  SLOW,
  /** Like FAULTS, for two schedules of one method. */
  SIBLINGS,
  /** Like SIBLINGS or FAULTS, with direct calls of the job's method. */
  TURNS,
  /** Like FAULTS, with pauses. The scheduler calls the job for each of three tenants. */
  TENANTS,
  /** Like FAULTS, for {@code runOnce}. */
  RUN_ONCE,
  /** Each replica has its own schedule and options, or lacks the job. */
  CHANGES,
  /** Each replica has its own id for the job. */
  RENAMES,
  /** Like FAULTS, with pauses. Each replica has the job in the default or a named election. */
  MOVES,
  /**
   * Like OPERATORS without hanging runs, for a job that often fails and repeats its failures. Its
   * listeners are slow.
   */
  FAILURES,
  /** Like FAULTS, with pauses, for a job that often fails. Each deployment changes its options. */
  OPTIONS,
  /** Like FAULTS, with pauses, for two roles whose elections each have a job of the same name. */
  NAMESAKES,
  /** Common outages and crashes, and jobs in code that are added at any time. */
  ADDITIONS,
  /** Each replica has its own zone, for a job that is due once or many times in their distance. */
  ZONES,
  /**
   * Like FAILURES, for a job with a time limit, whose runs often outlast it and ignore their
   * interrupt.
   */
  LIMITS,
  /** A cron job and an interval job share one or two threads, under the faults of all others. */
  EVERYTHING;

  boolean hasFaultsOfMachines() {
    return EnumSet.of(
            FAULTS,
            FREQUENT,
            OPERATORS,
            RESTORES,
            SIBLINGS,
            TURNS,
            TENANTS,
            RUN_ONCE,
            CHANGES,
            MOVES,
            FAILURES,
            OPTIONS,
            NAMESAKES,
            LIMITS,
            EVERYTHING)
        .contains(this);
  }

  List<JobFault> faults() {
    Set<JobFault> faults = EnumSet.of(JobFault.DEPLOYMENT);
    faults.addAll(hasFaultsOfMachines() ? JobFault.OF_MACHINES : Set.of());
    faults.addAll(
        switch (this) {
          case DEPLOYMENTS, FAULTS, SIBLINGS, TURNS -> Set.of();
          case OUTAGES -> Set.of(JobFault.OUTAGE);
          case MIXED, INTERVAL, SLOW -> Set.of(JobFault.CRASH, JobFault.TRANSFER);
          case ADDITIONS -> Set.of(JobFault.OUTAGE, JobFault.CRASH);
          case ZONES -> Set.of(JobFault.TRANSFER);
          case STARVED -> Set.of(JobFault.BUSY_THREAD);
          case FREQUENT, CHANGES, RENAMES, MOVES, OPTIONS, NAMESAKES, TENANTS ->
              Set.of(JobFault.PAUSE);
          case OPERATORS, FAILURES, LIMITS ->
              Set.of(JobFault.PAUSE, JobFault.RUN_NOW, JobFault.ABANDON);
          case RUN_ONCE -> Set.of(JobFault.PAUSE, JobFault.ABANDON);
          case RESTORES -> Set.of(JobFault.RESTORE);
          case REFUSALS -> Set.of(JobFault.REFUSAL, JobFault.PAUSE, JobFault.CRASH);
          case EVERYTHING -> EnumSet.allOf(JobFault.class);
        });
    return List.copyOf(faults);
  }
}
