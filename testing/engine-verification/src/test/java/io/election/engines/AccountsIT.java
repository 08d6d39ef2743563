package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.Awaiting;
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
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Two replicas of the bank in {@code src/test/accounts} lock and fence 12 accounts by their keys,
 * with JPA on PostgreSQL. They lose no update through freezes and kills, unlike two further
 * accounts that lack the fence or the lock. The logs stay in {@code target/accounts}.
 */
@Tag("long")
@Timeout(2400)
class AccountsIT {

  private static final Path OUTPUT = Path.of("target/accounts").toAbsolutePath();
  private static final int ACCOUNTS = 12;
  private static final int UNFENCED = ACCOUNTS;
  private static final int UNLOCKED = ACCOUNTS + 1;

  /** The places where a call can wait. Each has an account of its own. */
  private enum Step {
    GRANTED(0),
    BEGUN(1),
    READ(2),
    /** The holder has locked the account's row, so its successor waits until it wakes. */
    FLUSHED(3),
    COMMITTING(4),
    COMMITTED(5);

    final int account;

    Step(int account) {
      this.account = account;
    }
  }

  private interface Launcher {
    LoggedProcess start(String name, int port) throws IOException;
  }

  private record Replica(String name, int port, LoggedProcess process) {}

  private record Call(Replica replica, String id) {
    void awaitStep() {
      replica.process.awaitOutput("WAITS " + id + ";");
    }

    String outcome() {
      Pattern line = Pattern.compile("ENDED " + id + "; (.*)\n");
      replica.process.await(() -> line.matcher(replica.process.output()).find());
      return line.matcher(replica.process.output()).results().findFirst().orElseThrow().group(1);
    }
  }

  private final List<Replica> started = new ArrayList<>();
  private PostgreSql server;
  private Connection database;
  private String url;
  private int calls;

  @BeforeEach
  void startDatabase() throws IOException, SQLException {
    server = PostgreSql.start(PostgreSql.programs().orElseThrow());
    server.ask(
        """
        create table account (id bigint primary key, balance bigint not null);
        create table deposit (id text primary key, account bigint not null);
        insert into account select generate_series(0, 13), 0
        """);
    url = server.url("postgres");
    database = DriverManager.getConnection(url);
  }

  @AfterEach
  void stopAll() throws SQLException {
    started.forEach(replica -> replica.process.close());
    database.close();
    server.close();
  }

  @Test
  void springBoot() throws IOException {
    Path target =
        build(
            "Boot",
            BootBuild.emptyPom(),
            "io.election:election-spring-boot-starter:${election.version}",
            "org.springframework.boot:spring-boot-starter-data-jpa",
            "org.springframework.boot:spring-boot-starter-webmvc",
            "org.springframework.boot:spring-boot-starter-actuator",
            "org.postgresql:postgresql");
    Launcher launcher =
        (name, port) ->
            startJar(
                target.resolve("orders.jar"),
                name,
                "spring.datasource.url=" + url,
                "server.address=127.0.0.1",
                "server.port=" + port,
                "management.endpoints.web.exposure.include=election",
                "management.endpoint.election.access=unrestricted");
    Replica ada = start(launcher);
    Replica ben = start(launcher);

    playFreezes(ada, ben);
    releaseHangingCall(ada, ben, ada);
    releaseHangingCall(ada, ben, ben);
    playKills(ada, ben, launcher);
  }

  @Test
  void quarkus() throws IOException {
    Path target =
        build(
            "Quarkus",
            Files.readString(Path.of("src/test/fence/quarkus-pom.xml")),
            "io.election:quarkus-election:${election.version}",
            "io.election:engine-jdbc:${election.version}",
            "io.quarkus:quarkus-hibernate-orm",
            "io.quarkus:quarkus-jdbc-postgresql");
    Launcher launcher =
        (name, port) ->
            startJar(
                target.resolve("quarkus-app/quarkus-run.jar"),
                name,
                "quarkus.datasource.jdbc.url=" + url,
                "quarkus.http.host=127.0.0.1",
                "quarkus.http.port=" + port,
                "election.control=write");
    Replica ada = start(launcher);
    Replica ben = start(launcher);

    playFreezes(ada, ben);
    releaseHangingCall(ada, ben, ada);
    releaseHangingCall(ada, ben, ben);
    playKills(ada, ben, launcher);
  }

