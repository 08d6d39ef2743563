package io.election.simulator.jobs;

import java.util.Set;

/** The events that disturb a {@link JobsTrial}. */
enum JobFault {
  /** A replica stops, and another starts. */
  DEPLOYMENT,
  /** The leader hands over, and goes on running. */
  TRANSFER,
  CRASH,
  FREEZE,
  /** One replica reaches neither the election nor the store. */
  CUT,
  /** All replicas are cut off, and return at different times. */
  OUTAGE,
  /** The store alone fails for two seconds. */
  FLICKER,
  CLOCK_JUMP,
  /** Other work takes a thread of the scheduler for a minute. */
  BUSY_THREAD,
  /** An operator pauses the job, and resumes it later. */
  PAUSE,
  RUN_NOW,
  ABANDON,
  /** An earlier state of the store comes back, or the records are deleted. */
  RESTORE,
  /** The store refuses a replica for a while, and each new one at its start. */
  REFUSAL;

  /** The faults of machines and networks. Clocks then also drift, and answers get lost. */
  static final Set<JobFault> OF_MACHINES =
      Set.of(TRANSFER, CRASH, FREEZE, CUT, OUTAGE, FLICKER, CLOCK_JUMP);
}
