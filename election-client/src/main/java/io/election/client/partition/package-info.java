/**
 * Shares the partitions of a group among its workers, without thread, clock or socket: {@link
 * io.election.client.partition.PartitionPlanner} decides which names one worker stands for. Not for
 * applications, which use {@link io.election.api.Partitions}.
 */
@NullMarked
package io.election.client.partition;

import org.jspecify.annotations.NullMarked;
