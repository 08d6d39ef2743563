package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.spring.test.AutoConfigureFakeElection;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeElection;
import io.election.test.FakeScheduler;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.jdbc.Sql;

@SpringBootTest
@AutoConfigureFakeElection
@AutoConfigureFakeScheduler
@Sql(statements = "delete from invoice")
class InvoicingTest {

  @Autowired FakeElection election;
  @Autowired FakeScheduler scheduler;
  @Autowired JdbcTemplate database;

  @Test
  void onlyTheLeaderIssuesAnInvoice() {
    Instant noon = Instant.parse("2030-01-01T12:00:00Z");

    election.leaderIs(2);
    assertThat(scheduler.fire("InvoiceJob#issue", noon)).isFalse();

    election.grant();
    assertThat(scheduler.fire("InvoiceJob#issue", noon)).isTrue();

    assertThat(database.queryForList("select due from invoice", Instant.class))
        .containsExactly(noon);
  }
}
