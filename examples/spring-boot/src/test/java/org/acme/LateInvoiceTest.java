package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;

import io.election.api.NotLeaderException;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeRun;
import io.election.test.FakeScheduler;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.context.jdbc.Sql;

@SpringBootTest
@AutoConfigureFakeScheduler
@Sql(statements = "delete from invoice")
class LateInvoiceTest {

  @Autowired FakeScheduler scheduler;
  @MockitoSpyBean JdbcTemplate database;

  @Test
  void fenceRollsBackARunThatHasLostItsLease() {
    FakeRun run = new FakeRun("InvoiceJob#issue", Instant.now());
    doAnswer(
            insert -> {
              run.loseLease();
              return insert.callRealMethod();
            })
        .when(database)
        .update(anyString(), any(), any(Long.class));

    assertThatThrownBy(() -> scheduler.fire(run)).isInstanceOf(NotLeaderException.class);

    assertThat(database.queryForList("select * from invoice")).isEmpty();
  }
}
