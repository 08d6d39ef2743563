package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node that cannot start says why in one line that names the culprit and the way out, and changes
 * nothing.
 */
class StartRefusalIT {

  private static final Path REFERENCE = Path.of("..", "docs", "reference", "error-messages.md");

  /** The beginnings of the refusals that the reference explains. Tests below provoke each. */
  private static final Set<String> EXPLAINED =
      Set.of(
          "node.id=4 is not a member:",
          "election.last-words=on is not possible:",
          "data/node-1 is in use by another process;",
          "election.members.1=10.0.0.1:7101 is not on the loopback interface,");

  @TempDir private Path directory;

  /** One for each place in the code that refuses. */
  static Stream<Arguments> misconfigurations() {
    return Stream.of(
        Arguments.of("an id that is no number", List.of("-Dnode.id=two"), "node.id='two'"),
        Arguments.of(
            "heartbeats too rare",
            List.of("-Dnode.id=1", "-Delection.heartbeat-interval=300ms"),
            "election.heartbeat-interval x 3 <= election.timeout.min: 300 ms x 3 > 500 ms"),
        Arguments.of(
            "an unknown key",
            List.of("-Dnode.id=1", "-Delection.hartbeat-interval=50ms"),
            "unknown key election.hartbeat-interval"),
        Arguments.of(
            "an unknown storage",
            List.of("-Dnode.id=1", "-Delection.storage=disk"),
            "election.storage='disk' is not a store on the class path; there are file, h2"),
        Arguments.of(
            "strangers in reach",
            List.of("-Dnode.id=1", "-Delection.members.1=10.0.0.1:7101"),
            "election.members.1=10.0.0.1:7101 is not on the loopback interface, so strangers could"
                + " upset the election; set election.security.shared-secret-file"),
        Arguments.of(
            "a secret that is not there",
            List.of("-Dnode.id=1", "-Delection.security.shared-secret-file=secret"),
            "election.security.shared-secret-file: secret does not exist"),
        Arguments.of(
            "certificates that are not there",
            List.of("-Dnode.id=1", "-Delection.security.tls-configuration=peers"),
            "election.security.tls-configuration='peers'"));
  }

