package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.H2Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Jobs and EARs on WildFly and Payara Micro. The servers' logs stay in the target. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class JakartaContractIT {

  private static final Path WORK = Path.of("target/jakarta-contract").toAbsolutePath();
  private static final String BASICS = "(Job|Listener)(\\$.*)?";

  private static JakartaArchives archives;

  private final SoftAssertions softly = new SoftAssertions();
  private Path folder;
  private Path war;
  private H2Server database;

  @BeforeAll
  static void build() throws IOException {
    archives = new JakartaArchives(WORK);
  }

  @BeforeEach
  void startDatabase(TestInfo test) throws IOException {
    folder = archives.withServers(WORK.resolve(test.getTestMethod().orElseThrow().getName()));
    war = archives.war(folder.resolve("orders-1.0.war"), BASICS, Map.of());
    database = new H2Server(folder.resolve("h2.jar").toString(), folder);
  }

  @AfterEach
  void stopDatabase() {
    database.close();
    softly.assertAll();
  }

  @Test
  void wildFlyRunsJobsInTroubleAndEars() throws IOException {
    // An EAR starts outside its modules, where the default data source has no name.
    String key = "-Delection.jdbc.datasource=java:jboss/datasources/ExampleDS";
    try (JakartaServer server = JakartaServer.wildFly(war, database.url(), List.of(), key)) {
      server.awaitOutput("WFLYSRV0025");
      runsJobsInTrouble(server);
      assertThat(server.count("hidden job ran")).isGreaterThan(2);
      assertThat(server.output()).doesNotContain("campaigns last", "has deleted the timer");
      runsEars(server);
    }
  }

  @Test
  void payaraRunsJobsInTrouble() throws IOException {
    try (JakartaServer server = JakartaServer.payara(war, database.url())) {
      server.awaitOutput("ready in");
      runsJobsInTrouble(server);
      assertThat(server.output())
          .containsOnlyOnce("has deleted the timer of org.acme.Throwing")
          .contains("Hidden#run has failed twice");
    }
  }

  @Test
  void payaraKeepsNoClassLoaderForEachVersionOfAnArchive() throws IOException {
    try (JakartaServer server = JakartaServer.payara(war, database.url())) {
      server.awaitOutput("ready in");
      for (int version = 1; version <= 6; version++) {
        Path archive = Files.copy(war, folder.resolve("orders-2." + version + ".war"));
        long runs = server.count("job ran");
        assertThat(server.deploy(archive)).as(server::output).isTrue();
        server.awaitLines("job ran", runs + 1);
        server.undeploy(archive);
      }
      server.await(() -> server.electionThreads().isEmpty());

      // Caches and threads of the JDK and the server keep the first or the last that they saw.
      assertThat(server.classLoaders()).isLessThanOrEqualTo(3);
    }
  }

  @Test
  void payaraHandsOverWhenAnExceptionEndsARunAtSchedule() throws IOException {
    Path jobs = archives.war(folder.resolve("jobs.war"), "FailingRunAt|Listener.*", Map.of());
    Path second = archives.withServers(folder.resolve("second")).resolve(jobs.getFileName());
    try (JakartaServer leader = JakartaServer.payara(jobs, database.url());
        JakartaServer follower = JakartaServer.payara(second, database.url())) {
      leader.awaitOutput("ready in");
      follower.awaitOutput("ready in");
      assertThat(leader.deploy(jobs)).as(leader::output).isTrue();
      leader.awaitLines("runAt job ran", 2);
      assertThat(follower.deploy(jobs)).as(follower::output).isTrue();

      Files.createFile(folder.resolve("payara/fail"));
      leader.awaitOutput("an exception has ended the runAt schedule");
      leader.awaitOutput("lost leadership");
      follower.awaitLines("runAt job ran", follower.count("runAt job ran") + 5);
    }
  }

  private void runsJobsInTrouble(JakartaServer server) throws IOException {
    Path troubles =
        archives.war(
            folder.resolve("troubles.war"), "Throwing|Hidden|Cancelled|Hanging|InCode", Map.of());
    assertThat(server.deploy(troubles)).as(server::output).isTrue();
    server.awaitOutput("timer is cancelled");
    long runsOfCancelled = server.count("cancelled job ran");
    server.awaitOutput("long job saw ten other runs in troubles");
    server.awaitOutput("hanging job was interrupted");
    server.awaitLines("freed job ran", 3);
    server.awaitLines("throwing job ran", 5);

    assertThat(server.count("cancelled job ran")).isEqualTo(runsOfCancelled);
    server.undeploy(troubles);
    server.await(() -> server.electionThreads().isEmpty());
  }

  private void runsEars(JakartaServer server) throws IOException {
    Map<String, Object> jars = archives.jars("WEB-INF/lib");
    Path shared = ear("shared", archives.jars("lib"), Map.of(), Map.of());
    assertThat(server.deploy(shared)).as(server::output).isTrue();
    server.await(() -> server.count("job of Shop") > 0 && server.count("job of Office") > 0);
    softly.assertThat(server.count("has own loader false")).isZero();
    server.undeploy(shared);

    Path single = ear("single", Map.of(), jars, null);
    long runs = server.count("job of Shop");
    assertThat(server.deploy(single)).as(server::output).isTrue();
    server.awaitLines("job of Shop", runs + 1);
    server.undeploy(single);

    String remedy = "move them to the EAR's lib/";
    assertThat(server.count(remedy)).isZero();
    server.deploy(ear("twice", Map.of(), jars, jars));
    server.awaitOutput(remedy);
  }

  /** Makes an EAR of two WARs with these jars. For null, the second does not use Election. */
  private Path ear(
      String name,
      Map<String, Object> own,
      Map<String, Object> ofShop,
      Map<String, Object> ofOffice)
      throws IOException {
    Path shop = folder.resolve("shop.war");
    Path office = folder.resolve("office.war");
    JakartaArchives.write(shop, List.of(ofShop, archives.classes("Part|Part\\$Shop")));
    JakartaArchives.write(
        office,
        ofOffice == null
            ? List.of(Map.of("WEB-INF/beans.xml", ""))
            : List.of(ofOffice, archives.classes("Part|Part\\$Office")));
    return JakartaArchives.write(
        folder.resolve(name + ".ear"),
        List.of(own, Map.of(name + "-shop.war", shop, name + "-office.war", office)));
  }

  @Test
  void wildFlyThatStartsSuspendedLeadsOnlyAfterItResumes() throws IOException {
    Path other = archives.war(folder.resolve("other.war"), "Listener.*", Map.of());
    try (JakartaServer server =
        JakartaServer.wildFly(war, database.url(), List.of(war), "--start-mode=suspend")) {
      server.awaitOutput("WFLYSRV0025");
      assertThat(server.deploy(other)).as(server::output).isTrue();
      // Each operation starts a JVM, which gives a campaign the time to show.
      server.manageWildFly(":read-attribute(name=suspend-state)");
      softly.assertThat(server.output()).doesNotContain("acquired in", "ERROR");

      server.manageWildFly(":resume");
      server.await(() -> server.token() > 0);
      server.awaitOutput("acquired in other");

      long leaderships = server.count("acquired in");
      server.manageWildFly("reload --start-mode=suspend");
      server.awaitLines("WFLYSRV0025", 2);
      server.manageWildFly(":read-attribute(name=suspend-state)");
      softly.assertThat(server.count("acquired in")).isEqualTo(leaderships);

      server.manageWildFly("reload");
      server.awaitLines("acquired in", leaderships + 2);
    }
  }
}
