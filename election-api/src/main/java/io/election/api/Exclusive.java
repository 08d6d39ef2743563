package io.election.api;

import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a bean under a lock that all replicas share, or not at all. A call runs on the
 * replica that makes it. The calls and jobs of one name do not overlap, and neither do the tasks of
 * {@link Elections#runExclusively} with that name. On a class, the annotation stands for all
 * business methods.
 *
 * <p>The lock covers a call through the bean: the method's body, its transaction, and a future or a
 * reactive result that the framework follows. Other work that the method starts or returns runs
 * without the lock. Load a JPA entity only inside the lock, because one that the caller has loaded
 * may be old.
 *
 * <p>A scheduled method is a job: each firing waits for the lock, and runs on one replica. See
 * {@link JobOptions}. A direct call waits for a busy lock for twice the ttl, or five minutes inside
 * a job; see {@link WaitAtMost}. A call inside another call of the same name shares its lock.
 *
 * <p>The lock is a lease, which a long pause or an outage can end during a call. So long work
 * should ask {@link LeaderCall#mayWork}, and its writes should be {@link Fenced}.
 *
 * <p>The name never gets a lasting leader. The application does not start if it has a use of the
 * name that needs one, such as an injected {@link Election} or a job that fires more than once a
 * second. A use that shows only later fails, as {@link Elections#election} does. The start also
 * refuses a job without a job store, a lazy result such as a {@code Stream}, and a method that is
 * {@link LeaderOnly} too.
 *
 * @since 0.9.0
 */
@Documented
@Inherited
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Exclusive {

  /**
   * The name of the lock, such as {@code stock}. It must differ from the name of the application.
   * Expressions are expanded as in {@link LeaderOnly#value}, and cannot name an argument. For a
   * lock for each key, mark a parameter with {@link LockKey}.
   */
  @Nonbinding
  String value();

  /** What a direct call does if the lock is still busy after its wait. */
  @Nonbinding
  OnBusy onBusy() default OnBusy.THROW;

  /** What a direct call does if other work holds its lock. */
  enum OnBusy {
    /** Fails with a {@link LockBusyException}. */
    THROW,

    /**
     * Waits only a fifth of the ttl, and returns without running, so the method must have no result
     * other than a future or a publisher of {@code Void}. A call still throws if it gets no
     * decision, as when the server is down, or if it is made by other guarded work.
     *
     * <p>If a cron method without a guard calls such a method, and that has no key, only one
     * replica runs it for each due time. This needs a job store.
     */
    SKIP
  }
}
