package io.election.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Changes the defaults of a scheduled {@link LeaderOnly} method. The options need a job store.
 * Texts may contain expressions, like the name of the election. A wrong value fails the start.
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
   * freezes, or it stops because it has lost its lease. A run that throws is not repeated.
   */
  int retries() default 0;

  /** Whether a run may begin while an earlier one goes on in the same replica. */
  boolean overlap() default false;

  /**
   * Whether the job also runs each time its replica comes to lead, unless it is paused. This suits
   * a job that prepares its own process, such as one that renews a login.
   */
  boolean runOnLeadership() default false;
}
