package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.H2Server;
import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One WAR with an EJB timer, on WildFly and on Payara Micro, which share one database. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class JakartaServersIT {

  private static final int REDEPLOYMENTS = Integer.getInteger("redeployments", 10);

  /** The servers' logs stay here. */
  private static final Path WORK = Path.of("target/jakarta").toAbsolutePath();

  private static Path buildWar(String... moreSources) throws Exception {
    if (Files.exists(WORK)) {
      LocalHost.delete(WORK);
    }
    Path sources = Files.createDirectories(WORK.resolve("src/main/java/org/acme"));
    Files.copy(Path.of("src/test/war/pom.xml"), WORK.resolve("pom.xml"));
    for (String source :
        Stream.concat(Stream.of("Job.java", "Listener.java"), Stream.of(moreSources)).toList()) {
      Files.copy(Path.of("src/test/war", source), sources.resolve(source));
    }
    OutsideBuild build = new OutsideBuild(WORK);
    build.run(WORK, "-Delection.version=" + build.version(), "package");
    try (Stream<Path> jars = Files.list(WORK.resolve("target/orders-1.0/WEB-INF/lib"))) {
      assertThat(jars.map(jar -> jar.getFileName().toString()))
          .as("the WAR has only our jars")
          .isNotEmpty()
          .allMatch(name -> name.endsWith("-" + build.version() + ".jar"));
    }
    return WORK.resolve("target/orders-1.0.war");
  }

  @Test
  void onlyTheLeaderRunsTheJobAndRedeploymentsLeakNothing() throws Exception {
    Path war = buildWar();
    try (H2Server database = new H2Server(war.resolveSibling("h2.jar").toString(), WORK);
        JakartaServer wildFly = JakartaServer.wildFly(war, database.url());
        JakartaServer payara = JakartaServer.payara(war, database.url())) {
      wildFly.awaitLines("WFLYSRV0025", 1);
      payara.awaitLines("ready in", 1);
      wildFly.deploy();
      wildFly.await(() -> wildFly.token() > 0);
      payara.deploy();
      assertThat(payara.count("job ran")).isZero();
      for (JakartaServer server : List.of(wildFly, payara)) {
        assertThat(server.readiness()).contains("\"election\"", "isLeader").doesNotContain("DOWN");
        assertThat(server.classLoaders()).isOne();
        assertThat(server.electionThreads()).isNotEmpty();
      }

      for (int time = 0; time < REDEPLOYMENTS; time++) {
        redeploy(wildFly, payara);
        redeploy(payara, wildFly);
      }
      for (JakartaServer server : List.of(wildFly, payara)) {
        assertThat(server.count("acquired in orders-1.0, own loader true"))
            .isGreaterThanOrEqualTo(REDEPLOYMENTS);
        assertThat(server.count("lost leadership")).isGreaterThanOrEqualTo(REDEPLOYMENTS);
        // Besides the present one, two may stay, however many there were: caches and threads of the
        // JDK, the server and H2 keep the first or the last one that they saw.
        long loaders = server.classLoaders();
        System.out.println(
            loaders + " class loaders remain after " + REDEPLOYMENTS + " redeployments");
        assertThat(loaders).isBetween(1L, 3L);
      }

      // WildFly's pool validates its connections, as the manual asks.
      payara.undeploy();
      leadsAgainAfterRestart(wildFly, database);

      payara.deploy();
      wildFly.kill();
      payara.await(() -> payara.token() > wildFly.token());

      // Payara's pool here neither validates its connections nor closes idle ones.
      leadsAgainAfterRestart(payara, database);
    }
  }

  @Test
  void followerRefusesTheCallOfAJobOnlyInARequest() throws Exception {
    Path war = buildWar("Requests.java", "Exports.java");
    try (H2Server database = new H2Server(war.resolveSibling("h2.jar").toString(), WORK);
        JakartaServer wildFly = JakartaServer.wildFly(war, database.url());
        JakartaServer payara = JakartaServer.payara(war, database.url())) {
      wildFly.awaitLines("WFLYSRV0025", 1);
      payara.awaitLines("ready in", 1);
      wildFly.deploy();
      wildFly.await(() -> wildFly.token() > 0);
      joinsAsFollower(payara, wildFly);

      wildFly.undeploy();
      payara.await(() -> payara.token() > 0);
      joinsAsFollower(wildFly, payara);
    }
  }

  private static void joinsAsFollower(JakartaServer follower, JakartaServer leader)
      throws Exception {
    follower.deploy();
    follower.awaitLines("the call of a timer", follower.count("the call of a timer") + 1);

    assertThat(follower.page("/call/job")).isEqualTo("is refused");
    assertThat(follower.page("/call/optional")).isEqualTo("returns");
    assertThat(leader.page("/call/job")).isEqualTo("returns");
    assertThat(follower.output())
        .contains("the call of the start returns", "the call of a timer returns")
        .doesNotContain("start is refused", "timer is refused");
  }

  @Test
  void wildFlyRunsMissedAndLateTimeoutsOnce() throws Exception {
    Path war = buildWar("Invoices.java");
    try (H2Server database = new H2Server(war.resolveSibling("h2.jar").toString(), WORK);
        JakartaServer wildFly = JakartaServer.wildFly(war, database.url())) {
      wildFly.awaitLines("WFLYSRV0025", 1);
      catchesUp(wildFly);
      wildFly.manageWildFly(":suspend(suspend-timeout=60)");
      List<Instant> before = awaitMissedInvoices(wildFly);
      assertThat(invoices(wildFly)).as("the runs of a suspended server").isEqualTo(before);
      wildFly.manageWildFly(":resume");
      wildFly.awaitLines("invoices of", before.size() + 2L);
      assertThat(invoices(wildFly))
          .doesNotHaveDuplicates()
          .allMatch(due -> due.toEpochMilli() % 30_000 == 0);
    }
  }

  /** Rule J27. */
  @Test
  void skippableCallOfATimerRunsOnOneServerForEachFiring() throws Exception {
    Path war = buildWar("Reminders.java");
    try (H2Server database = new H2Server(war.resolveSibling("h2.jar").toString(), WORK);
        JakartaServer wildFly = JakartaServer.wildFly(war, database.url());
        JakartaServer payara = JakartaServer.payara(war, database.url())) {
      wildFly.awaitLines("WFLYSRV0025", 1);
      payara.awaitLines("ready in", 1);
      wildFly.deploy();
      payara.deploy();
      LongSupplier sent = () -> wildFly.count("reminder sent") + payara.count("reminder sent");
      long began = Instant.now().getEpochSecond();
      long before = sent.getAsLong();

      for (JakartaServer server : List.of(wildFly, payara)) {
        server.awaitLines("reminder was due", server.count("reminder was due") + 8);
      }

      assertThat(sent.getAsLong() - before)
          .isBetween(7L, (Instant.now().getEpochSecond() - began) / 2 + 2);
    }
  }

  @Test
  void payaraRunsAMissedTimeout() throws Exception {
    Path war = buildWar("Invoices.java");
    try (H2Server database = new H2Server(war.resolveSibling("h2.jar").toString(), WORK);
        JakartaServer payara = JakartaServer.payara(war, database.url())) {
      payara.awaitLines("ready in", 1);
      catchesUp(payara);
    }
  }

  @Test
  void wildFlyLeavesWhileSuspendedAndDrainsBeforeItStopsItsServices() throws Exception {
    Path war = buildWar("SlowTask.java");
    try (H2Server database = new H2Server(war.resolveSibling("h2.jar").toString(), WORK);
        JakartaServer wildFly = JakartaServer.wildFly(war, database.url())) {
      wildFly.awaitLines("WFLYSRV0025", 1);
      wildFly.deploy();
      wildFly.awaitLines("task began", 1);

      wildFly.manageWildFly(":suspend");
      wildFly.awaitLines("leaves its elections", 1);
      long tasks = wildFly.count("task began");
      wildFly.awaitLines("task ended", tasks);
      long token = wildFly.token();
      wildFly.manageWildFly(":resume");
      wildFly.await(() -> wildFly.token() > token);
      wildFly.awaitLines("task began", tasks + 1);

      wildFly.signal("TERM");
      wildFly.exitCode();
      // WildFly logs this code just before it stops its services.
      assertThat(wildFly.output())
          .containsSubsequence("rejoins", "leaves its elections", "task ended", "WFLYSRV0220");
    }
  }

  private static void catchesUp(JakartaServer server) throws IOException {
    server.deploy();
    for (String line :
        List.of(
            "invoices of",
            "archive rolls back",
            "archive is retried",
            "reminders went out in attempt 2")) {
      server.awaitLines(line, 1);
    }
    server.undeploy();
    List<Instant> before = awaitMissedInvoices(server);
    long catchUps = server.count("#send catches up");
    server.deploy();
    server.awaitLines("invoices of", before.size() + 1L);
    assertThat(server.count("#send missed")).isZero();
    server.awaitLines("#send catches up", catchUps + 1);
  }

  /** Waits until the next firing is 3 s late, and returns the runs before the wait. */
  private static List<Instant> awaitMissedInvoices(JakartaServer server) {
    List<Instant> before = invoices(server);
    long late = Instant.now().getEpochSecond() / 30 * 30 + 33;
    server.await(() -> Instant.now().getEpochSecond() >= late);
    return before;
  }

  private static List<Instant> invoices(JakartaServer server) {
    return Pattern.compile("invoices of (\\S+Z)")
        .matcher(server.output())
        .results()
        .map(line -> Instant.parse(line.group(1)))
        .toList();
  }

  private static void leadsAgainAfterRestart(JakartaServer leader, H2Server database)
      throws IOException, InterruptedException {
    long losses = leader.count("lost leadership");
    database.stop();
    leader.awaitLines("lost leadership", losses + 1);
    long token = leader.token();
    database.start();
    leader.await(() -> leader.token() > token);
    assertThat(leader.output())
        .contains("the database does not answer: ")
        .doesNotContain("the pool is exhausted");
  }

  private static void redeploy(JakartaServer leader, JakartaServer follower) throws IOException {
    leader.undeploy();
    follower.await(() -> follower.token() > leader.token());
    leader.await(() -> leader.electionThreads().isEmpty());
    long runs = leader.count("job ran");
    leader.deploy();
    assertThat(leader.count("job ran")).as("the runs of a follower").isEqualTo(runs);
  }
}
