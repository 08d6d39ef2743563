package io.election.engines;

import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Two replicas of an application from {@code src/test/fence/scheduled}, and their database. */
final class LedgerReplicas implements AutoCloseable {

  private static final Path SOURCES = Path.of("src/test/fence/scheduled");
  private static final Path OUTPUT = Path.of("target/fence/scheduled").toAbsolutePath();
  private static final Map<String, Path> JARS = new ConcurrentHashMap<>();

  enum Stack {
    BOOT_POSTGRESQL,
    BOOT_MARIADB,
    QUARKUS_POSTGRESQL
  }

  private final Runnable stopServer;
  private final String url;
  private final Connection database;
  private final Map<String, LoggedProcess> replicas = new HashMap<>();
  private final Stack stack;

  /** Starts only the database. */
  LedgerReplicas(Stack stack) throws IOException, SQLException {
    this.stack = stack;
    if (stack == Stack.BOOT_MARIADB) {
      MySql server = MySql.startMariaDb(MySql.mariaDbProgram().orElseThrow());
      stopServer = server::close;
      url =
          "jdbc:mariadb://127.0.0.1:"
              + server.port()
              + "/ledger?user=root&createDatabaseIfNotExist=true";
    } else {
      PostgreSql server = PostgreSql.start(PostgreSql.programs().orElseThrow());
      stopServer = server::close;
      url = server.url("postgres");
    }
    database = connect();
    try (Statement statement = database.createStatement()) {
      statement.execute("create table entry (id varchar(40), lane varchar(40), token bigint)");
      statement.execute("create table gate (passed int)");
      statement.execute("insert into gate values (0)");
    }
  }

  /** Starts the replicas, and waits until the jobs have records. */
  void start(String trial, String ttl) throws IOException {
    Path jar =
        JARS.computeIfAbsent(
            stack == Stack.QUARKUS_POSTGRESQL ? "Quarkus" : "Boot", LedgerReplicas::build);
    for (String name : List.of("ada", "ben")) {
      List<String> command =
          LocalHost.java(
              "-Xmx200m",
              "-Delection.engine=jdbc",
              "-Delection.client.name=" + name,
              "-Delection.client.ttl=" + ttl,
              "-Delection.drain-timeout=2s",
              "-Dspring.application.name=ledger",
              "-Dspring.datasource.url=" + url,
              "-Dspring.task.scheduling.pool.size=4",
              "-Dquarkus.datasource.jdbc.url=" + url,
              "-Dquarkus.http.host=127.0.0.1",
              "-Dquarkus.http.port=0",
              "-jar",
              jar.toString());
      Path log = OUTPUT.resolve(trial + "-" + stack + "-" + name + ".txt");
      replicas.put(name, new LoggedProcess(command, Files.writeString(log, "")));
    }
    replicas.values().forEach(replica -> replica.awaitOutput("READY"));
    await(
        "the job table exists",
        () -> count("information_schema.tables where table_name = 'election_job'") == 1);
    await("each job has a record", () -> count("election_job") == 3);
  }

  private static Path build(String framework) {
    Path project = OUTPUT.resolve(framework);
    boolean isBoot = framework.equals("Boot");
    try {
      LocalHost.delete(Files.createDirectories(project));
      Path sources = Files.createDirectories(project.resolve("src/main/java/org/acme"));
      for (String file : List.of("Runs.java", framework + "Jobs.java")) {
        Files.copy(SOURCES.resolve(file), sources.resolve(file));
      }
      if (isBoot) {
        OutsideBuild.writePom(
            project,
            BootBuild.emptyPom(),
            "io.election:election-spring-boot-starter:${election.version}",
            "org.springframework.boot:spring-boot-starter-jdbc",
            "org.postgresql:postgresql",
            "org.mariadb.jdbc:mariadb-java-client");
      } else {
        OutsideBuild.writePom(
            project,
            Files.readString(Path.of("src/test/fence/quarkus-pom.xml")),
            "io.election:quarkus-election:${election.version}",
            "io.election:engine-jdbc:${election.version}",
            "io.quarkus:quarkus-scheduler",
            "io.quarkus:quarkus-agroal",
            "io.quarkus:quarkus-jdbc-postgresql");
      }
      OutsideBuild build =
          new OutsideBuild(
              project, Path.of(System.getProperty("fence.checkout", OutsideBuild.ROOT.toString())));
      build.run(
          project,
          "-Delection.version=" + build.version(),
          "-Dquarkus.application.name=ledger",
          "package");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return project.resolve(isBoot ? "target/orders.jar" : "target/quarkus-app/quarkus-run.jar");
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  LoggedProcess process(String name) {
    return replicas.get(name);
  }

  static String other(String name) {
    return name.equals("ada") ? "ben" : "ada";
  }

  /** Returns the holder of the lease, or an empty text. */
  String leader() {
    return ask("select holder from election_lease where name = 'ledger'");
  }

  /** Returns a column of a job's record. */
  String job(String id, String column) {
    return ask("select " + column + " from election_job where name = 'ledger/" + id + "'");
  }

  long commits(String lane) {
    return count("entry where lane = '" + lane + "'");
  }

  long count(String rows) {
    return Long.parseLong(ask("select count(*) from " + rows));
  }

  private String ask(String sql) {
    try (Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? Objects.toString(rows.getString(1), "") : "";
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  /** Gives a replica a command until it succeeds: one that was just thawed may fail it. */
  void command(String name, String line) {
    LoggedProcess replica = process(name);
    await(
        name + " obeys " + line,
        () -> {
          int printed = replica.output().length();
          replica.type(line);
          replica.await(() -> replica.output().indexOf("COMMAND ", printed) >= 0);
          return replica.output().indexOf("COMMAND done", printed) >= 0;
        });
  }

  void await(String what, BooleanSupplier condition) {
    Awaiting.await(what + " on " + stack + "; see " + OUTPUT, Duration.ofSeconds(100), condition);
  }

  @Override
  public void close() throws SQLException {
    replicas.values().forEach(LoggedProcess::close);
    database.close();
    stopServer.run();
  }
}
