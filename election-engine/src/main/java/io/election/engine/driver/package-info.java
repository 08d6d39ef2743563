/**
 * Drives the state machine of {@code io.election.engine}. {@code MachineDriver} decides what a node
 * does around it, and {@code ElectionLoop} is the one thread that turns it in real time (rule S3).
 * The disk, the peers, the listeners and the tasks of the leader have threads of their own, so that
 * none of them can hold it up.
 *
 * <p>Only the types that an implementation of {@code Instruments} needs are stable.
 */
@NullMarked
package io.election.engine.driver;

import org.jspecify.annotations.NullMarked;
