package io.election.engines;

import io.election.fixtures.servers.H2Server;
import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Runs H2, PostgreSQL and MariaDB with the login {@code sa}, and declares their pools for an
 * application server: {@code NAME_local}, {@code NAME_xa}, and {@code NAME_plain} without JTA.
 */
final class JakartaDatabases implements AutoCloseable {

  /**
   * One database and its driver.
   *
   * @param driver the name of the driver in WildFly
   */
  record Database(String name, String url, String driver, String localClass, String xaClass) {

    Connection connect() throws SQLException {
      return DriverManager.getConnection(url, "sa", "sa");
    }

    String wildFlyPools() {
      return """
          <datasource jndi-name="java:/%1$s_local" pool-name="%1$s_local">
            <connection-url>%2$s</connection-url>%4$s
          </datasource>
          <datasource jndi-name="java:/%1$s_plain" pool-name="%1$s_plain" jta="false">
            <connection-url>%2$s</connection-url>%4$s
          </datasource>
          <xa-datasource jndi-name="java:/%1$s_xa" pool-name="%1$s_xa">
            <xa-datasource-property name="Url">%2$s</xa-datasource-property>
            <xa-datasource-class>%3$s</xa-datasource-class>%4$s
          </xa-datasource>
          """
          .formatted(
              name,
              url,
              xaClass,
              "<driver>"
                  + driver
                  + "</driver><security><user-name>sa</user-name><password>sa</password></security>");
    }

    String payaraPools() {
      String local = "--restype javax.sql.DataSource";
      return JakartaServer.payaraPool(name + "_local", localClass, url, local)
          + JakartaServer.payaraPool(name + "_xa", xaClass, url, "--restype javax.sql.XADataSource")
          + JakartaServer.payaraPool(
              name + "_plain", localClass, url, local + " --nontransactionalconnections=true");
    }
  }

  final Database h2;
  final Database postgreSql;
  final Database mariaDb;

  private final Path folder;
  private final H2Server h2Server;
  private final PostgreSql postgreSqlServer;
  private final MySql mariaDbServer;

  /** The folder has the jars of the drivers. */
  JakartaDatabases(Path folder) throws IOException, SQLException {
    this.folder = folder;
    Path postgreSqlPrograms = PostgreSql.programs().orElseThrow();
    Path mariaDbProgram = MySql.mariaDbProgram().orElseThrow();

    h2Server = new H2Server(folder.resolve("h2.jar").toString(), folder);
    h2 = new Database("h2", h2Server.url(), "h2", JakartaServer.H2_SOURCE, JakartaServer.H2_SOURCE);

    postgreSqlServer = PostgreSql.start(postgreSqlPrograms);
    postgreSqlServer.ask("CREATE ROLE sa LOGIN; GRANT CREATE ON SCHEMA public TO sa");
    postgreSqlServer.ask("ALTER SYSTEM SET max_prepared_transactions = 10");
    postgreSqlServer.restart();
    postgreSql =
        new Database(
            "postgresql",
            "jdbc:postgresql://127.0.0.1:" + postgreSqlServer.port() + "/postgres",
            "postgresql.jar",
            "org.postgresql.ds.PGSimpleDataSource",
            "org.postgresql.xa.PGXADataSource");

    mariaDbServer = MySql.startMariaDb(mariaDbProgram);
    String address = "jdbc:mariadb://127.0.0.1:" + mariaDbServer.port() + "/";
    try (Connection root = DriverManager.getConnection(address, "root", "");
        Statement statement = root.createStatement()) {
      statement.execute("CREATE DATABASE orders");
      statement.execute("GRANT ALL ON orders.* TO sa@'127.0.0.1' IDENTIFIED BY 'sa'");
    }
    String source = "org.mariadb.jdbc.MariaDbDataSource";
    // The driver asks for TLS by default, which this server lacks.
    String url = address + "orders?sslMode=disable";
    mariaDb = new Database("mariadb", url, "mariadb.jar", source, source);
  }

  List<Database> all() {
    return List.of(postgreSql, mariaDb, h2);
  }

  /** Returns the drivers that the servers lack. */
  List<Path> drivers() {
    return List.of(folder.resolve(postgreSql.driver()), folder.resolve(mariaDb.driver()));
  }

  @Override
  public void close() {
    h2Server.close();
    postgreSqlServer.close();
    mariaDbServer.close();
  }
}
