package io.election.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Fences each database transaction on the thread of a {@link LeaderOnly} call: once a successor has
 * begun, it rolls back with {@link NotLeaderException} instead of committing. Writes in auto-commit
 * mode and on other threads are not covered. An application does not start if the method lacks
 * {@link LeaderOnly}, or cannot be fenced.
 */
// A new element of LeaderOnly would break the hashCode of every compiled AnnotationLiteral.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Fenced {}
