package io.election.api;

import java.util.Optional;

/**
 * A group of partitions as one worker sees it.
 *
 * @param workers how many workers share the partitions
 * @param owned how many partitions this worker owns
 * @param unowned how many partitions have no owner. A worker that cannot read the owners counts all
 *     but its own
 * @param moved how many times a partition has come to this worker; never falls
 * @param trouble the reason why this worker takes no partitions, or the partitions that are
 *     {@linkplain Partitions#failing failing}, in one line; empty if there is none
 */
public record PartitionStatus(
    int workers, int owned, int unowned, long moved, Optional<String> trouble) {}
