package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The application that was compiled against 4c6d0df6 runs on this version, also on the rows that it
 * wrote then. Each expected text is what its part printed on that release.
 */
@Timeout(180)
class ReleasedDepotTest {

  private static final Path DUMP = Path.of("../../release/stored/4c6d0df6/postgresql.sql");
  private static final String DATABASE_OF_TEST = "depot.database";

  @RegisterExtension final ReleasedJar depot = new ReleasedJar("4c6d0df6", "org.acme.depot");

  @AfterEach
  void forgetDatabase() {
    System.clearProperty(DATABASE_OF_TEST);
  }

  @Test
  void theKeyMakesANameALock() throws Exception {
    assertThat(depot.run("locks"))
        .isEqualTo("[inner call, BUSY, ran=false, second sale] sales=[1, 2]");
  }

  @Test
  void anElectionOfThatNameGetsALastingLeaderThatAWatcherAwaits() throws Exception {
    assertThat(depot.run("leaders"))
        .isEqualTo("before=false leader=ada followed=ada:8080 counted=[ada] leadsOn=true");
  }

  @Test
  @SuppressWarnings("unchecked")
  void productionAndItsTestEachContinueTheirStoredFenceRow() throws Exception {
    String url = ReleasedJar.newDatabase();
    JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
    jdbc.execute(
        Files.readString(DUMP).replace(" COLLATE pg_catalog.\"C\"", "").replace(" ONLY ", " "));

    Object stories = depot.load("Stories").getConstructor().newInstance();
    assertThat(((BinaryOperator<String>) stories).apply("locks", url)).endsWith("sales=[3, 4]");
    System.setProperty(DATABASE_OF_TEST, url);
    depot.runTest("DepotTest", 1);

    assertThat(
            jdbc.queryForList(
                "select name || '=' || token from election_fence order by name", String.class))
        .containsExactly("stock=4", "stock (test)=5");
  }
}
