package io.election.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.process.NodeJar;
import io.election.process.Patiently;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks both dashboards on a real Prometheus, which scrapes three nodes and two replicas. {@code
 * panels.mjs} computes what each panel shows; Grafana itself does not run.
 */
@Tag("long")
class GrafanaPanelsIT {

  private static final Path SOURCES = Path.of("src/test/grafana");

  private final Dashboard cluster = new Dashboard("election", "node ", 3);
  private final Dashboard application = new Dashboard("application", "shop-", 2);
  private final long startSeconds = Instant.now().getEpochSecond();

  @TempDir private Path directory;
  @AutoClose private Prometheus prometheus;

  @BeforeEach
  void start() throws IOException {
    for (String file : List.of("package.json", "package-lock.json", "panels.mjs")) {
      Files.copy(SOURCES.resolve(file), directory.resolve(file));
    }
    Program.assumeInstalled("npm")
        .run(directory, "ci", "--ignore-scripts", "--no-audit", "--prefer-offline");
    prometheus =
        new Prometheus(directory.resolve("prometheus"), List.of(), UnaryOperator.identity());
    prometheus.scrapeJobs(Map.of("election", cluster.ports, "shop", application.ports));
    for (int id = 1; id <= cluster.ports.size(); id++) {
      cluster.processes.add(
          NodeJar.run(
              directory,
              NodeJar.node(
                  id, cluster.ports, "-Delection.timeout.min=3s", "-Delection.timeout.max=5s")));
    }
    String urls =
        cluster.ports.stream()
            .map(port -> "http://127.0.0.1:" + port)
            .collect(Collectors.joining(","));
    for (int port : application.ports) {
      List<String> command =
          LocalHost.java(
              "-cp",
              System.getProperty("java.class.path"),
              MeteredReplica.class.getName(),
              String.valueOf(port),
              urls);
      application.processes.add(new LoggedProcess(command, directory.resolve(port + ".log")));
    }
  }

  @AfterEach
  void stop() {
    application.processes.forEach(LoggedProcess::close);
    cluster.processes.forEach(LoggedProcess::close);
  }

  @Test
  void everyPanelIsRightThroughAKillAndALostMajority() {
    cluster.awaitLeader();
    application.awaitLeader();

    application.killLeader();
    application.awaitLeader();
    cluster.killLeader();
    cluster.awaitLeader();

    cluster.killLeader();
    cluster.awaitNoLeader();
    application.awaitNoLeader();

    stop();
    eventually(() -> assertThat(cluster.panels()).contains("Leader: no data (text)"));
    eventually(() -> assertThat(application.panels()).contains("Leader: no data (text)"));
  }

  private static void eventually(ThrowingRunnable assertion) {
    Patiently.await().pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
  }

  /** A dashboard, and the processes that it shows. Their numbers begin at 1. */
  private final class Dashboard {
    private final String name;
    private final String row;
    private final List<Integer> ports;
    private final List<LoggedProcess> processes = new ArrayList<>();

    Dashboard(String name, String row, int size) {
      this.name = name;
      this.row = row;
      this.ports = Ports.consecutive(size);
    }

    void killLeader() {
      processes.get(Patiently.await().until(this::leader, id -> id > 0) - 1).kill();
    }

    void awaitLeader() {
      eventually(
          () -> {
            int leader = leader();
            assertThat(leader).as("the leader").isPositive();
            assertPanels(leader);
          });
    }

    void awaitNoLeader() {
      eventually(() -> assertPanels(0));
    }

    /** The file has a line for each panel, which is its text or a regular expression. */
    private void assertPanels(int leader) {
      String others = leader == 0 ? "knows no leader (red)" : "follows (blue)";
      String expected =
          LocalHost.read(SOURCES.resolve(name + ".txt"))
              .replace("$LEADER", leader == 0 ? "nobody (red)" : row + leader + " (green)")
              .replace(
                  "$ROLES",
                  rows(
                      ids(),
                      id -> row + id + " " + state(id, id == leader ? "leads (green)" : others)))
              .replace("$HEARD", rows(ids(), this::heardBy))
              .replace("$ALIVE", String.valueOf(ids().filter(this::isAlive).count()));
      String otherCase = leader == 0 ? "[leader] " : "[no leader] ";
      List<String> panels = panels();
      assertLinesMatch(
          expected
              .lines()
              .filter(line -> !line.startsWith(otherCase))
              .map(line -> line.replaceFirst("^\\[.*?] ", ""))
              .toList(),
          panels,
          String.join("\n", panels));
    }

    private String heardBy(int id) {
      return rows(
          ids().filter(peer -> peer != id),
          peer ->
              id
                  + " hears "
                  + peer
                  + " "
                  + state(id, isAlive(peer) ? "heard (green)" : "not heard (red)"));
    }

    private String state(int id, String ifAlive) {
      return isAlive(id) ? ifAlive : "gap";
    }

    private static String rows(IntStream ids, IntFunction<String> text) {
      return ids.mapToObj(text).collect(Collectors.joining("; "));
    }

    /** Asks the processes themselves; 0 if none leads. */
    private int leader() {
      return ids()
          .filter(this::isAlive)
          .filter(
              id ->
                  LocalHost.sum(
                          LocalHost.page(ports.get(id - 1), "/q/metrics"), "election_leader\\{")
                      == 1)
          .findFirst()
          .orElse(0);
    }

    private IntStream ids() {
      return IntStream.rangeClosed(1, ports.size());
    }

    private boolean isAlive(int id) {
      return processes.get(id - 1).isAlive();
    }

    List<String> panels() {
      String file = OperationsFiles.path("grafana/" + name + ".json").toString();
      return Program.assumeInstalled("node")
          .run(
              directory,
              "--no-warnings",
              "panels.mjs",
              file,
              prometheus.url(),
              String.valueOf(startSeconds))
          .lines()
          .toList();
    }
  }
}
