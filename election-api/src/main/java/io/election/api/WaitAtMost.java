package io.election.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says how long a direct call of an {@link Exclusive} method waits for a busy lock. The call is
 * then skipped or throws, even if the holder is dead. It replaces {@code election.call-wait} for
 * this method, and has no effect on a job's firings. The start refuses it on a method without a
 * lock.
 *
 * <p>The default waits are derived from the ttl, and are 5 % shorter than stated, like the lease
 * itself. They are extended while a cancelled call on the same replica keeps the lock.
 *
 * <p>In an outage of the engine, a call throws {@link NotLeaderException} with the reason {@link
 * NotLeaderException.Reason#OUTAGE}, even if it would skip a busy lock. It throws 4 s after the end
 * of its wait, or 4 s after twice the ttl if that is later. It throws at once if the database fails
 * after a {@link Fenced} method has got the lock, and before it has stored its token. It also
 * throws at once if a Raft cluster is full or forbids the name, unless the call has set its own
 * wait or is inside a job.
 *
 * <p>It also counts inside an annotation of the application that stands on the method.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface WaitAtMost {

  /**
   * A duration of up to a day, like {@code 30s}; {@code 0s} refuses a busy name at once. It may be
   * an expression, like the {@linkplain LeaderOnly#value name}.
   */
  String value();
}
