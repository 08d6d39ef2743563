/**
 * Runs a member of a cluster in any JVM. {@link io.election.member.ElectionNode} is the core
 * abstraction.
 */
@NullMarked
package io.election.member;

import org.jspecify.annotations.NullMarked;
