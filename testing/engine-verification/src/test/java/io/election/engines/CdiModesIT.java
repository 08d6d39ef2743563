package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two replicas of the Weld SE application in {@code src/test/weld}, on a cluster, on etcd and on
 * Kubernetes. It has no MicroProfile Config, so its keys are system properties.
 */
@Tag("long")
@Timeout(300)
class CdiModesIT {

  private static final List<String> JOBS = List.of("orders", "billing");

  @TempDir private static Path project;
  private static String classPath;

  @TempDir private Path directory;

  @BeforeAll
  @Timeout(900)
  static void buildApplication() throws Exception {
    Path sources = Files.createDirectories(project.resolve("src/main/java/org/acme"));
    Files.copy(Path.of("src/test/weld/Replica.java"), sources.resolve("Replica.java"));
    Files.copy(Path.of("src/test/weld/pom.xml"), project.resolve("pom.xml"));
    Files.createFile(
        Files.createDirectories(project.resolve("src/main/resources/META-INF"))
            .resolve("beans.xml"));
    OutsideBuild build = new OutsideBuild(project);
    build.run(project, "-Delection.version=" + build.version(), "compile");
    classPath =
        project.resolve("target/classes")
            + File.pathSeparator
            + Files.readString(project.resolve("target/class-path.txt"));
  }

  private static final class Replica extends LoggedProcess {

    Replica(List<String> command, Path log) {
      super(command, log);
    }

    /** Returns the highest token with which this job has run here, or 0. */
    long token(String job) {
      return Pattern.compile(job + " ran with token ([0-9]+)\n")
          .matcher(output())
          .results()
          .mapToLong(run -> Long.parseLong(run.group(1)))
          .max()
          .orElse(0);
    }
  }

  private Replica start(String name, String... keys) {
    List<String> command = LocalHost.java(keys);
    command.addAll(List.of("-Delection.client.name=" + name, "-cp", classPath, "org.acme.Replica"));
    return new Replica(command, directory.resolve(name + ".txt"));
  }

  /** The first replica leads, and hands over to the second when it stops. */
  private void handsOver(String engine, String... keys) throws InterruptedException {
    try (Replica first = start("first", keys)) {
      JOBS.forEach(job -> first.await(() -> first.token(job) > 0));
      try (Replica second = start("second", keys)) {
        String follows = "first leads on " + engine;
        // The jobs are called between two such lines.
        second.await(() -> second.output().lines().filter(follows::equals).count() >= 2);
        assertThat(second.output()).doesNotContain(" ran with token");

        first.stop();

        assertThat(first.output()).contains("lost leadership: STOPPED");
        for (String job : JOBS) {
          second.await(() -> second.token(job) > 0);
          assertThat(second.token(job)).isGreaterThan(first.token(job));
        }
      }
    }
  }

  @Test
  void asClientsOfACluster() throws Exception {
    SingleNode.serve(directory, url -> handsOver("raft", "-Delection.client.urls=" + url));
  }

  @Test
  void onEtcd() throws Exception {
    try (EtcdServers etcd = Server.Etcd.started(1)) {
      handsOver("etcd", "-Delection.engine=etcd", "-Delection.etcd.endpoints=" + etcd.addresses());
    }
  }

  @Test
  void onKubernetes() throws Exception {
    try (LeaseApi api = new LeaseApi()) {
      handsOver(
          "kubernetes",
          "-Delection.engine=kubernetes",
          "-Dkubernetes.master=" + api.address(),
          "-Dkubernetes.namespace=shop",
          "-Dkubernetes.auth.tryKubeConfig=false",
          "-Dkubernetes.auth.tryServiceAccount=false");
    }
  }
}
