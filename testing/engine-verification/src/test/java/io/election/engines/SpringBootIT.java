package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The starter works in a packaged Spring Boot application. */
@Timeout(300)
class SpringBootIT {

  @TempDir private static Path directory;
  private static BootBuild build;

  @BeforeAll
  @Timeout(900)
  static void buildJars() throws Exception {
    build = new BootBuild(directory, Kind.WEB, Kind.BASELINE);
  }

  /** Boot has JSpecify itself, so only {@link ConsumerTest} shows that we do not add it. */
  @Test
  void starterAddsOnlyOurJarsAndChangesNoVersion() throws Exception {
    List<String> others = new ArrayList<>(build.libraries(Kind.WEB));
    others.removeIf(
        jar -> jar.matches("(election-.*|engine-jdbc|storage-file|transport-stream)-.*"));

    assertThat(others).containsExactlyInAnyOrderElementsOf(build.libraries(Kind.BASELINE));
  }

  @Test
  void replicasHandOverToEachOther() throws Exception {
    List<Integer> ports = Ports.consecutive(2);
    try (Server.Database database = new Server.Database();
        BootReplica first = start("first", database, ports.get(0))) {
      long token = first.awaitNextRun();
      try (BootReplica next = start("next", database, ports.get(1))) {
        next.awaitReady();
        awaitActuator(first, ports.get(0), true);
        awaitActuator(next, ports.get(1), false);
        new ActuatorRoutes(ports.get(0)).check(false);
        new ActuatorRoutes(ports.get(1)).check(true);

        assertThat(transfer(ports.get(0), "next")).as("read-only by default").isEqualTo(405);
        assertThat(transfer(ports.get(1), "next")).isEqualTo(204);
        assertThat(next.awaitNextRun()).isGreaterThan(token);
        next.stop();
        first.await(() -> first.lastRun().token() > next.lastRun().token());

        BootReplica.assertNoOverlap(List.of(first, next));
        assertThat(first.output() + next.output()).doesNotContain("\tat ", "not eligible");
      }
    }
  }

  private static BootReplica start(String name, Server.Database database, int port)
      throws Exception {
    return new BootReplica(
        build.jar(Kind.WEB),
        directory,
        List.of(
            "spring.datasource.url=" + database.primary().url("postgres"),
            "spring.sql.init.mode=always",
            "election.client.name=" + name,
            name.equals("next") ? "management.endpoint.election.access=unrestricted" : "unused=",
            "server.port=" + port));
  }

  private static int transfer(int port, String to) throws Exception {
    return HttpCalls.post(port, "/actuator/election", "{\"to\":\"" + to + "\"}").statusCode();
  }

  private static void awaitActuator(BootReplica replica, int port, boolean leads) {
    String role = "\"isLeader\":" + leads;
    awaitPage(replica, port, "health", "\"election\":{", role, "\"status\":\"UP\"");
    awaitPage(replica, port, "election", "\"election\":\"orders\"", "\"engine\":\"jdbc\"", role);
    awaitPage(replica, port, "metrics/election.leader", "\"value\":" + (leads ? "1.0" : "0.0"));
  }

  private static void awaitPage(BootReplica replica, int port, String page, String... parts) {
    replica.await(
        () ->
            List.of(parts).stream().allMatch(LocalHost.page(port, "/actuator/" + page)::contains));
  }
}
