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
   * {@code none} or {@code always}.
   */
  String catchUp() default "10m";

  /**
   * How often a firing is repeated, from 0 to 100, if its run is abandoned: its replica crashes or
   * freezes, it stops because it has lost its lease, or it reaches its {@link #timeout}. A run that
   * throws is repeated only with {@link #retryDelay}, within the same count.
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
   * timeout by itself.
   */
  String retryDelay() default "";

  /**
   * The time limit of each run, such as {@code 30m}, from 1 ms to 365 days. By default, a run has
   * none. A job with {@link #overlap} cannot have it.
   *
   * <p>A run that reaches it is abandoned: its thread is interrupted or its result is cancelled,
   * {@link LeaderCall#mayWork} turns false, and its fence refuses each commit. It cannot begin a
   * fenced call of another lock or election either. If the code goes on, the next firing runs
   * beside it on another thread. A {@linkplain #retries retry} waits until the code has ended, and
   * the next firing replaces it. A cancelled run is not repeated, because its work may go on
   * unseen. While three such runs go on, their replica begins no other run of the job.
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