  @Test
  void wildFly() throws IOException {
    Path target =
        build(
            "War",
            Files.readString(Path.of("src/test/war/pom.xml")),
            "org.postgresql:postgresql:42.7.8");
    Launcher launcher =
        (name, port) -> {
          Path folder = Files.createDirectories(target.resolve(name));
          Files.createLink(folder.resolve("wildfly-dist.zip"), target.resolve("wildfly-dist.zip"));
          Path war = Files.copy(target.resolve("orders-1.0.war"), folder.resolve("orders-1.0.war"));
          return JakartaServer.wildFly(
              war,
              "jdbc:h2:mem:unused",
              List.of(war),
              "-Delection.client.name=" + name,
              "-Delection.jdbc.datasource=java:jboss/ledger");
        };
    Replica ada = start(launcher);
    Replica ben = start(launcher);

    playFreezes(ada, ben);
    playKills(ada, ben, launcher);
  }

  private void playFreezes(Replica ada, Replica ben) {
    rush(() -> {}, ada, ben);
    holdAllKeysAtOnce(ada, ben);
    freezeAtEachStep(ada, ben);
    for (int done = 0; done < Integer.getInteger("freezes", 50); done += 2) {
      rush(() -> freezeAnywhere(ada), ada, ben);
      rush(() -> freezeAnywhere(ben), ada, ben);
    }
    awaitNoRows("%");
  }

  private void holdAllKeysAtOnce(Replica ada, Replica ben) {
    List<Call> holders =
        IntStream.range(0, ACCOUNTS)
            .mapToObj(account -> call(account % 2 == 0 ? ada : ben, "fenced", account, Step.READ))
            .toList();
    holders.forEach(Call::awaitStep);
    ada.process.type("go");
    ben.process.type("go");
    holders.forEach(holder -> assertThat(holder.outcome()).isEqualTo("committed"));
  }

  /** The holder wakes after its successors have finished, and their rows are swept. */
  private void freezeAtEachStep(Replica frozen, Replica other) {
    List<Call> controls =
        List.of(
            call(frozen, "unfenced", UNFENCED, Step.READ),
            call(frozen, "unlocked", UNLOCKED, Step.READ));
    controls.forEach(Call::awaitStep);
    List<Call> holders = holdAtEachStep(frozen);
    frozen.process.signal("STOP");

    List<Call> successors = depositAtEachStep(other);
    assertThat(call(other, "unfenced", UNFENCED, "NONE").outcome()).isEqualTo("committed");
    assertThat(call(other, "unlocked", UNLOCKED, "NONE").outcome()).isEqualTo("committed");
    for (Step step : Step.values()) {
      if (step != Step.FLUSHED) {
        assertThat(successors.get(step.account).outcome()).as("%s", step).isEqualTo("committed");
        awaitNoRows("%=" + step.account);
      }
    }
    frozen.process.type("go");
    frozen.process.signal("CONT");

    for (Step step : Step.values()) {
      String outcome = holders.get(step.account).outcome();
      System.out.println("frozen at " + step + ": " + outcome);
      assertThat(outcome).as("%s", step).startsWith(step == Step.COMMITTED ? "commit" : "failed");
      assertThat(successors.get(step.account).outcome()).as("%s", step).isEqualTo("committed");
    }
    controls.forEach(control -> assertThat(control.outcome()).isEqualTo("committed"));
    assertThat(accountsWithLostUpdates()).containsExactly("" + UNFENCED, "" + UNLOCKED);
  }

  /**
   * It stays frozen until the other replica has taken or swept all its keys. That replica may
   * commit nothing meanwhile, since a frozen transaction keeps the rows that it has written.
   */
  private void freezeAnywhere(Replica frozen) {
    frozen.process.signal("STOP");
    await(frozen.name + " holds no key", () -> keysOf(frozen).isEmpty());
    frozen.process.signal("CONT");
  }

  /** An operator copies the name from a refusal, and gives it to the command line. */
  private void releaseHangingCall(Replica holder, Replica other, Replica asked) {
    Call hanging = call(holder, "fenced", 7, Step.READ);
    hanging.awaitStep();
    String refusal = call(other, "look", 7, "NONE").outcome();
    Matcher name = Pattern.compile("election-key/\\S+").matcher(refusal);
    assertThat(name.find()).as(refusal).isTrue();

    String answer =
        LoggedProcess.run(
            OUTPUT,
            LocalHost.java(
                "-jar",
                Nodes.jar(),
                "elections",
                "release",
                name.group(),
                "--url",
                "http://127.0.0.1:" + asked.port));

    System.out.println(refusal + "\n" + answer);
    assertThat(answer).contains(name.group() + " was asked to drain and release it");
    assertThat(call(other, "fenced", 7, "NONE").outcome()).isEqualTo("committed");
    holder.process.type("go");
    assertThat(hanging.outcome()).startsWith("failed");
  }

