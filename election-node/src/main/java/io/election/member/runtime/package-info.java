/**
 * Opens, runs and watches one member. {@link io.election.member.runtime.MemberRuntime} is the core
 * abstraction. The public types are for the framework modules of this project, and may change in
 * any release.
 */
@NullMarked
package io.election.member.runtime;

import org.jspecify.annotations.NullMarked;
