/**
 * Interprets calls to peers for the log, the status and the metrics, whatever the transport. {@link
 * io.election.member.peer.CallOutcome} is the core abstraction. The types are internal to this
 * module, and may change in any release.
 */
@NullMarked
package io.election.member.peer;

import org.jspecify.annotations.NullMarked;
