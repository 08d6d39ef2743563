package io.election.engines;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The job of a Boot jar fills the heap, fails and frees it (rule S5). The logs stay in {@code
 * target/heap}.
 */
@Tag("long")
@Timeout(900)
class FullHeapIT {

  private static final int FILLS = Integer.getInteger("fills", 3);

  @TempDir private static Path directory;
  private static Path jar;

  @AutoClose private Server.Database database;
  @AutoClose private LoggedProcess replica;

  @BeforeAll
  static void build() throws Exception {
    jar = new BootBuild(directory, Kind.HEAP).jar(Kind.HEAP);
  }

  private void start(String name, String... keys) throws IOException {
    database = new Server.Database();
    List<String> command =
        LocalHost.java("-Xmx64m", "-Dspring.datasource.url=" + database.primary().url("postgres"));
    Stream.of(keys).forEach(key -> command.add("-D" + key));
    command.addAll(List.of("-jar", jar.toString()));
    Path log = Files.createDirectories(Path.of("target", "heap")).resolve(name + ".txt");
    replica = new LoggedProcess(command, Files.writeString(log, ""));
    replica.awaitOutput("WORKED");
    replica.awaitOutput("TASK began");
  }

  @Test
  void recordedJobGoesOn() throws IOException {
    start("recorded");
    everythingGoesOn();
  }

  @Test
  void clientOfADatabaseGoesOn() throws IOException {
    start("database", "election.schedule.store=none");
    everythingGoesOn();
  }

  @Test
  void clientOfEtcdGoesOn() throws IOException {
    try (EtcdServers etcd = Server.Etcd.started(1)) {
      start(
          "etcd",
          "election.schedule.store=none",
          "election.engine=etcd",
          "election.etcd.endpoints=" + etcd.addresses());
      everythingGoesOn();
    }
  }

  /** The JDK's HTTP client does not survive an error on its own thread. */
  @Test
  void clientOfKubernetesGoesOnOrTurnsUnhealthy() throws IOException {
    try (LeaseApi api = new LeaseApi()) {
      start(
          "kubernetes",
          "election.schedule.store=none",
          "election.engine=kubernetes",
          "kubernetes.master=" + api.address(),
          "kubernetes.namespace=shop",
          "kubernetes.auth.tryKubeConfig=false",
          "kubernetes.auth.tryServiceAccount=false");
      worksOrReports("cannot work with its server");
    }
  }

  @Test
  void memberGoesOnOrTurnsUnhealthy(@TempDir Path data) throws IOException {
    start(
        "member",
        "election.engine=raft",
        "node.id=1",
        "election.members.1=127.0.0.1:" + Ports.free(),
        "election.data-dir=" + data);
    worksOrReports("restart this node");
  }

  private void everythingGoesOn() {
    for (int fill = 0; fill < FILLS; fill++) {
      awaitAfter("fill", "FREED");
      awaitAfter("status", "WORKED");
      // A new leadership needs the threads of leases, events, tasks and the log.
      awaitAfter("release", "HEARD LeadershipAcquired", "TASK began", "leads orders, with token");
      awaitAfter("status", "WORKED");
    }
  }

  private void worksOrReports(String impediment) {
    awaitAfter("fill", "FREED");
    int printed = replica.output().length();
    replica.await(
        () -> {
          awaitAfter("status", "STATUS");
          List<String> lines = replica.output().substring(printed).lines().toList();
          // So many runs outlast the lease from before.
          return Collections.frequency(lines, "WORKED") > 6
              || lines.stream()
                  .anyMatch(
                      line -> line.startsWith("STATUS leads=false") && line.contains(impediment));
        });
  }

  private void awaitAfter(String input, String... texts) {
    int printed = replica.output().length();
    replica.type(input);
    for (String text : texts) {
      Awaiting.await(
          text + " follows " + input + " in target/heap",
          Duration.ofSeconds(90),
          () -> replica.output().indexOf(text, printed) >= 0);
    }
  }
}
