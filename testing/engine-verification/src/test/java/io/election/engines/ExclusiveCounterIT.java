package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.Awaiting;
import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Two replicas with two jobs and four callers under one {@code @Exclusive} name lose no update of a
 * counter on PostgreSQL, also beside the release in {@code -Dreleased.checkout}. The logs stay in
 * {@code target/counter}.
 */
@Tag("long")
@Timeout(1800)
class ExclusiveCounterIT {

  private static final Path SOURCES = Path.of("src/test/counter");
  private static final Path OUTPUT = Path.of("target/counter").toAbsolutePath();
  private static final String FAULT_TOLERANCE =
      """
      <dependency>
        <groupId>org.eclipse.microprofile.fault-tolerance</groupId>
        <artifactId>microprofile-fault-tolerance-api</artifactId>
        <version>4.1.2</version>
        <scope>provided</scope>
      </dependency>
      """;

  private enum Framework {
    BOOT("Boot", "target/orders.jar"),
    QUARKUS("Quarkus", "target/quarkus-app/quarkus-run.jar"),
    PAYARA("War", "target/orders-1.0.war");

    final String prefix;
    final String archive;

    Framework(String prefix, String archive) {
      this.prefix = prefix;
      this.archive = archive;
    }
  }

  private enum Variant {
    EXCLUSIVE,
    /** It has a lasting leader instead of the lock. */
    LEADER_ONLY,
    /** It has further callers, whose method has a retry and a timeout. */
    RETRY
  }

  private record Project(Framework framework, Path folder, OutsideBuild build) {}

  private record Replica(String name, LoggedProcess process) {}

  private static final Map<Framework, Project> PRESENT = new EnumMap<>(Framework.class);

  private final List<Replica> started = new ArrayList<>();
  private PostgreSql database;

  @BeforeEach
  void startDatabase() throws IOException {
    database = PostgreSql.start(PostgreSql.programs().orElseThrow());
    database.ask("create table counter (total bigint); insert into counter values (0)");
    database.ask("create table entry (replica text, work text)");
  }

  @AfterEach
  void stopAll() {
    started.forEach(replica -> replica.process().close());
    database.close();
  }

  @Test
  void springBoot() throws IOException {
    updateKillAndRollBack(Framework.BOOT);
  }

  @Test
  void quarkus() throws IOException {
    updateKillAndRollBack(Framework.QUARKUS);
  }

  @Test
  void payara() throws IOException {
    updateKillAndRollBack(Framework.PAYARA);
  }

  @Test
  void retryAndTimeoutInSpringBoot() throws IOException {
    retryTimeOutAndKill(Framework.BOOT, "canceling statement");
  }

  @Test
  void retryAndTimeoutInQuarkus() throws IOException {
    retryTimeOutAndKill(Framework.QUARKUS, "TimeoutException");
  }

  @Test
  void retryAndTimeoutOnPayara() throws IOException {
    retryTimeOutAndKill(Framework.PAYARA, "TimeoutException");
  }

  /** It shows that the other tests would notice an overlap. */
  @Test
  void lastingLeaderLosesUpdates() throws IOException {
    Replica leader = start(build(Framework.BOOT, OutsideBuild.ROOT, Variant.LEADER_ONLY));

    await(
        "an update is lost",
        () -> {
          leader.process().assertAlive();
          return lostUpdates() > 0;
        });
  }

  /** The application gets a node of its own, which has no job store. */
  @Test
  void quarkusInDevMode() throws IOException {
    Project project = present(Framework.QUARKUS);
    List<String> command =
        project
            .build()
            .command(
                project.folder(),
                "quarkus:dev",
                "-Ddebug=false",
                "-Dquarkus.analytics.disabled=true",
                "-Dquarkus.devservices.enabled=false");
    command.addAll(keys("dev"));
    Replica dev = add("dev", command, project);

    awaitWork(dev);

    assertThat(dev.process().output()).contains("keep their records in memory");
    assertThat(lostUpdates()).isZero();
  }

