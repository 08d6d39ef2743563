package io.election.quarkus.metrics;

import io.election.api.Member;
import io.election.member.metrics.MicrometerInstruments;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/** {@link MicrometerInstruments} as {@link Measures}. */
public final class NodeMetrics extends MicrometerInstruments implements Measures {

  /** Registers the meters of the node with this id, whose peers are the other members. */
  public NodeMetrics(MeterRegistry registry, int nodeId, List<Member> peers) {
    super(registry, nodeId, peers);
  }
}
