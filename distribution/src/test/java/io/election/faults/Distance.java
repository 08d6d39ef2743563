package io.election.faults;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.SlowLink;
import io.election.process.NodeJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The network between three nodes and a client, which is as far away as the farthest node.
 *
 * @param millis each node's round trip to the bridge; that between two nodes is the sum of theirs
 * @param lossPercent of the packets from one host to another
 */
record Distance(List<Integer> millis, int lossPercent) {

  static final List<Integer> NODES = List.of(1, 2, 3);

  private static final Pattern SETTING = Pattern.compile("(?m)^ +(election\\.\\S+)=(\\S+)$");

  void applyTo(Network network) {
    NODES.forEach(node -> network.slowDown(node, link(millis.get(node - 1))));
    network.slowDown(Cluster.SPARE, link(Collections.max(millis)));
  }

  private SlowLink link(int roundTripMillis) {
    return new SlowLink(Duration.ofMillis(roundTripMillis), lossPercent / 2.0);
  }

  int longestMillis() {
    return Math.max(between(1, 2), Math.max(between(1, 3), between(2, 3)));
  }

  private int between(int one, int other) {
    return one == other ? 0 : millis.get(one - 1) + millis.get(other - 1);
  }

  /** Runs {@code simulate} for this network, and returns the keys that it recommends. */
  Map<String, String> recommendedTimings(Path directory) throws IOException {
    StringBuilder table = new StringBuilder("region,1st,2nd,3rd\n");
    for (int from : NODES) {
      table.append(List.of("1st", "2nd", "3rd").get(from - 1));
      NODES.forEach(to -> table.append(',').append(Math.max(1, between(from, to))));
      table.append('\n');
    }
    Files.writeString(directory.resolve("regions.csv"), table);
    String options = "--nodes 3 --rtt-matrix regions.csv --trials 10 --calm-hours 1 --loss ";
    List<String> command =
        NodeJar.command(
            List.of("-XX:TieredStopAtLevel=4", "-Xmx256m"),
            ("simulate " + options + lossPercent + "%").split(" ", -1));
    return SETTING
        .matcher(LoggedProcess.run(directory, command))
        .results()
        .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2)));
  }

  @Override
  public String toString() {
    String roundTrips =
        millis.stream().distinct().count() == 1
            ? String.valueOf(longestMillis())
            : between(1, 2) + "/" + between(1, 3) + "/" + between(2, 3);
    return roundTrips + " ms, " + lossPercent + " % loss";
  }
}
