package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeRun;
import io.election.test.FakeScheduler;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.jdbc.Sql;

/** Without a fake election, the application is alone and leads. */
@SpringBootTest
@AutoConfigureFakeScheduler
@ExtendWith(OutputCaptureExtension.class)
class ReportAndExportTest {

  @Autowired FakeScheduler scheduler;
  @Autowired OrderController orders;

  @Test
  @Sql(statements = "delete from purchase")
  void eachTenantHasItsOwnReport(CapturedOutput output) {
    orders.order("acme");

    scheduler.fire("report-acme", Instant.now());
    scheduler.fire("report-globex", Instant.now());

    assertThat(output).contains("acme has ordered 1 items", "globex has ordered 0 items");
  }

  @Test
  void exportSucceedsAtTheSecondAttempt(CapturedOutput output) {
    Instant due = Instant.now();

    assertThatThrownBy(() -> scheduler.fire("export", due)).hasMessageContaining("does not answer");
    scheduler.fire(new FakeRun("export", due).withAttempt(2));

    assertThat(output).contains("exported the invoices");
  }
}
