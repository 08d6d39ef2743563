package io.election.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives an {@link Exclusive} method one lock for each value of this parameter. The calls of one key
 * do not overlap, and different keys run at once. The keys need no bound.
 *
 * <pre>
 * &#64;Exclusive("account") &#64;Fenced &#64;Transactional
 * public void withdraw(&#64;LockKey long accountId, Money amount) { … }
 * </pre>
 *
 * <p>A call takes the same lock as {@code LockNames.of("account", accountId)}, and {@link
 * LockNames#of} lists the types of a key. A key that is null or an empty text throws {@link
 * IllegalArgumentException} before the body runs. An inner call with the same key shares the lock,
 * and another key is another lock. An override inherits the annotation. {@link LockEach} takes
 * several keys.
 *
 * <p>A Kotlin value class can be a key. If it is nullable, write {@code @LockKey("value")}, and for
 * a list write {@code @LockEach("value")}. Pass its value, and not the class, to {@link
 * LockNames#of}.
 *
 * <p>Metrics do not show keys. The message of a refused call has the key's full name, with which an
 * operator can release it.
 *
 * <p>The application does not start if the method has several of these annotations, is a job or a
 * message listener, or does not block its caller. Nor does it if other methods use the lock without
 * a key or with another number of parts, or if the bean calls the method past its proxy.
 *
 * @since 1.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface LockKey {

  /**
   * The properties of the argument that are the parts of the key, in this order. Each names a
   * record component or a public getter: {@code "shopId"} stands for {@code getShopId()}, and
   * {@code "user.id"} for {@code getUser().getId()}. By default the argument itself is the key.
   */
  String[] value() default {};
}
