/**
 * Drives the state machine of {@code io.election.engine}. {@code MachineDriver} decides what a node
 * does around it, and has no thread. {@code election-node} turns it in real time (rule S3), and the
 * simulator in virtual time.
 *
 * <p>Only the types that an implementation of {@code Instruments} needs are stable.
 */
@NullMarked
package io.election.engine.driver;

import org.jspecify.annotations.NullMarked;
