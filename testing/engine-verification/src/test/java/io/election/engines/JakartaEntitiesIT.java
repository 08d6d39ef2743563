package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.H2Server;
import java.io.IOException;
import java.nio.file.Path;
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
              </persistence-unit>
            </persistence>"""
                .formatted(pool));
    Path war = archives.war(folder.resolve("sales.war"), "Stock.*", entries);

    assertThat(server.deploy(war)).as(server::output).isTrue();
    server.awaitOutput("the sales are done");

    return Pattern.compile("<sale>(.*)</sale>")
        .matcher(server.output())
        .results()
        .map(line -> line.group(1))
        .toList();
  }
}
