package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionControl;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client that cannot start says why in one line. */
class ClientRefusalTest {

  @RegisterExtension
  static final QuarkusProdModeTest APPLICATION =
      new QuarkusProdModeTest()
          .withApplicationRoot(classes -> classes.addClass(Sweeper.class))
          .setRun(false);

  @TempDir private File directory;

  @ProdBuildResults private ProdModeTestResults built;

  @Singleton
  public static class Sweeper {

    @Inject ElectionControl control;

    @LeaderOnly(value = "report-${region}", onFollower = OnFollower.SKIP)
    void report() {}
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -Delection.client.urls=http://n1:7101 | Sweeper#control asks for the control of a member, but this application is only a client of election.client.urls
          -Delection.client.urls=n1:7101 | election.client.urls='n1:7101' cannot be used: 'n1:7101' is not a node's URL like http://127.0.0.1:7101
          -Delection.client.ttl=500ms | election.client.ttl='500ms' cannot be used: write 1s or more
          -Delection.client.user=ada | election.client.user and election.client.password belong together
          -Delection.engine=mongo | election.engine='mongo' is not an engine on the class path; there are raft
          -Delection.client.certificate-authority=ca.pem | election.client.certificate-authority: ca.pem does not exist
          -Dregion= | Sweeper.report() names the election 'report-${region}': region is not set; set it
          """)
  void saysWhy(String setting, String line) throws Exception {
    Process process = start(setting);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).isEqualTo(1);
    assertThat(output.lines().filter(printed -> printed.contains("election: cannot start: ")))
        .singleElement()
        .asString()
        .contains(line);
    assertThat(output).doesNotContain("\tat ");
  }

  private Process start(String setting) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // Short runs: what a second compiler makes of them comes too late.
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dregion=eu", setting));
    command.addAll(List.of("-Dquarkus.http.port=0", "-jar"));
    command.add(built.getBuiltArtifactPath().toAbsolutePath().toString());
    return new ProcessBuilder(command).directory(directory).redirectErrorStream(true).start();
  }
}
