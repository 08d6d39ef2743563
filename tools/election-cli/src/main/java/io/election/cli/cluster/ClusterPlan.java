package io.election.cli.cluster;

import io.election.api.Member;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The cluster to boot.
 *
 * @param nodes how many, from 1 to {@link #MOST_NODES}
 * @param basePort the port of node 1; the others follow it
 * @param storage what all nodes keep their votes in
 * @param transport the transport between the nodes
 * @param dataDirectory where each node has its own directory
 */
record ClusterPlan(
    int nodes, int basePort, Storage storage, Transport transport, Path dataDirectory) {

  /** More than any real election needs, and about what a laptop carries. */
  static final int MOST_NODES = 9;

  private static final int HIGHEST_PORT = 65_535;

  /** A store that every node comes with. */
  enum Storage {
    FILE,
    H2;

    String configuredName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A transport that every node comes with. */
  enum Transport {
    REST,
    STREAM;

    String configuredName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * @throws IllegalArgumentException if a number is out of bounds; the message names the option
   */
  ClusterPlan {
    if (nodes < 1 || nodes > MOST_NODES) {
      throw new IllegalArgumentException(
          "--nodes must be from 1 to " + MOST_NODES + ", not " + nodes);
    }
    if (basePort < 1 || basePort > HIGHEST_PORT - nodes + 1) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "--base-port must be from 1 to %d for %d nodes, not %d",
              HIGHEST_PORT - nodes + 1,
              nodes,
              basePort));
    }
  }

  List<Member> members() {
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(id -> new Member(id, "127.0.0.1", basePort + id - 1))
        .toList();
  }

  /**
   * Finds out before anything is started whether something listens where nodes are to listen.
   *
   * @throws CommandFailure if a member's port is taken
   */
  void requireFreePorts() {
    for (Member member : members()) {
      try (ServerSocket socket = new ServerSocket()) {
        // A port whose last connection has just ended is free for a server, and so it is for this
        // check.
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(member.host(), member.port()));
      } catch (IOException exception) {
        throw new CommandFailure(
            ExitCode.ERROR,
            String.format(
                Locale.ROOT,
                "port %d of node %d cannot be used (%s); choose others with --base-port",
                member.port(),
                member.id(),
                exception.getMessage()));
      }
    }
  }

  /** Where what a node prints is kept. */
  Path logOf(int id) {
    return dataDirectory.resolve("node-" + id).resolve("node.log");
  }
}
