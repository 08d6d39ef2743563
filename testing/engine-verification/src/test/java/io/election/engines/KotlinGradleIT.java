package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Spring Boot application in Kotlin, which the {@code gradle} on the path builds. */
@Tag("long")
@Timeout(600)
class KotlinGradleIT {

  private static final Path SOURCES = Path.of("src/test/gradle");

  @TempDir private static Path directory;

  @BeforeAll
  @Timeout(1200)
  static void buildJar() throws Exception {
    OutsideBuild ours = new OutsideBuild(directory);
    for (String file : List.of("settings.gradle.kts", "build.gradle.kts")) {
      Files.copy(SOURCES.resolve(file), directory.resolve(file));
    }
    Files.copy(
        SOURCES.resolve("Orders.kt"),
        Files.createDirectories(directory.resolve("src/main/kotlin")).resolve("Orders.kt"));
    LoggedProcess.run(
        directory,
        List.of(
            "env",
            "JAVA_HOME=" + System.getProperty("java.home"),
            "gradle",
            "--no-daemon",
            "--quiet",
            "-Dorg.gradle.jvmargs=-Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ReservedCodeCacheSize=160m",
            "-Pkotlin.compiler.execution.strategy=in-process",
            "-PelectionRepository=" + ours.repository(),
            "-PelectionVersion=" + ours.version(),
            "bootJar"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocking", "suspending"})
  void jobRunsOnOneReplicaAndMovesAtAStop(String job) throws Exception {
    try (Server.Database database = new Server.Database();
        BootReplica first = start(job, database)) {
      first.awaitNextRun();
      try (BootReplica second = start(job, database)) {
        second.awaitReady();
        first.awaitNextRun();
        first.awaitNextRun();
        assertThat(second.runs()).isEmpty();

        first.stop();

        assertThat(second.awaitNextRun()).isGreaterThan(first.lastRun().token());
        assertThat(first.runs()).extracting(BootReplica.Run::outcome).containsOnly("written");
        BootReplica.assertNoOverlap(List.of(first, second));
        assertThat(first.output() + second.output()).doesNotContain("\tat ", "internals");
      }
    }
  }

  private static BootReplica start(String job, Server.Database database) throws Exception {
    return new BootReplica(
        directory.resolve("build/libs/orders.jar"),
        directory,
        List.of(
            "spring.profiles.active=" + job,
            "spring.datasource.url=" + database.primary().url("postgres")));
  }
}