  private void updateKillAndRollBack(Framework framework) throws IOException {
    Project released = released(framework);
    Project present = present(framework);
    Replica first = start(released);
    Replica second = start(present);
    awaitWork(first, second);

    first.process().stop();
    first = start(present);
    awaitWork(first, second);

    killHolder(second);
    second = start(present);
    awaitWork(first, second);

    first.process().stop();
    first = start(released);
    awaitWork(first, second);
    second.process().stop();
    awaitWork(first);

    System.out.println(framework + ": " + count("entry") + " updates");
    assertThat(lostUpdates()).isZero();
  }

  private void retryTimeOutAndKill(Framework framework, String timeout) throws IOException {
    Project released = build(framework, LastRelease.checkout(), Variant.RETRY);
    Project present = build(framework, OutsideBuild.ROOT, Variant.RETRY);
    Replica first = start(released, "-Dshop.released=true");
    Replica second = start(present);
    awaitRetriesAndTimeouts(timeout, first, second);

    killHolder(second);
    second = start(present);
    awaitRetriesAndTimeouts(timeout, first, second);

    killHolder(first);
    first = start(present);
    awaitRetriesAndTimeouts(timeout, first, second);

    killHolder(second);
    awaitRetriesAndTimeouts(timeout, first);
    System.out.println(framework + ": " + count("entry") + " updates");
  }

  private void killHolder(Replica victim) {
    await("the victim holds the lock", () -> holder().equals(victim.name()));
    victim.process().kill();
  }

  private void awaitRetriesAndTimeouts(String timeout, Replica... replicas) {
    for (Replica replica : replicas) {
      awaitMore(replica, "replica = '" + replica.name() + "' and work = 'retry'", 10);
      await("a call times out", () -> replica.process().output().contains(timeout));
    }
    awaitWork(replicas);
  }

  /** Waits for further calls on each replica, and for further runs of both jobs. */
  private void awaitWork(Replica... replicas) {
    for (Replica replica : replicas) {
      awaitMore(replica, "replica = '" + replica.name() + "' and work = 'sell'", 10);
    }
    awaitMore(replicas[0], "work = 'restock'", 3);
    awaitMore(replicas[0], "work = 'audit'", 2);
    assertThat(lostUpdates()).isZero();
  }

  private void awaitMore(Replica replica, String condition, int more) {
    long before = count("entry where " + condition);
    await(
        condition,
        () -> {
          replica.process().assertAlive();
          return count("entry where " + condition) >= before + more;
        });
  }

  private static void await(String what, BooleanSupplier condition) {
    Awaiting.await(what + "; see " + OUTPUT, Duration.ofMinutes(4), condition);
  }

  private long lostUpdates() {
    return Long.parseLong(ask("select (select count(*) from entry) - total from counter"));
  }

  private long count(String rows) {
    return Long.parseLong(ask("select count(*) from " + rows));
  }

  private String holder() {
    return ask("select holder from election_lease where name = 'stock'");
  }

