package io.election.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Changes the defaults of a scheduled {@link LeaderOnly} or {@link Exclusive} method. The options
 * need a job store. Texts may contain expressions, like the name of the election. A wrong value
 * fails the start.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface JobOptions {

  /**
   * Names the job within its election, in place of {@code class#method}. Set it to the old value to
   * keep the record when the class or the method is renamed.
   */
  String id() default "";

  /**
   * The greatest age at which a missed cron firing still runs: a duration such as {@code 2h},
   * {@code none} or {@code always}. Time spent waiting for a free thread does not count.
   *
   * <p>A cron firing that falls due during a long run is skipped, and is caught up only if that run
   * is abandoned. It is not skipped if the run lasts past its due time merely because it started
   * late.
   */
  String catchUp() default "10m";

  /**
   * How often a firing is repeated, from 0 to 100, if its run is abandoned: its replica crashes or
   * freezes, it stops because it has lost its lease, or it reaches its {@link #timeout}. A run that
   * throws is repeated only with {@link #retryDelay}, within the same count.
   *
   * <p>With {@link #overlap}, only the latest run is repeated. If you add {@code retries} or {@link
   * #retryDelay} after a run has failed, that run is repeated only if it was already waiting for a
   * retry.
   */
  int retries() default 0;

  /**
   * Repeats a run that throws, up to {@link #retries} times. This duration, such as {@code 30s}, is
   * the wait before the second attempt, and it doubles with each further one. It may be from 1 ms
   * to 365 days; by default, a failed run is not repeated. A job that fires more than once a second
   * cannot have it.
   *
   * <p>The wait holds no thread and no name, and survives a deployment. A pause postpones the
   * retry. The next firing replaces it, and covers its time. An EJB server no longer retries the
   * timeout by itself. The job shows as failed while it waits for the retry.
   */
  String retryDelay() default "";

  /**
   * The time limit of each run, such as {@code 30m}, from 1 ms to 365 days. By default, a run has
   * none. A job with {@link #overlap} cannot have it. The limit counts from the start of each run,
   * also of a retry or a requested run, and includes any wait for a connection or a fence. It does
   * not apply when your own code calls the method.
   *
   * <p>A run that reaches the limit is abandoned, even if it then completes its work. {@link
   * LeaderCall#mayWork} turns false, its fence refuses each commit, and its thread is interrupted
   * within a quarter of a second. It cannot begin a fenced call of another lock or election either.
   * A transaction that has just passed its fence may still commit, and the job and its lock stay
   * held until that transaction ends. A call of another lock that began before the limit keeps that
   * lock until it ends, and may commit.
   *
   * <p>If the run has returned a future or a publisher, that result is cancelled. Such a run is not
   * repeated, because its work may go on unseen.
   *
   * <p>If the code ignores the interrupt, the next firing runs beside it on another thread, the
   * lock of an {@link Exclusive} job is free, and a hand-over does not wait. A stop interrupts the
   * code again. While three such runs go on, their replica begins no other run of the job; other
   * replicas still run an {@code Exclusive} job.
   *
   * <p>A {@linkplain #retries retry} waits until the code has ended, its process has died, or an
   * operator abandons the run. A replica of version 2.0 finds the job's lock busy meanwhile. If the
   * next firing is due first, it replaces the retry, and its {@link LeaderCall#previousDue} covers
   * the time of both. A job with a custom trigger gives the retry up at twice the limit.
   *
   * @since 3.0
   */
  String timeout() default "";

  /** Whether a run may begin while an earlier one goes on in the same replica. */
  boolean overlap() default false;

  /**
   * Whether the job also runs each time its replica comes to lead, unless it is paused. This suits
   * a job that prepares its own process, such as one that renews a login.
   */
  boolean runOnLeadership() default false;
}
