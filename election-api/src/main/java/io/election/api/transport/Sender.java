package io.election.api.transport;

import io.election.api.Configuration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Who sent a message (rule T6). Every request and every response carries it.
 *
 * @param clusterId the sender's cluster
 * @param protocolVersion the version of the protocol that it speaks, at least 1
 * @param nodeId the sender's node id, at least 1
 * @param incarnation which life of that node this is (rule D11)
 * @param configuration who the members are: in a request as it knows them, in an answer as its disk
 *     has them (rule C4)
 * @param report what it says about its cluster (rule B2); null in most messages
 */
public record Sender(
    String clusterId,
    int protocolVersion,
    int nodeId,
    Incarnation incarnation,
    Configuration configuration,
    @Nullable ClusterReport report) {

  /** The version that this software speaks; it also understands the one before. */
  public static final int CURRENT_PROTOCOL_VERSION = 3;

  /**
   * @throws IllegalArgumentException if a value is out of bounds
   */
  public Sender {
    if (!ClusterId.isValid(clusterId)) {
      throw new IllegalArgumentException("clusterId must be " + ClusterId.FORM);
    }
    if (protocolVersion < 1) {
      throw new IllegalArgumentException("protocolVersion must be at least 1: " + protocolVersion);
    }
    if (nodeId < 1) {
      throw new IllegalArgumentException("nodeId must be at least 1: " + nodeId);
    }
  }

  /** A sender without a report. */
  public Sender(
      String clusterId,
      int protocolVersion,
      int nodeId,
      Incarnation incarnation,
      Configuration configuration) {
    this(clusterId, protocolVersion, nodeId, incarnation, configuration, null);
  }

  /** The same sender with this report; null for none. */
  public Sender reporting(@Nullable ClusterReport next) {
    return Objects.equals(report, next)
        ? this
        : new Sender(clusterId, protocolVersion, nodeId, incarnation, configuration, next);
  }

  /** Whether it knows what the other says: a node speaks its version and the one before. */
  public boolean understands(Sender other) {
    return other.protocolVersion == protocolVersion || other.protocolVersion == protocolVersion - 1;
  }
}
