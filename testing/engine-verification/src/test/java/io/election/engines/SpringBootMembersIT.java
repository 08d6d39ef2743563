package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A platform deploys and replaces three Boot jars by their health, and an operator controls them.
 */
@Tag("long")
@Timeout(1800)
class SpringBootMembersIT {

  @TempDir private Path directory;

  private final List<Integer> ports = Ports.consecutive(6);
  private final List<BootReplica> replicas = new ArrayList<>();

  @AfterEach
  void killReplicas() {
    replicas.forEach(BootReplica::close);
  }

  private String address(int id) {
    return "127.0.0.1:" + ports.get(id - 1);
  }

  /** Returns 0 while the server does not answer. */
  private int readiness(int id) {
    try {
      return HttpCalls.send(
              HttpRequest.newBuilder(
                  URI.create("http://" + address(id + 3) + "/actuator/health/readiness")))
          .statusCode();
    } catch (IOException starting) {
      return 0;
    }
  }

  /** Starts a member with an empty directory, and waits until it is ready. */
  private void deploy(Path jar, int id) throws IOException {
    BootReplica replica =
        new BootReplica(
            jar,
            directory,
            List.of(
                "node.id=" + id,
                "server.port=" + ports.get(id + 2),
                "management.endpoint.health.probes.enabled=true",
                "management.endpoint.health.group.readiness.include=readinessState,election",
                "election.bootstrap=false",
                "election.timeout.min=2s",
                "election.timeout.max=4s",
                "election.security.shared-secret-file=" + directory.resolve("secret"),
                "election.security.protect-reads=true",
                "election.data-dir=" + Files.createTempDirectory(directory, "data"),
                "election.members.1=" + address(1),
                "election.members.2=" + address(2),
                "election.members.3=" + address(3)));
    replicas.add(replica);
    replica.await(() -> replica.isReady() && readiness(id) == 200);
  }

  private String election(String... words) {
    List<String> command = new ArrayList<>(LocalHost.java("-jar", Nodes.jar()));
    command.addAll(List.of(words));
    command.add("--shared-secret-file=" + directory.resolve("secret"));
    IntStream.rangeClosed(1, 3).forEach(id -> command.add("--url=http://" + address(id)));
    return LoggedProcess.run(Path.of("."), command);
  }

  /** A member that has just started is ready before it can take over (rule H2). */
  private boolean transfersTo(int id) {
    try {
      return election("transfer", Integer.toString(id)).contains("node " + id + " leads");
    } catch (AssertionError refused) {
      assertThat(refused).hasMessageContaining("is not ready yet");
      return false;
    }
  }

  @Test
  void membersAreReplacedOneByOneAndOneIsRemoved() throws Exception {
    Path jar = new BootBuild(directory, Kind.MEMBER).jar(Kind.MEMBER);
    Files.writeString(directory.resolve("secret"), "0123456789abcdef");
    for (int id = 1; id <= 3; id++) {
      deploy(jar, id);
    }
    assertThat(election("members", "init")).contains("2 of 3 voters");

    for (int id = 1; id <= 3; id++) {
      replicas.get(id - 1).stop();
      deploy(jar, id);
    }

    LocalHost.await(() -> replicas.stream().skip(3).anyMatch(each -> !each.runs().isEmpty()));
    Awaiting.await("node 3 takes the leadership", () -> transfersTo(3));
    replicas.get(5).awaitNextRun();
    assertThat(election("pause", "1")).contains("is paused");
    assertThat(election("members", "remove", "3"))
        .contains("node 3 was removed; the majority is 2 of 2");
    replicas.get(4).awaitNextRun();
    replicas.get(5).await(() -> readiness(3) == 200);
    BootReplica.assertNoOverlap(replicas);
  }
}
