package io.election.api;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Schedules jobs in code. It is a bean in Spring Boot, Quarkus and Jakarta EE. Such a job follows
 * the rules of a scheduled {@link LeaderOnly} method, and runs on the framework's threads.
 *
 * <pre>{@code
 * scheduler.job("bill-" + tenant).cron("0 0 5 * * ?").schedule(() -> billing.bill(tenant));
 * }</pre>
 *
 * <p>In Spring Boot, the jobs need {@code @EnableScheduling}, and run on its {@code TaskScheduler}.
 * Without a web server, set {@code spring.main.keep-alive=true}, or the application can exit after
 * its start.
 *
 * <p>Tasks are not stored, so every replica has to schedule and cancel the same jobs. On Raft, an
 * application that injects this bean must set {@code election.schedule.store}. Safe for use by any
 * thread. Later versions may add methods to this interface and to {@link Builder}.
 */
public interface LeaderScheduler {

  /**
   * Begins to describe a job.
   *
   * @param id names the job's record and meters, and is the same on all replicas
   * @throws IllegalArgumentException if the id is blank
   */
  Builder job(String id);

  /**
   * Ends a job on this replica, and frees its id. A run that has begun goes on. The record keeps
   * the last run and a pause. After ten seconds, the overview only counts the job. The replica
   * stays in the job's named election, even after its last job, until you call {@link
   * Elections#leave}.
   *
   * @return false if no job has this id
   */
  boolean cancel(String id);

  /** Returns a copy of the ids that are scheduled on this replica. */
  Set<String> ids();

  /**
   * Describes a job, which needs exactly one schedule. A wrong value causes an {@link
   * IllegalArgumentException} that names the job. Not safe for use by several threads.
   */
  interface Builder {

    /** Fires by a cron expression in the framework's syntax. */
    Builder cron(String expression);

    /**
     * Fires by a cron expression that may change, such as one in a database. If a later reading
     * fails or is wrong, the job keeps its schedule and logs a warning.
     *
     * @param expression is called by {@link #schedule}, and then on the framework's threads
     * @param refresh the time between two readings
     */
    Builder cron(Supplier<String> expression, Duration refresh);

    /** Sets the zone of the cron expression; by default that of the JVM. */
    Builder zone(ZoneId zone);

    /**
     * Fires at times that the application computes.
     *
     * @param description stands in the record; another text means another schedule
     * @param next returns the first due time after any instant, also a past one. It must not block,
     *     and must give the same answers on all replicas
     */
    Builder trigger(String description, Function<Instant, Optional<Instant>> next);

    /** Fires at once, and then once in each period of 1 ms or more. */
    Builder fixedRate(Duration period);

    /** Fires at once, and then with this delay of 1 ms or more after the end of each run. */
    Builder fixedDelay(Duration delay);

    /** Names the election whose leader runs the job, in place of the default election. */
    Builder election(String name);

    /** See {@link JobOptions#catchUp}. Zero catches nothing up. */
    Builder catchUp(Duration window);

    /** See {@link JobOptions#retries}. */
    Builder retries(int retries);

    /** See {@link JobOptions#retryDelay}. */
    Builder retryDelay(Duration delay);

    /**
     * See {@link JobOptions#timeout}.
     *
     * @since 3.0
     */
    default Builder timeout(Duration limit) {
      throw new UnsupportedOperationException(getClass().getName() + " has no time limits");
    }

    /** See {@link JobOptions#overlap}. */
    Builder overlap();

    /** See {@link JobOptions#runOnLeadership}. */
    Builder runOnLeadership();

    /**
     * Schedules the job, from the end of the application's start. A run ends when the task returns.
     * The task has a {@link LeaderCall}, and the guarded and {@link Fenced} methods of the same
     * election that it calls are a part of the run.
     *
     * @throws IllegalArgumentException if the id is taken, or the schedule is missing or wrong
     */
    void schedule(Runnable task);
  }
}
