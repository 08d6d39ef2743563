package io.election.quarkus.metrics;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Member;
import io.election.api.Partitions;
import io.election.member.metrics.Instruments;
import io.election.member.metrics.JobMetrics;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The {@link Instruments} of a node in Quarkus: none, unless the application has Micrometer. */
public interface Measures extends Instruments {

  /** An {@link Instruments.Factory} as a bean. */
  @FunctionalInterface
  interface Factory extends JobMetrics {

    /** Where there are no metrics. */
    Factory NONE = (nodeId, peers) -> new Measures() {};

    /** See {@link Instruments.Factory#measure}. */
    Measures measure(int nodeId, List<Member> peers);

    /** See {@link Instruments.Factory#showReplica}. */
    default void showReplica(ElectionMonitor monitor) {}

    /** See {@link Instruments.Factory#showDefaultElection}. */
    default void showDefaultElection(ElectionMonitor monitor) {}

    /** See {@link Instruments.Factory#showNames}. */
    default void showNames(Map<String, Election> names) {}

    /** See {@link Instruments.Factory#showMissedFirings}. */
    @Override
    default void showMissedFirings(String job, LongSupplier missed) {}

    /** See {@link Instruments.Factory#showPartitions}. */
    default void showPartitions(Partitions group) {}
  }
}
