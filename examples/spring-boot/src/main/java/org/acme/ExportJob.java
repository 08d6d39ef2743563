package org.acme;

import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Fails at the first attempt of each firing, so that the dashboard has a failure to show. */
@Component
public class ExportJob {

  private static final Logger LOG = LoggerFactory.getLogger(ExportJob.class);

  @Scheduled(cron = "0 * * * * *")
  @LeaderOnly
  @JobOptions(id = "export", retries = 2, retryDelay = "10s")
  void export() {
    if (LeaderCall.current().attempt() == 1) {
      throw new IllegalStateException("the accountant's server does not answer");
    }
    LOG.info("exported the invoices");
  }
}