  private String ask(String sql) {
    try (Connection connection = DriverManager.getConnection(database.url("postgres"));
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? Objects.toString(rows.getString(1), "") : "";
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private List<String> keys(String name) {
    String url = database.url("postgres");
    return List.of(
        "-Delection.client.name=" + name,
        "-Delection.schedule.max-clock-skew=1s",
        "-Dspring.datasource.url=" + url,
        "-Dquarkus.datasource.jdbc.url=" + url,
        "-Dquarkus.http.host=127.0.0.1",
        "-Dquarkus.http.port=" + Ports.free(),
        "-Dshop.url=" + url);
  }

  private Replica start(Project project, String... more) throws IOException {
    String name = "replica-" + started.size();
    List<String> command = LocalHost.java("-Xmx400m", "-Delection.engine=jdbc");
    command.addAll(keys(name));
    command.addAll(List.of(more));
    String archive = project.folder().resolve(project.framework().archive).toString();
    if (project.framework() == Framework.PAYARA) {
      command.addAll(
          List.of(
              "-Delection.jdbc.datasource=java:app/jdbc/shop",
              "-jar",
              project.folder().resolve("target/payara-micro.jar").toString(),
              "--nocluster",
              "--disablephonehome",
              "--port",
              Integer.toString(Ports.free()),
              "--rootdir",
              project.folder().resolve(name).toString(),
              "--prebootcommandfile",
              OutsideBuild.ROOT.resolve("examples/jakarta-ee/loopback.txt").toString(),
              "--deploy",
              archive));
    } else {
      command.addAll(List.of("-jar", archive));
    }
    return add(name, command, project);
  }

  private Replica add(String name, List<String> command, Project project) throws IOException {
    Path log = Files.writeString(project.folder().resolve(name + ".txt"), "");
    Replica replica = new Replica(name, new LoggedProcess(command, log));
    started.add(replica);
    return replica;
  }

  private static Project present(Framework framework) throws IOException {
    if (!PRESENT.containsKey(framework)) {
      PRESENT.put(framework, build(framework, OutsideBuild.ROOT, Variant.EXCLUSIVE));
    }
    return PRESENT.get(framework);
  }

  private static Project released(Framework framework) throws IOException {
    return build(framework, LastRelease.checkout(), Variant.EXCLUSIVE);
  }

  private static Project build(Framework framework, Path checkout, Variant variant)
      throws IOException {
    Path folder =
        OUTPUT.resolve(
            framework + "-" + variant + (checkout.equals(OutsideBuild.ROOT) ? "" : "-released"));
    LocalHost.delete(Files.createDirectories(folder));
    Path sources = Files.createDirectories(folder.resolve("src/main/java/org/acme"));
    List<String> files = new ArrayList<>(List.of("Counter.java", framework.prefix + "Shop.java"));
    if (variant == Variant.RETRY) {
      files.addAll(List.of("Order.java", framework.prefix + "Checkout.java"));
    }
    for (String file : files) {
      String source = Files.readString(SOURCES.resolve(file));
      Files.writeString(
          sources.resolve(file),
          variant == Variant.LEADER_ONLY
              ? source
                  .replace("Exclusive", "LeaderOnly")
                  .replaceAll(
                      "\\(\"stock\"\\)\\s+@WaitAtMost.*",
                      "(value = \"stock\", onFollower = LeaderOnly.OnFollower.SKIP)")
              : source);
    }
    switch (framework) {
      case BOOT ->
          OutsideBuild.writePom(
              folder,
              BootBuild.emptyPom(),
              "io.election:election-spring-boot-starter:${election.version}",
              "org.springframework.boot:spring-boot-starter-jdbc",
              "org.postgresql:postgresql");
      case QUARKUS ->
          OutsideBuild.writePom(
              folder,
              Files.readString(Path.of("src/test/fence/quarkus-pom.xml")),
              "io.election:quarkus-election:${election.version}",
              "io.election:engine-jdbc:${election.version}",
              "io.quarkus:quarkus-scheduler",
              "io.quarkus:quarkus-smallrye-fault-tolerance",
              "io.quarkus:quarkus-agroal",
              "io.quarkus:quarkus-jdbc-postgresql");
      case PAYARA ->
          OutsideBuild.writePom(
              folder,
              Files.readString(Path.of("src/test/war/pom.xml"))
                  .replace("</dependencies>", FAULT_TOLERANCE + "</dependencies>"),
              "org.postgresql:postgresql:42.7.8");
    }
    OutsideBuild build = new OutsideBuild(folder, checkout);
    // Dev mode would take the property for one of our keys.
    Path pom = folder.resolve("pom.xml");
    Files.writeString(pom, Files.readString(pom).replace("${election.version}", build.version()));
    build.run(folder, "package");
    return new Project(framework, folder, build);
  }
}
