/** Turns the guarded tasks of Spring's scheduler into jobs. */
@NullMarked
package io.election.spring.internal.jobs;

import org.jspecify.annotations.NullMarked;
