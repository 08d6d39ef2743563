package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.engines.BootBuild.Variant;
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

/** One jar of the starter works in both lines of Spring Boot. */
@Timeout(300)
class SpringBootIT {

  private static final Variant OLD = new Variant(BootBuild.BOOT_3, Kind.WEB);
  private static final Variant NEW = new Variant(BootBuild.BOOT_4, Kind.WEB);

  /** Boot 3.5 itself has no JSpecify, so this version shows every jar that we could add. */
  private static final Variant WITHOUT_US = new Variant(BootBuild.BOOT_3, Kind.BASELINE);

  @TempDir private static Path directory;
  private static BootBuild build;

  @BeforeAll
  @Timeout(900)
  static void buildJars() throws Exception {
    build = new BootBuild(directory, List.of(OLD, NEW, WITHOUT_US));
  }

  @Test
  void starterAddsOnlyOurJarsAndChangesNoVersion() throws Exception {
    List<String> others = new ArrayList<>(build.libraries(OLD));
    others.removeIf(
        jar -> jar.matches("(election-.*|engine-jdbc|storage-file|transport-stream)-.*"));

    assertThat(others).containsExactlyInAnyOrderElementsOf(build.libraries(WITHOUT_US));
  }

  @Test
  void replicasOnBoot3AndBoot4HandOverToEachOther() throws Exception {
    List<Integer> ports = Ports.consecutive(2);
    try (Server.Database database = new Server.Database();
        BootReplica old = start(OLD, database, ports.get(0))) {
      long token = old.awaitNextRun();
      try (BootReplica next = start(NEW, database, ports.get(1))) {
        next.awaitReady();
        awaitActuator(old, ports.get(0), true);
        awaitActuator(next, ports.get(1), false);
        new ActuatorRoutes(ports.get(0)).check(false);
        new ActuatorRoutes(ports.get(1)).check(true);

        assertThat(transfer(ports.get(0), NEW)).as("read-only by default").isEqualTo(405);
        assertThat(transfer(ports.get(1), NEW)).isEqualTo(204);
        assertThat(next.awaitNextRun()).isGreaterThan(token);
        next.stop();
        old.await(() -> old.lastRun().token() > next.lastRun().token());

        BootReplica.assertNoOverlap(List.of(old, next));
        assertThat(old.output() + next.output()).doesNotContain("\tat ", "not eligible");
      }
    }
  }

  private static BootReplica start(Variant variant, Server.Database database, int port)
      throws Exception {
    return new BootReplica(
        build.jar(variant),
        directory,
        List.of(
            "spring.datasource.url=" + database.primary().url("postgres"),
            "spring.sql.init.mode=always",
            "election.client.name=" + variant.name(),
            variant.equals(NEW) ? "management.endpoint.election.access=unrestricted" : "unused=",
            "server.port=" + port));
  }

  private static int transfer(int port, Variant to) throws Exception {
    return HttpCalls.post(port, "/actuator/election", "{\"to\":\"" + to.name() + "\"}")
        .statusCode();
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
