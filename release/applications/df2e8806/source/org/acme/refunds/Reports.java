package org.acme.refunds;

import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import java.time.Duration;
import java.util.function.Consumer;

/** A job in code for each tenant, and a lock for each order. */
public class Reports {

  private final LeaderScheduler scheduler;
  private final Elections elections;

  public Reports(LeaderScheduler scheduler, Elections elections) {
    this.scheduler = scheduler;
    this.elections = elections;
  }

  void schedule(String tenant, Runnable report) {
    scheduler
        .job("report-" + tenant)
        .election("refunds")
        .fixedDelay(Duration.ofDays(1))
        .retries(1)
        .catchUp(Duration.ofHours(1))
        .schedule(report);
  }

  boolean ship(int order, Runnable shipment) {
    return elections.runExclusively("orders/" + order, shipment);
  }

  static void describeRun(Consumer<String> reader) {
    LeaderCall call = LeaderCall.current();
    reader.accept(
        "job=%s attempt=%d mayWork=%b"
            .formatted(call.job().orElse("none"), call.attempt(), call.mayWork()));
  }
}
