package org.acme;

import static org.acme.Contexts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.Partitions;
import io.election.spring.test.AutoConfigureFakeElection;
import io.election.test.FakeElection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.web.context.request.RequestContextHolder;

/** Tests the support for an application's own tests. */
class TestSupportTest {

  static class Billing {
    @LeaderOnly(onFollower = OnFollower.THROW)
    int send() {
      return 1;
    }
  }

  @EnableScheduling
  static class Nightly {
    @Scheduled(cron = "0 0 5 * * *")
    @LeaderOnly
    void send() {}
  }

  /** The argument stands for a file of production, which names a cluster. */
  @Nested
  @DirtiesContext
  @SpringBootTest(
      classes = {Contexts.Real.class, Billing.class, Nightly.class},
      args = "--election.client.urls=http://127.0.0.1:1")
  @ExtendWith(OutputCaptureExtension.class)
  class ByDefault {
    @MockitoBean Billing mocked;

    @Test
    void applicationLeadsWithoutAServer(
        @Autowired Election election, @Autowired Elections named, CapturedOutput log)
        throws Exception {
      assertThat(election.awaitLeadership(PATIENCE)).isPresent();
      assertThat(named.election("billing").awaitLeadership(PATIENCE)).isPresent();
      Partitions orders = named.partitions("orders", 4);
      Contexts.await("it owns all partitions", () -> orders.mine().size() == 4);
      assertThat(Contexts.logged(log, "production does not"))
          .singleElement()
          .asString()
          .contains("Nightly#send", "election.schedule.store=jdbc");
    }
  }

  @Nested
  @DirtiesContext
  @SpringBootTest(
      classes = {Contexts.Real.class, LifecycleTest.Database.class},
      properties = {"election.engine=jdbc", "url=jdbc:h2:mem:asked;DB_CLOSE_DELAY=-1"})
  @ExtendWith(OutputCaptureExtension.class)
  class WithAnEngineOfItsOwn {
    @Test
    void thatEngineDecides(@Autowired ElectionMonitor monitor) {
      assertThat(monitor.engine().name()).isEqualTo("jdbc");
    }

    @Test
    void cleanedDatabaseLogsTheSettingForTests(
        @Autowired Election election, @Autowired DataSource database, CapturedOutput log)
        throws InterruptedException {
      assertThat(election.awaitLeadership(Contexts.PATIENCE)).isPresent();

      new JdbcTemplate(database).execute("drop all objects");

      String advice = "if the test cleans the database, remove election.engine from the test";
      Contexts.await("the advice", () -> log.getAll().contains(advice));
    }
  }

  @Nested
  @DirtiesContext
  @SpringBootTest(classes = {Contexts.Real.class, Billing.class, Nightly.class})
  @AutoConfigureFakeElection
  class WithTheFake {
    /** Spring gives each test of a web application a request scope. */
    @Test
    void followerSkipsTheCallOfAJob(@Autowired FakeElection election, @Autowired Nightly nightly) {
      assertThat(RequestContextHolder.getRequestAttributes()).isNotNull();
      election.nobodyLeads();

      assertThatNoException().isThrownBy(nightly::send);
    }

    @Test
    void testDecides(@Autowired FakeElection election, @Autowired Billing billing) {
      assertThat(election.isLeader()).isFalse();
      election.grant();
      assertThat(billing.send()).isEqualTo(1);
    }
  }

  @Nested
  @DirtiesContext
  @SpringBootTest(classes = {Contexts.Real.class, LifecycleTest.Database.class})
  @TestPropertySource("file:target/engine.properties")
  class WithAFileOfItsOwn {
    @BeforeAll
    static void writeFile() throws IOException {
      Files.writeString(
          Path.of("target/engine.properties"),
          "election.engine=jdbc\nurl=jdbc:h2:mem:file;DB_CLOSE_DELAY=-1");
    }

    @Test
    void thatEngineDecides(@Autowired ElectionMonitor monitor) {
      assertThat(monitor.engine().name()).isEqualTo("jdbc");
    }
  }
}
