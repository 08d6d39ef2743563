/**
 * Makes the member of {@code election-node} part of a Quarkus application: gives it the
 * configuration, the beans and the life cycle of the application, and offers it to CDI.
 * Applications use {@code io.election.api} and need nothing of this package.
 */
@NullMarked
package io.election.quarkus;

import org.jspecify.annotations.NullMarked;
