package org.acme.bank;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.WaitAtMost;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.transaction.annotation.Transactional;

/** The application's own annotation carries the lock, its wait and its fence. */
@Exclusive("books")
@WaitAtMost("60s")
@Fenced
@Transactional
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Booking {}
