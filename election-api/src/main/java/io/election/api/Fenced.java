package io.election.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Fences each transaction that the framework manages on the thread of a {@link LeaderOnly} or
 * {@link Exclusive} call. Once a successor has begun <em>fenced</em> work, the transaction rolls
 * back instead of committing, and the call throws {@link NotLeaderException} or the container's
 * rollback exception. Until then it commits, even if another replica leads.
 *
 * <p>The run of a job with a record has a lease of its own. While that lease holds, the run commits
 * even after a change of leader, so the new leader's calls may overlap it. It rolls back once a
 * leader has abandoned the run.
 *
 * <p>Writes in auto-commit mode, on other threads and to other data sources are not covered, and
 * neither is JTA in Spring Boot. An application does not start if the method has neither
 * annotation, or cannot be fenced. The method also needs a transaction from the framework, as by
 * {@code @Transactional}, or else {@link #innerTransactions}.
 *
 * <p>The propagation {@code SUPPORTS} does not count as a transaction. The check locks the fence's
 * row until the commit. That lock is shared, except on H2.
 *
 * <p>It also counts inside an annotation of the application that stands on the method.
 */
// A new element of LeaderOnly would break the hashCode of every compiled AnnotationLiteral.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface Fenced {

  /**
   * States that the method needs no transaction of its own, because it makes each write in an inner
   * one: in a transactional method of another bean, a {@code TransactionTemplate} or a {@code
   * QuarkusTransaction}. The fence checks each of them.
   *
   * @since 2.0.0
   */
  boolean innerTransactions() default false;
}
