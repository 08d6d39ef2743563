package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.process.SecuredCluster.Way;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes in the procedures of the guides, and what real nodes and commands say about them. */
@Tag("long")
class ForewarningIT {

  @TempDir private Path directory;

  private SecuredCluster founded(Way way) {
    SecuredCluster cluster = new SecuredCluster(directory, way);
    try {
      cluster.found(NodeJar.PATH);
      return cluster;
    } catch (RuntimeException | AssertionError failure) {
      cluster.close();
      throw failure;
    }
  }

  private static void assertToldEverywhere(SecuredCluster cluster, int id, String warning) {
    cluster.await("node " + id + " warns", () -> cluster.node(id).output().contains(warning));
    assertThat(cluster.order(0, "status").output()).contains("warning: " + warning);
    assertThat(cluster.order(0, "doctor --samples 3").output()).contains(warning);
    assertThat(warnings(cluster, id)).isPositive();
  }

  private static double warnings(SecuredCluster cluster, int id) {
    return cluster
        .get(id, "/q/metrics")
        .map(HttpResponse::body)
        .orElseThrow()
        .lines()
        .filter(line -> line.startsWith("election_warnings{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private static List<String> without(String word, List<String> settings) {
    return settings.stream().filter(line -> !line.contains(word)).toList();
  }

  @Test
  void newMemberWithoutUsersIsReportedUntilItHasThem() {
    try (SecuredCluster cluster = founded(Way.SECRET_AND_PASSWORDS)) {
      // The command says this only if a node leads just then, and a new cluster may elect again.
      cluster.await(
          "a repeated init has nothing to do",
          () -> cluster.order(1, "members init").errors().contains("nothing to do"));
      cluster.start(4, NodeJar.PATH, without("users.embedded", cluster.settings(4)));
      cluster.node(4).awaitOutput("started in");

      LoggedProcess add = cluster.order(0, "members add 4=" + cluster.address(4));

      assertThat(add.errors()).contains("warning: the logins of node 4 differ");
      assertToldEverywhere(cluster, 1, "the logins of node 4 differ from those of nodes 1, 2, 3");
      cluster.stop(4);
      cluster.start(4);
      cluster.awaitReady(4);
      cluster.await("the warning ends", () -> warnings(cluster, 1) + warnings(cluster, 4) == 0);
    }
  }

  @Test
  void memberThatReadsRolesFromAnotherClaimIsReported() {
    try (SecuredCluster cluster = founded(Way.SECRET_AND_TOKENS)) {
      cluster.letLead(1);
      List<String> settings = new ArrayList<>(cluster.settings(3));
      settings.add("quarkus.oidc.roles.role-claim-path=permissions");

      cluster.stop(3);
      cluster.start(3, NodeJar.PATH, settings);

      assertToldEverywhere(cluster, 1, "the logins of node 3 differ");
    }
  }

  @Test
  void certificateThatExpiresSoonIsReportedUntilItIsRenewed() {
    try (SecuredCluster cluster = founded(Way.CERTIFICATES)) {
      cluster.issueCertificate(2, Duration.ofHours(1));

      assertToldEverywhere(
          cluster, 2, "node 2 needs the certificate of n2.test, node-2, which expires");
      cluster.issueCertificate(2, Duration.ofDays(30));
      cluster.await("the warning ends", () -> warnings(cluster, 2) == 0);
    }
  }

  /** It accepts the others' secret and so follows, but they refuse its own. */
  @Test
  void followerThatCouldGetNoVoteIsReported() {
    try (SecuredCluster cluster = founded(Way.SECRET_AND_PASSWORDS)) {
      cluster.letLead(1);
      cluster.write("early", "a secret that comes too early\n" + SecuredCluster.SECRET);

      restartWithSecret(cluster, 3, "early");

      assertToldEverywhere(cluster, 3, "node 3 cannot call node 2");
    }
  }

  private void restartWithSecret(SecuredCluster cluster, int id, String file) {
    List<String> settings = new ArrayList<>(without("shared-secret-file", cluster.settings(id)));
    settings.add("election.security.shared-secret-file=" + directory.resolve(file));
    cluster.stop(id);
    cluster.start(id, NodeJar.PATH, settings);
  }

  @Test
  void followerWithAnotherSecretIsNeverReady() {
    try (SecuredCluster cluster = founded(Way.SECRET_AND_PASSWORDS)) {
      cluster.write("other", "the secret of another cluster");

      restartWithSecret(cluster, 3, "other");

      cluster.await(
          "its status gives the cause",
          () -> {
            cluster
                .get(3, "/q/health/ready")
                .ifPresent(ready -> assertThat(ready.statusCode()).isEqualTo(503));
            return cluster.node(3).output().contains("hears no majority");
          });
    }
  }

  @Test
  void membersWithAndWithoutTlsSaySo() {
    try (SecuredCluster cluster = founded(Way.EVERYTHING_ON_STREAM)) {
      cluster.letLead(1);
      for (String transport : List.of("rest", "stream")) {
        for (int id : SecuredCluster.FIRST) {
          cluster.kill(id);
          List<String> settings = new ArrayList<>(without("transport", cluster.settings(id)));
          settings.add("election.transport=" + transport);
          cluster.start(id, NodeJar.PATH, id == 3 ? settings : without("tls", settings));
        }

        cluster.await("node 3 says why", () -> cluster.node(3).output().contains("without TLS"));
        cluster.await("a leader says why", () -> cluster.toString().contains("does not reach"));

        assertThat(cluster.toString()).doesNotContainPattern("[0-9a-f]{40}");
      }
    }
  }

  @Test
  void twoLostDirectoriesGetOneVerdict() {
    try (SecuredCluster cluster = founded(Way.NOTHING)) {
      List.of(2, 3).forEach(cluster::kill);
      for (int id : List.of(2, 3)) {
        LocalHost.delete(cluster.home(id).resolve("data"));
        cluster.start(id);
      }
      List.of(2, 3).forEach(id -> cluster.node(id).awaitOutput("another data directory"));
      cluster.await("nobody leads", () -> cluster.status(1).orElseThrow().leaderId() == null);

      for (LoggedProcess command :
          List.of(cluster.order(4, "status"), cluster.order(1, "doctor --samples 3"))) {
        assertThat(command.output())
            .containsOnlyOnce("no leader can be elected: nodes 2, 3")
            .contains("force-new-cluster")
            .doesNotContain("admits this one", "firewalls");
      }
    }
  }

  @Test
  void programThatKeepsFailingMovesWithoutTheRoleAdmin() {
    try (SecuredCluster cluster = founded(Way.SECRET_AND_PASSWORDS)) {
      cluster.letLead(2);
      for (int failures = 0; failures < 3; failures++) {
        assertThat(cluster.leader()).contains(2);
        LoggedProcess run =
            cluster.command(NodeJar.PATH, "shop", List.of(2), List.of("run"), "--", "false");
        assertThat(run.exitCode()).as(run.report()).isEqualTo(1);
      }

      cluster.await("node 3 leads", () -> cluster.leader().filter(id -> id == 3).isPresent());

      assertThat(cluster.node(2).output()).contains("three times in a row", "--ignore-failures");
    }
  }

  @Test
  void programWhoseFailuresAreIgnoredMovesNothing() {
    try (SecuredCluster cluster = founded(Way.NOTHING)) {
      cluster.letLead(2);
      assertIgnoredFailuresMoveNothing(cluster, 2);

      cluster.stop(1);
      Path released = Path.of(System.getProperty("released.jar", NodeJar.PATH.toString()));
      cluster.start(1, released, cluster.settings(1));
      cluster.letLead(1);
      assertIgnoredFailuresMoveNothing(cluster, 1);
    }
  }

  private static void assertIgnoredFailuresMoveNothing(SecuredCluster cluster, int leader) {
    List<String> words = List.of("run", "--ignore-failures", "--no-wait");
    for (int failures = 0; failures < 4; failures++) {
      LoggedProcess run = cluster.command(NodeJar.PATH, "", List.of(leader), words, "--", "false");
      assertThat(run.exitCode()).as(run.report()).isEqualTo(1);
      assertThat(run.errors()).contains("false starts");
    }

    assertThat(cluster.leader()).contains(leader);
    assertThat(cluster.node(leader).output()).doesNotContain("three times in a row");
  }

  @Test
  void programThatIsAskedToStopHasNotFailed() {
    try (SecuredCluster cluster = founded(Way.NOTHING)) {
      cluster.letLead(2);
      for (int stops = 0; stops < 4; stops++) {
        LoggedProcess run =
            cluster.command(
                NodeJar.PATH,
                "",
                List.of(2),
                List.of("run"),
                "--",
                "sh",
                "-c",
                "echo up; exec sleep 99");
        run.awaitOutput("up");
        run.stop();
      }

      assertThat(cluster.leader()).contains(2);
      assertThat(cluster.node(2).output()).doesNotContain("three times in a row");
    }
  }
}
