package io.election.cli.doctor;

import io.election.client.NodeStatus;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node that answered, and all that it answered.
 *
 * @param samples at least one, in the order of asking
 */
record ExaminedNode(URI url, List<Reading> samples) {

  /** What it said last. */
  NodeStatus status() {
    return samples.get(samples.size() - 1).status();
  }

  List<String> warnings() {
    return samples.get(samples.size() - 1).warnings();
  }

  String impedimentKind() {
    return samples.get(samples.size() - 1).impedimentKind();
  }

  String storage() {
    return samples.get(samples.size() - 1).storage();
  }

  int id() {
    return status().nodeId();
  }

  String name() {
    return "node " + id();
  }

  Spread roundTrips() {
    return Spread.of(samples.stream().map(Reading::roundTripNanos).toList());
  }

  /**
   * One question to a node and its answer.
   *
   * @param askedNanos when it was asked, by {@link System#nanoTime()}
   * @param answeredNanos when the answer had come
   * @param uptimeNanos what the node's election clock showed in between; null if it does not say
   * @param warnings what the node says about its settings
   * @param impedimentKind empty if the node names none
   * @param storage the name of its store; empty if it does not say
   */
  record Reading(
      long askedNanos,
      long answeredNanos,
      @Nullable Long uptimeNanos,
      NodeStatus status,
      List<String> warnings,
      String impedimentKind,
      String storage) {
    Reading(long askedNanos, long answeredNanos, @Nullable Long uptimeNanos, NodeStatus status) {
      this(askedNanos, answeredNanos, uptimeNanos, status, List.of(), "", "");
    }

    long roundTripNanos() {
      return answeredNanos - askedNanos;
    }
  }
}