  /** Others of the same kinds. */
  static Stream<Arguments> moreMisconfigurations() {
    return Stream.of(
        Arguments.of("node.id is missing", List.of("-Delection.priority=1"), "node.id"),
        Arguments.of(
            "an id that is no member",
            List.of("-Dnode.id=4"),
            "node.id=4 is not a member: the members are 1 at 127.0.0.1:7101, 2 at 127.0.0.1:7102,"
                + " 3 at 127.0.0.1:7103; choose one of them or add election.members.4=host:port"),
        Arguments.of(
            "no range of timeouts",
            List.of("-Dnode.id=1", "-Delection.timeout.max=PT0.5S"),
            "election.timeout.min < election.timeout.max: 500 ms >= 500 ms"),
        Arguments.of(
            "calls too long",
            List.of("-Dnode.id=1", "-Delection.rpc-timeout=1s"),
            "election.rpc-timeout < election.timeout.min: 1000 ms >= 500 ms"),
        Arguments.of(
            "too much drift",
            List.of("-Dnode.id=1", "-Delection.max-clock-drift=0.5"),
            "0 <= election.max-clock-drift < 0.5: 0.5"),
        Arguments.of(
            "promises too long",
            List.of("-Dnode.id=1", "-Delection.timeout.ceiling=11s"),
            "election.timeout.ceiling <= 10000 ms: 11000 ms > 10000 ms"),
        Arguments.of(
            "a duration without a unit",
            List.of("-Dnode.id=1", "-Delection.timeout.min=500"),
            "election.timeout.min='500'"),
        Arguments.of(
            "no time for a pause",
            List.of("-Dnode.id=1", "-Delection.timeout.min=3ms"),
            "election.timeout.min='3ms'"),
        Arguments.of(
            "an engine without nodes",
            List.of("-Dnode.id=1", "-Delection.engine=jdbc"),
            "election.engine='jdbc' works without nodes"),
        Arguments.of(
            "an unknown transport",
            List.of("-Dnode.id=1", "-Delection.transport=pigeon"),
            "election.transport='pigeon'"),
        Arguments.of(
            "a priority that is too high",
            List.of("-Dnode.id=1", "-Delection.priority=101"),
            "election.priority='101'"),
        Arguments.of(
            "neither true nor false",
            List.of("-Dnode.id=1", "-Delection.release-on-shutdown=yes"),
            "election.release-on-shutdown='yes'"),
        Arguments.of(
            "neither auto nor on nor off",
            List.of("-Dnode.id=1", "-Delection.last-words=yes"),
            "election.last-words='yes'"),
        Arguments.of(
            "neither secure nor not",
            List.of("-Dnode.id=1", "-Delection.security.insecure=no"),
            "election.security.insecure='no'"),
        Arguments.of(
            "an address that is none",
            List.of("-Dnode.id=1", "-Delection.members.1=127.0.0.1"),
            "election.members.1 is not host:port but '127.0.0.1'; write it like 127.0.0.1:7101"),
        Arguments.of(
            "an address twice",
            List.of(
                "-Dnode.id=1",
                "-Delection.members.1=127.0.0.1:7101",
                "-Delection.members.2=127.0.0.1:7101"),
            "election.members.1 and election.members.2"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("misconfigurations")
  void refusesToStart(String what, List<String> arguments, String culprit) {
    try (LoggedProcess node = NodeJar.run(directory, arguments.toArray(String[]::new))) {
      assertRefused(node, 1, culprit);
    }
    assertThat(directory.resolve("data")).as("nothing was changed").doesNotExist();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("moreMisconfigurations")
  @Tag("long")
  void refusesToStartForEveryReason(String what, List<String> arguments, String culprit) {
    refusesToStart(what, arguments, culprit);
  }

  @Test
  void referenceQuotesTheRefusalsThatItExplains() {
    for (String beginning : EXPLAINED) {
      assertThat(REFERENCE).content(StandardCharsets.UTF_8).contains("| `" + beginning + " …` |");
    }
  }

  @Test
  void showsTheHelpToWhoTypesNothing() {
    try (LoggedProcess node = NodeJar.run(directory)) {
      assertThat(node.exitCode()).isEqualTo(1);
      assertThat(node.output()).contains("Usage: election", "Commands:", "-Dnode.id=2");
      assertThat(node.errors()).doesNotContain("node.id is missing");
    }
  }

  @Test
  void refusesAnUnknownCommandAsWrongUsage() {
    try (LoggedProcess node = NodeJar.run(directory, "-Dnode.id=1", "lead")) {
      assertRefused(node, 2, "lead");
    }
  }

  @Test
  void refusesLastWordsThatNobodyCouldTell() {
    String[] arguments = NodeJar.node(1, Ports.consecutive(1), "-Delection.last-words=on");
    try (LoggedProcess node =
        NodeJar.run(directory, Map.of("PATH", "/nowhere"), List.of(), arguments)) {
      assertRefused(
          node, 1, "election.last-words=on is not possible: there is no sh; write auto or off");
    }
  }

  @Test
  void refusesAPortInUse() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        LoggedProcess node =
            NodeJar.run(directory, NodeJar.node(1, List.of(taken.getLocalPort())))) {
      assertRefused(
          node,
          1,
          taken.getLocalPort()
              + " is in use or not an address of this machine; stop what listens there");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "h2"})
  void refusesADataDirectoryInUse(String storage) {
    List<Integer> ports = Ports.consecutive(1);
    String profile = "-Dquarkus.profile=" + storage;
    try (LoggedProcess first = NodeJar.run(directory, NodeJar.node(1, ports, profile))) {
      new ClusterObserver(ports).awaitAgreement(List.of(1));
      try (LoggedProcess second =
          NodeJar.run(directory, NodeJar.node(1, Ports.consecutive(1), profile))) {
        assertRefused(second, 1, "data/node-1 is in use by another process; stop that process");
      }
      assertThat(first.isAlive()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "h2"})
  void refusesADamagedRecord(String storage) throws IOException {
    List<Integer> ports = Ports.consecutive(1);
    String[] arguments = NodeJar.node(1, ports, "-Dquarkus.profile=" + storage);
    try (LoggedProcess node = NodeJar.run(directory, arguments)) {
      new ClusterObserver(ports).awaitAgreement(List.of(1));
    }
    Path record =
        directory
            .resolve("data/node-1")
            .resolve(storage.equals("h2") ? "election.mv.db" : "election.record");
    Files.write(record, new byte[] {1, 2, 3});
    try (LoggedProcess node = NodeJar.run(directory, arguments)) {
      assertRefused(node, 1, record.getFileName() + " is damaged");
      assertThat(node.errors() + node.output())
          .contains("do not restore a backup", "move its directory away and start it again");
    }
    assertThat(Files.readAllBytes(record)).as("T4: left as it is").containsExactly(1, 2, 3);
  }

  private static void assertRefused(LoggedProcess node, int exitCode, String culprit) {
    assertThat(node.exitCode()).isEqualTo(exitCode);
    List<String> lines = new ArrayList<>(node.errors().lines().toList());
    node.output().lines().forEach(lines::add);
    assertThat(lines.stream().filter(line -> !line.contains(" INFO ")).toList())
        .singleElement()
        .asString()
        .contains(culprit);
  }
}
