package org.acme;

import io.election.api.LeaderScheduler;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Gives each tenant a job, which runs at night or when you press "Run now" on the dashboard. */
@Component
public class TenantReports {

  private static final Logger LOG = LoggerFactory.getLogger(TenantReports.class);

  private final JdbcTemplate database;

  TenantReports(
      JdbcTemplate database,
      LeaderScheduler scheduler,
      @Value("${shop.tenants}") List<String> tenants) {
    this.database = database;
    for (String tenant : tenants) {
      scheduler.job("report-" + tenant).cron("0 0 5 * * *").schedule(() -> report(tenant));
    }
  }

  private void report(String tenant) {
    String count = "select count(*) from purchase where tenant = ?";
    LOG.info("{} has ordered {} items", tenant, database.queryForObject(count, Long.class, tenant));
  }
}
