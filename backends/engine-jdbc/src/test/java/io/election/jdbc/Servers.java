package io.election.jdbc;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The servers that the tests share. Each starts at its first use, and ends with this process. */
final class Servers {

  private static @Nullable PostgreSql postgreSql;
  private static @Nullable MySql mariaDb;
  private static @Nullable MySql mySql;
  private static int names;

  private Servers() {}

  static synchronized PostgreSql postgreSql() throws IOException {
    if (postgreSql == null) {
      postgreSql = PostgreSql.start(installed(PostgreSql.programs(), "PostgreSQL"));
      Runtime.getRuntime().addShutdownHook(new Thread(postgreSql::close));
    }
    return postgreSql;
  }

  static synchronized MySql mariaDb() throws IOException {
    if (mariaDb == null) {
      mariaDb = MySql.startMariaDb(installed(MySql.mariaDbProgram(), "MariaDB"));
      Runtime.getRuntime().addShutdownHook(new Thread(mariaDb::close));
    }
    return mariaDb;
  }

  static synchronized MySql mySql() throws IOException {
    if (mySql == null) {
      mySql = MySql.startMySql(installed(MySql.mySqlProgram(), "MySQL (the variable MYSQLD)"));
      Runtime.getRuntime().addShutdownHook(new Thread(mySql::close));
    }
    return mySql;
  }

  static Path installed(Optional<Path> program, String name) {
    assumeTrue(program.isPresent(), name + " is not installed here");
    return program.orElseThrow();
  }

  static synchronized String newName() {
    names++;
    return "test" + names;
  }

  /** Returns the URL of a new database. */
  static String newPostgreSqlDatabase(String options) throws IOException, SQLException {
    String name = newName();
    execute(postgreSql().url("postgres"), "CREATE DATABASE " + name + " " + options);
    return postgreSql().url(name);
  }

  /** Returns the URL of a new database, for the driver {@code mariadb} or {@code mysql}. */
  static String newDatabase(MySql server, String driver) throws SQLException {
    String name = newName();
    String start = "jdbc:" + driver + "://127.0.0.1:" + server.port() + "/";
    // MariaDB's driver demands TLS by default, and the servers of the tests have no certificate.
    String tls = driver.equals("mariadb") ? "&sslMode=disable" : "";
    String end = "?user=root&allowPublicKeyRetrieval=true" + tls;
    execute(start + end, "CREATE DATABASE " + name + " CHARACTER SET utf8mb4");
    return start + name + end;
  }

  static void execute(String url, String... commands) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      execute(connection, commands);
    }
  }

  static void execute(Connection connection, String... commands) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String command : commands) {
        statement.execute(command);
      }
    }
  }
}
