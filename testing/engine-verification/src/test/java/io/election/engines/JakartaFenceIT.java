package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.H2Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** The fence and the locks on each kind of data source. The servers' logs stay in the target. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class JakartaFenceIT {

  private static final Path WORK = Path.of("target/jakarta-fence").toAbsolutePath();

  /** Each call ends in one of two ways, and the number counts the rows that it has left. */
  private static final String FENCED = "timely returns 1, late throws 0";

  private static final String WARNING = "is fenced, but";
  private static final String ENLIST = "election.fence.enlist=true";
  private static final String DEFINED = "java:app/jdbc/defined";

  private static JakartaArchives archives;

  private final SoftAssertions softly = new SoftAssertions();
  private Path folder;
  private H2Server database;
  private String otherPool;

  @BeforeAll
  static void build() throws IOException {
    archives = new JakartaArchives(WORK);
  }

  @BeforeEach
  void startDatabase(TestInfo test) throws IOException {
    folder = archives.withServers(WORK.resolve(test.getTestMethod().orElseThrow().getName()));
    database = new H2Server(folder.resolve("h2.jar").toString(), folder);
  }

  @AfterEach
  void stopDatabase() {
    database.close();
    softly.assertAll();
  }

  @Test
  void wildFly() throws IOException {
    otherPool = "java:jboss/datasources/ExampleDS";
    String login =
        "<driver>h2</driver><security><user-name>sa</user-name><password>sa</password></security>";
    Path sources =
        Files.writeString(
            folder.resolve("kinds-ds.xml"),
            """
            <datasources xmlns="http://www.jboss.org/ironjacamar/schema">
              <datasource jndi-name="java:/plain" pool-name="plain" jta="false">
                <connection-url>%1$s</connection-url>%2$s
              </datasource>
              <xa-datasource jndi-name="java:/xa" pool-name="xa">
                <xa-datasource-property name="URL">%1$s</xa-datasource-property>%2$s
              </xa-datasource>
            </datasources>"""
                .formatted(database.url(), login));
    try (JakartaServer server =
        JakartaServer.wildFly(folder.resolve("none"), database.url(), List.of(sources))) {
      server.awaitOutput("WFLYSRV0025");
      isFenced(run(server, "local", otherPool, ""));
      isFenced(run(server, "xa", "java:/xa", ""));
      isFenced(run(server, "defined", DEFINED, ""));
      alwaysFails(run(server, "plain", "java:/plain", ""));
    }
  }

  @Test
  void payara6() throws IOException {
    onPayara(JakartaServer.payara(folder.resolve("none"), database.url(), payaraPools()));
  }

  @Test
  void payara7() throws IOException {
    onPayara(JakartaServer.payara7(folder.resolve("none"), database.url(), payaraPools()));
  }

  private String[] payaraPools() {
    return new String[] {
      JakartaServer.payaraPool("local", database.url(), "--restype javax.sql.DataSource"),
      JakartaServer.payaraPool("xa", database.url(), "--restype javax.sql.XADataSource"),
      JakartaServer.payaraPool(
          "plain",
          database.url(),
          "--restype javax.sql.DataSource --nontransactionalconnections=true")
    };
  }

  private void onPayara(JakartaServer server) throws IOException {
    otherPool = "jdbc/orders";
    try (server) {
      server.awaitOutput("ready in");
      String unset = run(server, "unset", "jdbc/local", "");
      softly
          .assertThat(lines(unset, "fence (JPA|JDBC EJB)"))
          .hasSize(16)
          .allMatch(line -> line.endsWith(FENCED));
      softly
          .assertThat(unset)
          .containsOnlyOnce("required() " + WARNING + " Payara")
          .containsOnlyOnce("requiresNew() " + WARNING + " Payara")
          .doesNotContain("fenced() " + WARNING)
          .contains("second pool returns");

      isFenced(run(server, "local", "jdbc/local", ENLIST));
      isFenced(run(server, "xa", "jdbc/xa", ENLIST));
      isFenced(run(server, "defined", DEFINED, ENLIST));
      alwaysFails(run(server, "plain", "jdbc/plain", ENLIST));
    }
  }

  private void isFenced(String log) {
    softly.assertThat(lines(log, "fence")).hasSize(24).allMatch(line -> line.endsWith(FENCED));
    softly.assertThat(log.lines()).noneMatch(line -> line.matches(".*(is|are not) fenced.*"));
  }

  /** A pool that ignores JTA has committed each row, so no call may look as if it were fenced. */
  private void alwaysFails(String log) {
    softly.assertThat(lines(log, "fence")).hasSize(24).noneMatch(line -> line.contains("returns"));
    softly.assertThat(log.lines()).anyMatch(line -> line.contains("is in auto-commit mode"));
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
    if (name.equals(DEFINED) && otherPool.startsWith("java:jboss")) {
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
            .formatted(DEFINED, database.url());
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
