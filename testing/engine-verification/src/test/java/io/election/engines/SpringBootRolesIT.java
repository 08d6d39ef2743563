package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One jar in the roles web and worker, on PostgreSQL. */
@Tag("long")
@Timeout(1200)
class SpringBootRolesIT {

  @TempDir private Path directory;

  @Test
  void jobRunsWhicheverRoleStartsFirst() throws Exception {
    Path jar = new BootBuild(directory, Kind.WEB).jar(Kind.WEB);
    int port = Ports.free();
    try (Server.Database database = new Server.Database();
        BootReplica web = start(jar, database, "web", port)) {
      web.awaitReady();
      web.await(() -> LocalHost.page(port, "/actuator/health").matches("(?!.*DOWN).*follower.*"));
      web.await(() -> LocalHost.page(port, "/actuator/metrics").contains("election."));

      try (BootReplica worker = start(jar, database, "worker", 0)) {
        worker.awaitNextRun();
        web.await(() -> LocalHost.page(port, "/actuator/election").contains("worker"));
        web.stop();

        try (BootReplica later = start(jar, database, "web", port)) {
          later.awaitReady();
          worker.awaitNextRun();
          worker.stop();
          later.await(
              () -> LocalHost.page(port, "/actuator/election").matches("(?!.*worker).*follower.*"));
          assertThat(web.output() + later.output()).doesNotContain("leads orders");
        }
      }
    }
  }

  private BootReplica start(Path jar, Server.Database database, String role, int port)
      throws IOException {
    return new BootReplica(
        jar,
        directory,
        List.of(
            "spring.profiles.active=" + role,
            "election.client.name=" + role,
            "server.port=" + port,
            "spring.sql.init.mode=always",
            "spring.datasource.url=" + database.primary().url("postgres")));
  }
}