  private void playKills(Replica ada, Replica ben, Launcher launcher) throws IOException {
    holdAtEachStep(ben);
    List<Call> successors = depositAtEachStep(ada);
    ben.process.kill();
    successors.forEach(successor -> assertThat(successor.outcome()).isEqualTo("committed"));

    Replica next = start(launcher);
    rush(ada.process::kill, ada, next);
    awaitNoRows("%");

    assertThat(accountsWithLostUpdates()).containsExactly("" + UNFENCED, "" + UNLOCKED);
    assertOutcomesAreTrue();
  }

  private void assertOutcomesAreTrue() {
    List<String> deposits = ask("select id from deposit");
    assertThat(deposits).containsAll(ended("committed")).doesNotContainAnyElementsOf(ended("fail"));
    assertThat(ask("select distinct account from deposit")).hasSize(UNLOCKED + 1);
    System.out.println(deposits.size() + " deposits, " + ended("fail").size() + " failed calls");
  }

  private List<String> ended(String outcome) {
    Pattern line = Pattern.compile("ENDED (\\S+); " + outcome);
    return started.stream()
        .flatMap(replica -> line.matcher(replica.process.output()).results())
        .map(match -> match.group(1))
        .toList();
  }

  private List<Call> holdAtEachStep(Replica replica) {
    List<Call> holders =
        Stream.of(Step.values()).map(step -> call(replica, "fenced", step.account, step)).toList();
    holders.forEach(Call::awaitStep);
    return holders;
  }

  private List<Call> depositAtEachStep(Replica replica) {
    return Stream.of(Step.values())
        .map(step -> call(replica, "fenced", step.account, "NONE"))
        .toList();
  }

  /** Causes a fault while both replicas make random deposits. */
  private void rush(Runnable fault, Replica... replicas) {
    Stream.of(replicas).forEach(replica -> replica.process.type("rush"));
    Stream.of(replicas).forEach(this::awaitDeposits);
    fault.run();
    List<Replica> living = Stream.of(replicas).filter(each -> each.process.isAlive()).toList();
    living.forEach(this::awaitDeposits);
    living.forEach(replica -> replica.process.type("go"));
    for (Replica replica : living) {
      replica.process.await(() -> count(replica, "RESTS;") == count(replica, "RUSHES;"));
    }
  }

  private void awaitDeposits(Replica replica) {
    long goal = count(replica, "; committed") + 2 * ACCOUNTS;
    replica.process.await(() -> count(replica, "; committed") >= goal);
  }

  private static long count(Replica replica, String text) {
    return replica.process.output().lines().filter(line -> line.contains(text)).count();
  }

  private Call call(Replica replica, String kind, int account, Object step) {
    Call call = new Call(replica, "call-" + calls++);
    replica.process.type(kind + " " + call.id + " " + account + " " + step);
    return call;
  }

  private List<String> accountsWithLostUpdates() {
    return ask(
        "select id from account a where balance <> (select count(*) from deposit where account = a.id) order by id");
  }

  private List<String> keysOf(Replica replica) {
    return ask(
        "select name from election_lease where name like 'election-key/%' and holder = '"
            + replica.name
            + "'");
  }

  private void awaitNoRows(String keys) {
    String rows =
        "select name from (select name from election_lease union select name from election_fence) r"
            + " where name like 'election-key/"
            + keys
            + "'";
    await("the rows of " + keys + " are swept", () -> ask(rows).isEmpty());
  }

  private static void await(String what, BooleanSupplier condition) {
    Awaiting.await(what + "; see " + OUTPUT, LoggedProcess.PATIENCE, condition);
  }

  private List<String> ask(String sql) {
    List<String> values = new ArrayList<>();
    try (Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
    return values;
  }

  private Replica start(Launcher launcher) throws IOException {
    String name = "replica-" + started.size();
    int port = Ports.free();
    Replica replica = new Replica(name, port, launcher.start(name, port));
    started.add(replica);
    return replica;
  }

  private static LoggedProcess startJar(Path jar, String name, String... keys) {
    List<String> command =
        LocalHost.java(
            "-Xmx300m",
            "-Delection.engine=jdbc",
            "-Delection.client.ttl=3s",
            "-Delection.drain-timeout=1s",
            "-Delection.client.name=" + name);
    Stream.of(keys).forEach(key -> command.add("-D" + key));
    command.addAll(List.of("-jar", jar.toString()));
    return new LoggedProcess(command, jar.resolveSibling(name + ".txt"));
  }

  private Path build(String kind, String pom, String... artifacts) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String type : List.of("Account", "Bank", "Teller", kind + "Bank")) {
      sources.add(Path.of("src/test/accounts", type + ".java"));
    }
    if (kind.equals("War")) {
      for (String file :
          List.of("ledger-ds.xml", "microprofile-config.properties", "persistence.xml")) {
        sources.add(Path.of("src/test/fence/war", file));
      }
    }
    return FenceFreezeIT.build(OUTPUT.resolve(kind), sources, url, pom, artifacts);
  }
}
