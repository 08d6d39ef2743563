package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipLost;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An observer of the start throws in a packaged client, while the client leads and a call runs. */
@Tag("long")
class PackagedFailedStartTest {

  @RegisterExtension
  static final QuarkusProdModeTest APPLICATION =
      new QuarkusProdModeTest()
          .withApplicationRoot(classes -> classes.addClass(Shop.class))
          .setForcedDependencies(
              List.of(Dependency.of("io.quarkus", "quarkus-scheduler", Version.getVersion())))
          .setRun(false);

  private final int port = Ports.free();
  private final List<LoggedProcess> processes = new ArrayList<>();

  @TempDir private Path directory;

  @ProdBuildResults private ProdModeTestResults built;

  @Singleton
  public static class Shop {

    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();

    void start(@Observes StartupEvent startup, @Named("${shop:shop}") Election election) {
      String edition = System.getProperty("edition");
      if (edition.equals("lives-on")) {
        ApplicationLifecycleManager.setDefaultExitCodeHandler((code, failure) -> liveOn());
      }
      if (edition.equals("lives-on") || edition.equals("exits")) {
        election.subscribe(
            event -> System.out.println(event instanceof LeadershipLost ? "heard the loss" : ""));
        election.whenLeader().toCompletableFuture().join();
        new Thread(this::export).start();
        begun.join();
        throw new IllegalStateException("the start fails");
      }
    }

    private static void liveOn() {
      System.out.println("the exit handler runs");
      while (true) {
        LockSupport.park();
      }
    }

    /** Runs until the test types a line. */
    @LeaderOnly(value = "${shop:shop}", onFollower = OnFollower.SKIP)
    void export() {
      begun.complete(true);
      try {
        System.out.println("read " + System.in.read());
        System.out.println("exported, lease: " + LeaderCall.current().mayWork());
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    @Scheduled(every = "1s")
    @LeaderOnly("${shop:shop}")
    void sweep() {
      System.out.println("swept");
    }
  }

  @BeforeEach
  void startCluster() {
    start(
            "node",
            "-Dnode.id=1",
            "-Delection.members.1=127.0.0.1:" + port,
            "-Dshop=other",
            "-Delection.named.max-ttl=10m",
            "-Delection.timeout.min=4s",
            "-Delection.timeout.max=5s")
        .awaitOutput("swept");
  }

  @AfterEach
  void killAll() {
    processes.forEach(LoggedProcess::kill);
  }

  @Test
  void clientThatLivesOnDrainsAndThenReleases() {
    LoggedProcess failed = startClient("lives-on");
    failed.awaitOutput("the exit handler runs");
    LoggedProcess healthy = startClient("healthy");
    healthy.awaitOutput("waits for its turn");
    assertThat(healthy.output()).doesNotContain("swept");

    failed.type("");

    failed.awaitOutput("exported, lease: true");
    healthy.awaitOutput("swept");
    failed.awaitOutput("heard the loss");
    failed.assertAlive();
  }

  @Test
  void exitDoesNotWaitForTheDrain() {
    LoggedProcess failed = startClient("exits");

    assertThat(failed.exitCode()).isEqualTo(1);
    assertThat(failed.output()).contains("the start fails").doesNotContain("exported");
  }

  private LoggedProcess startClient(String edition) {
    return start(
        edition,
        "-Dquarkus.http.host=127.0.0.1",
        "-Dquarkus.http.port=0",
        "-Delection.client.urls=http://127.0.0.1:" + port);
  }

  /** Neither a lease nor a drain ends by itself within the time of a test. */
  private LoggedProcess start(String edition, String... settings) {
    List<String> command = new ArrayList<>(LocalHost.java(settings));
    command.addAll(
        List.of(
            "-Dedition=" + edition,
            "-Delection.client.ttl=10m",
            "-Delection.drain-timeout=10m",
            "-jar",
            built.getBuiltArtifactPath().toAbsolutePath().toString()));
    LoggedProcess process =
        new LoggedProcess(
            new ProcessBuilder(command).directory(directory.toFile()),
            directory.resolve(edition + ".log"));
    processes.add(process);
    return process;
  }
}
