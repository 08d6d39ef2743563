/**
 * Makes the JPA entities that a caller has loaded before its lock current. It is no API, and may
 * change in any version. Only {@link io.election.framework.entities.Entities} loads without a
 * provider.
 *
 * <p>Each of the five rules for Hibernate in {@code docs/internals/architecture.md} has its class:
 * {@code Lookups}, {@code Assignments}, {@code OutdatedEntities}, {@code CallerViews} and {@code
 * Writes}.
 */
@NullMarked
package io.election.framework.entities;

import org.jspecify.annotations.NullMarked;
