package io.election.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes an {@link Exclusive} method hold several keys of its lock at once. Each marked value is one
 * key, and so is each element of a marked collection or array. They are the same keys as those of
 * {@link LockKey}, whose rules apply.
 *
 * <pre>
 * &#64;Exclusive("account") &#64;Fenced &#64;Transactional
 * public void transfer(&#64;LockEach long from, &#64;LockEach long to, Money amount) { … }
 * </pre>
 *
 * <p>A call takes the distinct keys in one fixed order, so opposite transfers do not block each
 * other. It has one wait for all keys, and releases them if one stays busy. {@link Fenced} covers
 * each key. An empty collection takes none, and the body runs. More than 1,000 keys throw {@link
 * IllegalArgumentException} before the body runs. {@link LockNames#each} names the same keys in
 * code.
 *
 * <p>Shorter keys come first in that order, and keys of equal length are ordered by their text. A
 * call may hold some of its keys for a moment before it finds another one busy. {@link
 * LeaderCall#mayWork} is false once the call has lost any key. The metrics count one call, however
 * many keys it has.
 *
 * <p>One replica has open requests for at most 2,000 keys, and further calls wait in a queue. The
 * time in that queue does not count against the default wait, so the queue refuses such a call only
 * if the server stops answering. The time does count against a wait that you have set, but with the
 * default ttl the queue refuses no call before about 14 s have passed. Both refusals have the
 * reason {@link NotLeaderException.Reason#OUTAGE}.
 *
 * <p>The application does not start if the method also has a {@link LockKey}, or if its marks have
 * different numbers of parts.
 *
 * @since 2.0.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface LockEach {

  /**
   * The properties of the value or of each element that are the parts of <em>one</em> key; see
   * {@link LockKey#value}. By default the value or the element itself is the key.
   */
  String[] value() default {};
}
