package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.H2Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A locked call sells an item that was loaded before a rival's sale, with each server's own JPA
 * provider. The cases without a lock show that the old item would lose that sale.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class JakartaEntitiesIT {

  private static final Path WORK = Path.of("target/jakarta-entities").toAbsolutePath();
  private static final String REFUSED =
      "is refused: its caller has loaded org.acme.StockItem before the lock, and EclipseLink would keep its old values; load it only inside the lock, or give it a @Version";
  private static final String HIBERNATE =
      """
      <shared-cache-mode>ENABLE_SELECTIVE</shared-cache-mode>
      <properties>
        <property name="hibernate.hbm2ddl.auto" value="create"/>
        <property name="hibernate.cache.use_second_level_cache" value="true"/>
        <property name="hibernate.cache.use_query_cache" value="true"/>
      </properties>""";

  /** The driver reports auto-commit during XA, so even a program without a lock gets this. */
  private static final String NO_LARGE_OBJECTS =
      "org.postgresql.util.PSQLException: Large Objects may not be used in auto-commit mode.";

  private static JakartaArchives archives;

  @BeforeAll
  static void build() throws IOException {
    archives = new JakartaArchives(WORK);
  }

  @Test
  void wildFlyReadsAHeldEntityAgain() throws IOException {
    Path folder = archives.withServers(WORK.resolve("wildFly"));
    try (H2Server database = new H2Server(folder.resolve("h2.jar").toString(), folder);
        JakartaServer server = JakartaServer.wildFly(folder.resolve("none"), database.url())) {
      server.awaitOutput("WFLYSRV0025");

      assertThat(sales(server, folder, "java:jboss/datasources/ExampleDS"))
          .containsExactly(
              "held, no lock: 1 sold, returns",
              "held: 2 sold, returns",
              "extended: 2 sold, returns",
              "detached: 2 sold, returns",
              "lock first: 2 sold, returns",
              "cached, no lock: 2 sold, returns",
              "cached: 2 sold, returns",
              "cached, in a transaction: 2 sold, returns");
      assertThat(server.output()).doesNotContainPattern("(WARN|ERROR).*(io\\.election|hibernate)");
    }
  }

  /** Of the supported hosts, only WildFly has Hibernate 6.6. */
  @Test
  void wildFlyAddsNoWrongWriteOnALocalOrAnXaPool() throws IOException, SQLException {
    Path folder = archives.withServers(WORK.resolve("pools"));
    try (JakartaDatabases databases = new JakartaDatabases(folder)) {
      List<Path> files = new ArrayList<>(databases.drivers());
      files.add(
          Files.writeString(
              folder.resolve("kinds-ds.xml"),
              "<datasources xmlns=\"http://www.jboss.org/ironjacamar/schema\">"
                  + databases.postgreSql.wildFlyPools()
                  + "</datasources>"));
      try (JakartaServer server =
          JakartaServer.wildFly(folder.resolve("none"), databases.h2.url(), files)) {
        server.awaitOutput("WFLYSRV0025");

        for (String pool : List.of("postgresql_local", "postgresql_xa")) {
          boolean isXa = pool.endsWith("_xa");
          Path war = folder.resolve(pool + ".war");
          assertThat(
                  sales(server, war, "Held.*|StockSession|StockItem", "java:/" + pool, HIBERNATE))
              .as(pool)
              .containsExactly(
                  "shared embeddable: original 900, copy 500, stored copy 500",
                  "deleted argument: IllegalStateException names Wallet and the remedy",
                  "deleted row, by id: null",
                  "old version: OptimisticLockException names Invoice and the remedy",
                  "old version, loaded inside: paid true, charged 0",
                  "cache, no lock: entity 0, query 0",
                  "cache: entity 10, query 10",
                  "stateless session, no lock: 1 reader",
                  "large object, no lock: " + (isXa ? NO_LARGE_OBJECTS : "old"),
                  "large object: " + (isXa ? NO_LARGE_OBJECTS : "new"));
          server.undeploy(war);
        }
      }
    }
  }

  @Test
  void payaraRefusesAHeldEntityAndInvalidatesItsCache() throws IOException {
    Path folder = archives.withServers(WORK.resolve("payara"));
    try (H2Server database = new H2Server(folder.resolve("h2.jar").toString(), folder);
        JakartaServer server = JakartaServer.payara(folder.resolve("none"), database.url())) {
      server.awaitOutput("ready in");

      assertThat(sales(server, folder, "jdbc/orders"))
          .containsExactly(
              "held, no lock: 1 sold, returns",
              "held: 1 sold, " + REFUSED,
              "extended: 1 sold, " + REFUSED,
              "detached: 2 sold, returns",
              "lock first: 2 sold, returns",
              "cached, no lock: 1 sold, returns",
              "cached: 2 sold, returns",
              "cached, in a transaction: 2 sold, returns");
    }
  }

  private static List<String> sales(JakartaServer server, Path folder, String pool)
      throws IOException {
    return sales(server, folder.resolve("sales.war"), "Stock.*", pool, "");
  }

  /** Deploys these classes, with these settings of their unit, and returns what they print. */
  private static List<String> sales(
      JakartaServer server, Path war, String classes, String pool, String settings)
      throws IOException {
    Map<String, Object> entries =
        Map.of(
            "WEB-INF/web.xml",
            """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <resource-ref>
                <res-ref-name>jdbc/stock</res-ref-name>
                <res-type>javax.sql.DataSource</res-type>
                <lookup-name>%s</lookup-name>
              </resource-ref>
            </web-app>"""
                .formatted(pool),
            "WEB-INF/classes/META-INF/persistence.xml",
            """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="stock">
                <jta-data-source>%s</jta-data-source>
                %s
              </persistence-unit>
            </persistence>"""
                .formatted(pool, settings));
    archives.war(war, classes, entries);
    long done = server.count("the sales are done");
    long earlier = server.count("<sale>");

    assertThat(server.deploy(war)).as(server::output).isTrue();
    server.awaitLines("the sales are done", done + 1);

    return Pattern.compile("<sale>(.*)</sale>")
        .matcher(server.output())
        .results()
        .skip(earlier)
        .map(line -> line.group(1))
        .toList();
  }
}
