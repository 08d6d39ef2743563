/**
 * Measures a node. {@link io.election.member.metrics.Instruments} is the core abstraction. The
 * other classes need Micrometer, which is optional.
 */
@NullMarked
package io.election.member.metrics;

import org.jspecify.annotations.NullMarked;
