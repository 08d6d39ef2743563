package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.JakartaDatabases.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** The fence and the locks on each kind of pool and database. The logs stay in the target. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class JakartaFenceIT {

  private static final Path WORK = Path.of("target/jakarta-fence").toAbsolutePath();

  /** Each call ends in one of two ways, and the number counts the rows that it has left. */
  private static final String FENCED = "timely returns 1, late throws 0";

  private static final String NO_ENLISTING = "election.fence.enlist=false";
  private static final String DEFINED = "java:app/jdbc/defined";

  private static JakartaArchives archives;

  private final SoftAssertions softly = new SoftAssertions();
  private Path folder;
  private JakartaDatabases databases;

  /** Begins the JNDI names of the server's pools. */
  private String prefix;

  @BeforeAll
  static void build() throws IOException {
    archives = new JakartaArchives(WORK);
  }

  @BeforeEach
  void startDatabases(TestInfo test) throws IOException, SQLException {
    folder = archives.withServers(WORK.resolve(test.getTestMethod().orElseThrow().getName()));
    databases = new JakartaDatabases(folder);
  }

  @AfterEach
  void stopDatabases() {
    databases.close();
    softly.assertAll();
  }

  @Test
  void wildFly() throws IOException, SQLException {
    prefix = "java:/";
    List<Path> files = new ArrayList<>(databases.drivers());
    files.add(
        Files.writeString(
            folder.resolve("kinds-ds.xml"),
            databases.all().stream()
                .map(Database::wildFlyPools)
                .collect(
                    Collectors.joining(
                        "",
                        "<datasources xmlns=\"http://www.jboss.org/ironjacamar/schema\">",
                        "</datasources>"))));
    try (JakartaServer server =
        JakartaServer.wildFly(folder.resolve("none"), databases.h2.url(), files)) {
      server.awaitOutput("WFLYSRV0025");
      onEachPool(server);
    }
  }

  @Test
  void payara() throws IOException, SQLException {
    prefix = "jdbc/";
    String[] commands =
        Stream.concat(
                databases.drivers().stream().map(jar -> "add-library " + jar),
                databases.all().stream().map(Database::payaraPools))
            .toArray(String[]::new);
    try (JakartaServer server =
        JakartaServer.payara(folder.resolve("none"), databases.h2.url(), commands)) {
      server.awaitOutput("ready in");
      for (Database database : databases.all()) {
        for (String pool : List.of(database.name() + "_local", database.name() + "_xa")) {
          leavesPlainJdbcAlone(run(server, pool + "_apart", prefix + pool, NO_ENLISTING));
        }
      }
      onEachPool(server);
    }
  }

  private void onEachPool(JakartaServer server) throws IOException, SQLException {
    for (Database database : databases.all()) {
      String local = database.name() + "_local";
      isFenced(run(server, local, prefix + local, ""));

      String xa = database.name() + "_xa";
      String log = run(server, xa, prefix + xa, "");
      isFenced(log);
      softly.assertThat(log).contains("second pool: " + FENCED);

      String plain = database.name() + "_plain";
      alwaysFails(run(server, plain, prefix + plain, ""));
    }
    isFenced(run(server, "defined", DEFINED, ""));
    for (Database database : List.of(databases.postgreSql, databases.mariaDb)) {
      hasOnlyTimelyRows(database, "local", 32);
      hasOnlyTimelyRows(database, "xa", 33);
    }
  }

  private void leavesPlainJdbcAlone(String log) {
    softly
        .assertThat(lines(log, "fence (JPA|JDBC EJB)"))
        .hasSize(20)
        .allMatch(line -> line.endsWith(FENCED));
    softly.assertThat(log).contains("second pool: timely returns");
  }

  private void isFenced(String log) {
    softly.assertThat(lines(log, "fence")).hasSize(32).allMatch(line -> line.endsWith(FENCED));
    softly.assertThat(log.lines()).noneMatch(line -> line.contains("is fenced, but"));
  }

  /** The server's own count could include a row that is not committed. */
  private void hasOnlyTimelyRows(Database database, String pool, int calls) throws SQLException {
    String table = database.name() + "_" + pool + "_kind_entry";
    List<Integer> ids = new ArrayList<>();
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id FROM " + table + " ORDER BY id")) {
      while (rows.next()) {
        ids.add(rows.getInt(1));
      }
    }
    softly
        .assertThat(ids)
        .as(table)
        .isEqualTo(IntStream.range(0, calls).mapToObj(call -> 2 * call + 1).toList());
  }

  /** A pool that ignores JTA would commit each row, so no body may run. */
  private void alwaysFails(String log) {
    softly
        .assertThat(lines(log, "fence"))
        .hasSize(32)
        .allMatch(line -> line.endsWith("timely throws 0, late throws 0"));
    softly.assertThat(log).contains("takes no part in JTA");
  }

  private static List<String> lines(String log, String start) {
    return Pattern.compile("(<\\w+> " + start + " [^;]*);")
        .matcher(log)
        .results()
        .map(line -> line.group(1))
        .toList();
  }

  /** Deploys the cases with leases and fences in this data source, and returns their log. */
  private String run(JakartaServer server, String kind, String name, String key)
      throws IOException {
    Map<String, Object> entries = new HashMap<>();
    entries.put(
        "WEB-INF/classes/META-INF/microprofile-config.properties",
        String.join(
            "\n",
            "config_ordinal=500",
            "election.client.ttl=1m",
            "election.jdbc.table=" + kind + "_kind",
            "election.jdbc.datasource=" + name,
            key));
    entries.put(
        "WEB-INF/classes/META-INF/persistence.xml",
        """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="entries">
            <jta-data-source>%s</jta-data-source>
          </persistence-unit>
        </persistence>"""
            .formatted(name));
    entries.put("WEB-INF/web.xml", descriptor(kind + "_kind", name));
    if (name.equals(DEFINED) && prefix.startsWith("java:")) {
      entries.put("WEB-INF/lib/h2.jar", folder.resolve("h2.jar"));
    }
    Path war = archives.war(folder.resolve(kind + ".war"), "FenceCases.*|FencedSession", entries);

    int before = server.output().length();
    assertThat(server.deploy(war)).as(server::output).isTrue();
    server.awaitOutput("<" + kind + "_kind> done");
    server.undeploy(war);
    String log = server.output().substring(before);
    softly
        .assertThat(lines(log, "lock"))
        .hasSize(4)
        .allMatch(line -> line.endsWith("holder true, rival false"));
    return log;
  }

  /** A data-source element is a {@code @DataSourceDefinition} whose URL need not be a constant. */
  private String descriptor(String kind, String name) {
    String definition =
        """
        <data-source>
          <name>%s</name><class-name>org.h2.jdbcx.JdbcDataSource</class-name>
          <url>%s</url><user>sa</user><password>sa</password>
        </data-source>"""
            .formatted(DEFINED, databases.h2.url());
    // Two local pools cannot share a transaction, and two XA pools can.
    String otherPool =
        prefix
            + (name.contains("postgresql") ? "mariadb" : "postgresql")
            + (name.endsWith("_xa") ? "_xa" : "_local");
    return """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
          <env-entry>
            <env-entry-name>kind</env-entry-name>
            <env-entry-type>java.lang.String</env-entry-type>
            <env-entry-value>%s</env-entry-value>
          </env-entry>
          <resource-ref>
            <res-ref-name>database</res-ref-name><res-type>javax.sql.DataSource</res-type>
            <lookup-name>%s</lookup-name>
          </resource-ref>
          <resource-ref>
            <res-ref-name>other</res-ref-name><res-type>javax.sql.DataSource</res-type>
            <lookup-name>%s</lookup-name>
          </resource-ref>
          %s
        </web-app>"""
        .formatted(kind, name, otherPool, name.equals(DEFINED) ? definition : "");
  }
}
