package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code java -jar distribution/node.jar}, as the documentation writes it. */
class NodeJarIT {

  private static final List<String> QUICK =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", ClassDataArchive.option());

  @TempDir private Path directory;

  @BeforeEach
  void lookLikeTheRepositoryRoot() throws IOException {
    Files.createDirectory(directory.resolve("distribution"));
    Files.createSymbolicLink(directory.resolve("distribution/node.jar"), NodeJar.PATH);
  }

  @Test
  void theToolsOfTheJdkCanReadAndUpdateIt() throws IOException {
    try (JarInputStream jar = new JarInputStream(Files.newInputStream(NodeJar.PATH))) {
      assertThat(jar.getManifest().getMainAttributes().getValue("Main-Class"))
          .isEqualTo("io.election.node.Main");
    }
    Files.copy(NodeJar.PATH, directory.resolve("copy.jar"));
    Files.writeString(directory.resolve("added.txt"), "added");

    LoggedProcess.run(directory, List.of(LocalHost.jdk("jar"), "uf", "copy.jar", "added.txt"));

    assertThat(LoggedProcess.run(directory, LocalHost.java("-jar", "copy.jar", "--help")))
        .contains("status");
  }

  /** On the ports that the documentation names, which everybody on this machine shares. */
  @Test
  void startsOneNodeExactlyAsWritten() throws IOException {
    for (int port : List.of(7101, 7102, 7103)) {
      Patiently.await("127.0.0.1:%d is in use; this test needs it free".formatted(port))
          .until(() -> Ports.isFree(port));
    }
    try (LoggedProcess node = java("-jar", "distribution/node.jar", "-Dnode.id=2")) {
      assertThat(answer(7102).role()).isNotEqualTo("LEADER");
      HttpResponse<String> leader = NodeAnswer.get(7102, "/leader");
      assertThat(leader.statusCode()).isEqualTo(503);
      assertThat(leader.body()).isEqualTo("{\"leaderId\":null,\"leaderAddress\":null,\"term\":0}");
      assertThat(node.isAlive()).isTrue();
    }
  }

  @Test
  void aProfileSwitchesTheStoreAndTheRecordMovesWithIt() {
    int port = Ports.consecutive(1).get(0);
    String[] member = {"-Dnode.id=2", "-Delection.members.2=127.0.0.1:" + port};
    long firstTerm;
    long secondTerm;
    try (LoggedProcess node = quickJava("-jar", "distribution/node.jar", member[0], member[1])) {
      firstTerm = awaitLeader(port).term();
    }
    try (LoggedProcess node =
        quickJava("-jar", "distribution/node.jar", member[0], member[1], "-Dquarkus.profile=h2")) {
      secondTerm = awaitLeader(port).term();
      assertThat(secondTerm).isGreaterThan(firstTerm);
      node.awaitOutput("node 2 moved its record from store file to store h2 in data/node-2");
    }
    try (LoggedProcess node =
        quickJava(
            "-jar", "distribution/node.jar", member[0], member[1], "-Dquarkus.profile=file")) {
      assertThat(awaitLeader(port).term()).isGreaterThan(secondTerm);
      assertThat(node.output())
          .containsPattern(
              "node 2 restored term \\d+, vote for node 2 from store file in data/node-2");
    }
  }

  @Test
  void serialCollectorMovesTheObjectsOfTheStartBeforeTheNodeLeads() {
    String member = "-Delection.members.1=127.0.0.1:" + Ports.consecutive(1).get(0);
    try (LoggedProcess node =
        quickJava("-Xlog:gc", "-jar", "distribution/node.jar", "-Dnode.id=1", member)) {
      node.awaitOutput("this node leads");

      assertThat(node.output()).containsSubsequence("Pause Full (System.gc())", "this node leads");
    }
  }

  @Test
  void logsJsonWithDateAndZoneOnRequest() throws IOException {
    int port = Ports.consecutive(1).get(0);
    try (LoggedProcess node =
        quickJava(
            "-jar",
            "distribution/node.jar",
            "-Dnode.id=1",
            "-Delection.members.1=127.0.0.1:" + port,
            "-Dquarkus.log.console.json.enabled=true")) {
      awaitLeader(port);

      String line =
          node.output()
              .lines()
              .filter(each -> each.contains("starts fresh"))
              .findFirst()
              .orElseThrow();
      assertThat(OffsetDateTime.parse(new ObjectMapper().readTree(line).path("timestamp").asText()))
          .isNotNull();
    }
  }

  /** As in a container with a read-only file system. */
  @Test
  void startsWhereItCanWriteToItsDataDirectoryAlone() {
    int port = Ports.consecutive(1).get(0);
    try (LoggedProcess node =
        quickJava(
            "-Djava.io.tmpdir=/proc/nowhere",
            "-jar",
            "distribution/node.jar",
            "-Dnode.id=1",
            "-Delection.members.1=127.0.0.1:" + port)) {
      awaitLeader(port);
      assertThat(node.isAlive()).isTrue();
    }
  }

  @Test
  void takesSettingsFromEverywhereAndOneBeforeTheJarWins() {
    List<Integer> ports = Ports.consecutive(2);
    try (LoggedProcess node =
        java(
            Map.of("ELECTION_CLUSTER_ID", "blue", "ELECTION_URL", "http://127.0.0.1:1"),
            List.of(
                "-Dnode.id=1",
                "-jar",
                "distribution/node.jar",
                "-Dnode.id=2",
                "--election.members.1=127.0.0.1:" + ports.get(0),
                "-Delection.members.2=127.0.0.1:" + ports.get(1)))) {
      assertThat(answer(ports.get(0)).nodeId()).isEqualTo(1);
      assertThat(node.output()).contains("node 1 starts fresh");
    }
  }

  /** Starts {@code java} without any flags of the tests. */
  private LoggedProcess java(Map<String, String> environment, List<String> arguments) {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, LocalHost.jdk("java"));
    return LoggedProcess.start(directory, environment, command);
  }

  private LoggedProcess java(String... arguments) {
    return java(Map.of(), List.of(arguments));
  }

  /** With less to compile and to load. */
  private LoggedProcess quickJava(String... arguments) {
    List<String> all = new ArrayList<>(QUICK);
    all.addAll(List.of(arguments));
    return java(Map.of(), all);
  }

  private static NodeAnswer answer(int port) {
    return Patiently.await()
        .until(() -> NodeAnswer.of(port), java.util.Optional::isPresent)
        .orElseThrow();
  }

  private static NodeAnswer awaitLeader(int port) {
    return Patiently.await()
        .until(() -> NodeAnswer.of(port), answer -> answer.filter(NodeAnswer::isLeader).isPresent())
        .orElseThrow();
  }
}
