package io.election.api.transport;

import io.election.api.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * What a sender says about its cluster, for the case that two clusters with one id meet (rule B2).
 * Most messages have none: then a heartbeat counts as that of a leader with a lease, and any other
 * message says nothing about a leader.
 *
 * @param leased whether the sender knows a leader with a lease: in the cluster that has superseded
 *     its own, if there is one, else in its own
 * @param supersededBy the list of the cluster that has superseded the sender's; null if none has
 */
public record ClusterReport(boolean leased, @Nullable Configuration supersededBy) {}
