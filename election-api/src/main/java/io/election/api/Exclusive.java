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
 * <p>The caller gets a copy of a returned {@code CompletionStage}. Cancelling that copy, or giving
 * it a timeout, does not release the lock. If the return type is {@code Object}, each result is
 * treated as in {@link Elections#callExclusively(String, ExclusiveTask)}. If it is {@code
 * ResponseEntity<?>}, a call throws after the method has run if the entity's body would work later.
 *
 * <p>A scheduled method is a job: each firing waits for the lock, and runs on one replica. See
 * {@link JobOptions}. A direct call waits for a busy lock for twice the ttl, or five minutes inside
 * a job; see {@link WaitAtMost}. A call inside another call of the same name shares its lock.
 *
 * <p>The lock is a lease, which a long pause or an outage can end during a call. So long work
 * should ask {@link LeaderCall#mayWork}, and its writes should be {@link Fenced}.
 *
 * <p>The name never gets a lasting leader, and a job of {@link LeaderScheduler} with that name runs
 * under the lock. The application does not start if it has a use of the name that needs a lasting
 * leader, such as an injected {@link Election}. A use that shows only later fails, as {@link
 * Elections#election} does. The start also refuses these uses:
 *
 * <ul>
 *   <li>The method is {@link LeaderOnly} too, is a message listener, has two locks, or returns a
 *       lazy result such as a {@code Stream}.
 *   <li>A job has no job store, fires more than once a second, has only an initial delay, or has
 *       the option {@code overlap} or {@code runOnLeadership}. A job with a custom trigger logs an
 *       error and does not run.
 *   <li>The method's own bean calls it on {@code this}, except in Quarkus. Such a call is allowed
 *       only if the calling method holds the same lock, the lock has no key, and the call is not in
 *       a lambda or an inner class.
 *   <li>In Quarkus or Jakarta EE, an override lacks the annotation, or a producer makes the object.
 *   <li>The method is {@code save} or {@code delete} of a Spring Data repository, and a method such
 *       as {@code saveAll} lacks the lock.
 *   <li>The application defines its own {@link Elections} bean, other than a fake.
 * </ul>
 *
 * <p>You can put this annotation, {@link Fenced} and {@link WaitAtMost} on an annotation of your
 * own. If the method also has one of them directly, that one wins. An annotation that carries
 * {@code Fenced} or {@code WaitAtMost} must stand on methods, and not on a class.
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
