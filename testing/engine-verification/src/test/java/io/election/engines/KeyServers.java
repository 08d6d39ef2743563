package io.election.engines;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.H2Server;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.ProcessorShare;
import io.election.fixtures.servers.SqlServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An engine, a database with accounts and fences, and processes of {@link KeyReplica}. The fences
 * of an engine without SQL are in PostgreSQL.
 */
final class KeyServers implements AutoCloseable {

  static final int ACCOUNTS = 12;

  static final String CLASS_PATH =
      System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

  private static final List<String> PRODUCT =
      List.of(
          "election-api",
          "election-client",
          "election-engine",
          "election-tasks",
          "backends/engine-etcd",
          "backends/engine-jdbc",
          "backends/engine-kubernetes");

  private final Deque<Runnable> closing = new ArrayDeque<>();
  private final Path directory = Files.createTempDirectory(Path.of("target"), "keys-");
  private Duration ttl = Duration.ofSeconds(5);
  private Class<?> program = KeyReplica.class;
  private String engine = "";
  private String url = "";
  private @Nullable Server server;
  private @Nullable ProcessorShare share;

  /** A running {@link KeyReplica}. */
  record Replica(LoggedProcess process) {

    /** Sends a command, and returns the number of its answer. */
    int send(Object... words) {
      int answers = (int) process.output().lines().count();
      process.type(String.join(" ", Stream.of(words).map(String::valueOf).toList()));
      return answers;
    }

    String answer(int number) {
      process.await(() -> process.output().chars().filter(each -> each == '\n').count() > number);
      return process.output().lines().toList().get(number);
    }

    String ask(Object... words) {
      return answer(send(words));
    }

    long number(Object... words) {
      return Long.parseLong(ask(words));
    }

    /** Leaves out the advice to upgrade an old etcd. */
    List<String> warnings() {
      return process
          .errors()
          .lines()
          .filter(line -> line.matches("\\S+ (WARNING|SEVERE) .*"))
          .filter(line -> !line.contains(" WARNING etcd 3."))
          .toList();
    }
  }

  KeyServers() throws IOException {}

  /** Starts the servers of a database's or an engine's name, or of {@code released raft}. */
  void start(String kind) throws Exception {
    engine = kind.replace("released ", "");
    url = startDatabase();
    if (List.of("etcd", "kubernetes", "raft").contains(engine)) {
      server = kind.equals(engine) ? Server.of(engine) : new Nodes(property("released.jar"));
      closing.push(server::close);
    }
    execute("CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT, token BIGINT)");
    for (int account = 0; account <= ACCOUNTS; account++) {
      execute("INSERT INTO account VALUES (" + account + ", 0, 0)");
    }
  }

  private String startDatabase() throws IOException {
    if (engine.equals("h2")) {
      H2Server h2 = new H2Server(CLASS_PATH, directory.toAbsolutePath());
      closing.push(h2::close);
      return h2.url().replace("/orders", "/mem:keys;DB_CLOSE_DELAY=-1");
    } else if (engine.equals("mysql")) {
      MySql mySql =
          MySql.startMySql(MySql.mySqlProgram().orElseGet(() -> abort("MYSQLD is unset")));
      closing.push(mySql::close);
      return "jdbc:mysql://127.0.0.1:"
          + mySql.port()
          + "/shop?user=root&createDatabaseIfNotExist=true&allowPublicKeyRetrieval=true";
    }
    SqlServer.Kind kind =
        engine.equals("mariadb") ? SqlServer.Kind.MARIADB : SqlServer.Kind.POSTGRESQL;
    assumeTrue(kind.isInstalled(), kind + " is not installed here");
    SqlServer database = SqlServer.start(kind);
    closing.push(database::close);
    return database.url();
  }

  private static String property(String name) {
    assumeTrue(System.getProperty(name) != null, name + " is not set");
    return System.getProperty(name);
  }

  Duration ttl() {
    return ttl;
  }

  void useTtl(Duration next) {
    ttl = next;
  }

  /** Makes later replicas run another main class, which takes the same arguments. */
  void useProgram(Class<?> main) {
    program = main;
  }

  /** Puts later replicas into one control group, which has no limit yet. */
  ProcessorShare shareProcessor() {
    try {
      share = new ProcessorShare();
    } catch (IOException refused) {
      return abort("a share needs root and control groups: " + refused);
    }
    closing.push(share::close);
    return share;
  }

  boolean isSql() {
    return server == null;
  }

  /** Applies one of the shipped manifests, if the engine is Kubernetes. */
  void apply(String manifest) throws IOException {
    if (server instanceof Kubernetes kubernetes) {
      String text = Files.readString(Path.of("../../backends/engine-kubernetes", manifest));
      kubernetes.administrator().resourceList(text).forceConflicts().serverSideApply();
    }
  }

  Replica replica() {
    return replica(CLASS_PATH, url);
  }

  /** Starts a replica that logs in as another user. */
  Replica replicaAs(String user) {
    String login = url.replaceAll("user=\\w+", "user=" + user);
    return replica(CLASS_PATH, login.replace("&createDatabaseIfNotExist=true", ""));
  }

  Replica releasedReplica() {
    return replica(releasedClassPath(), url);
  }

  /** Returns a class path with the jars of the last release, and with none of this version. */
  static String releasedClassPath() {
    List<String> path = new ArrayList<>();
    for (String module : PRODUCT) {
      path.add(LastRelease.jar(module).toString());
    }
    Stream.of(CLASS_PATH.split(File.pathSeparator, -1))
        .filter(entry -> PRODUCT.stream().noneMatch(name -> entry.contains(name + "/target/")))
        .forEach(path::add);
    return String.join(File.pathSeparator, path);
  }

  private Replica replica(String classPath, String login) {
    List<String> command =
        LocalHost.java(
            "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n",
            "-Duser.language=en",
            "-cp",
            classPath,
            program.getName(),
            login,
            ttl.toString(),
            engine);
    if (server != null) {
      server.ports().forEach(port -> command.add(port.toString()));
    }
    LoggedProcess process =
        LoggedProcess.start(directory, Map.of(), share == null ? command : share.around(command));
    closing.push(process::close);
    return new Replica(process);
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  long number(String query) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
  }

  /** Counts the fences, and the rows or Leases, of keys. */
  long leftOfKeys() {
    String keys = " WHERE name LIKE 'election-key/%'";
    long fences = number("SELECT COUNT(*) FROM election_fence" + keys);
    if (server instanceof Kubernetes kubernetes) {
      String leases =
          kubernetes
              .administrator()
              .raw("/apis/coordination.k8s.io/v1/namespaces/default/leases?limit=50");
      return fences + Objects.requireNonNull(leases).split("\"election-key/", -1).length - 1;
    }
    return fences + (isSql() ? number("SELECT COUNT(*) FROM election_lease" + keys) : 0);
  }

  @Override
  public void close() {
    while (!closing.isEmpty()) {
      closing.pop().run();
    }
  }
}
