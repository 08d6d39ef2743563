package io.election.examples.job;

import io.election.api.ElectionMonitor;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import org.jboss.logging.Logger;

/** Issues an invoice every now and then, on the replica that leads and on no other. */
@ApplicationScoped
class InvoiceJob {

  private static final Logger LOG = Logger.getLogger(InvoiceJob.class);

  private final Invoices invoices;
  private final JobRuns runs;
  private final int node;

  InvoiceJob(Invoices invoices, JobRuns runs, ElectionMonitor monitor) {
    this.invoices = invoices;
    this.runs = runs;
    this.node = monitor.status().nodeId();
  }

  @Scheduled(every = "{job.every}", concurrentExecution = ConcurrentExecution.SKIP)
  @LeaderOnly
  void issueInvoice() throws InterruptedException {
    LeaderCall call = LeaderCall.current();
    long run = runs.begin(node, call.token());
    JobRuns.Outcome outcome = JobRuns.Outcome.FAILED;
    try {
      long number = invoices.issue(node);
      outcome = JobRuns.Outcome.ISSUED;
      LOG.infof("node %d issued invoice %d in term %d", node, number, call.token());
    } catch (NotLeaderException stale) {
      outcome = JobRuns.Outcome.REFUSED;
      LOG.warnf("node %d was REFUSED: %s", node, stale.getMessage());
    } finally {
      runs.end(run, outcome);
      runs.ledToTheEnd(run, call.mayWork());
    }
  }
}
