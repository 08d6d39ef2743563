package io.election.examples.job;

import io.election.api.ElectionMonitor;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.OptionalLong;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Issues an invoice every now and then, on the replica that leads and on no other. */
@ApplicationScoped
class InvoiceJob {

  private static final Logger LOG = Logger.getLogger(InvoiceJob.class);

  private final Invoices invoices;
  private final JobRuns runs;
  private final int node;
  private final Duration work;

  InvoiceJob(
      Invoices invoices,
      JobRuns runs,
      ElectionMonitor monitor,
      @ConfigProperty(name = "job.work") Duration work) {
    this.invoices = invoices;
    this.runs = runs;
    this.node = monitor.status().nodeId();
    this.work = work;
  }

  @Scheduled(every = "{job.every}", concurrentExecution = ConcurrentExecution.SKIP)
  @LeaderOnly
  void issueInvoice() throws InterruptedException {
    LeaderCall call = LeaderCall.current();
    // The term under which this run began. The election may have a later one before the write.
    long term = call.token();
    long run = runs.begin(node, term);
    JobRuns.Outcome outcome = JobRuns.Outcome.FAILED;
    try {
      doTheWork();
      OptionalLong number = invoices.issue(term, node);
      if (number.isPresent()) {
        outcome = JobRuns.Outcome.ISSUED;
        LOG.infof("node %d issued invoice %d in term %d", node, number.getAsLong(), term);
      } else {
        outcome = JobRuns.Outcome.REFUSED;
        LOG.warnf(
            "node %d was REFUSED: a later leader than that of term %d has written", node, term);
      }
    } finally {
      runs.end(run, outcome);
      runs.ledToTheEnd(run, call.mayWork());
    }
  }

  /** Stands for what takes its time, such as adding up what was ordered. */
  private void doTheWork() throws InterruptedException {
    Thread.sleep(work.toMillis());
  }
}
