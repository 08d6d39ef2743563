package io.election.layers.calls;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.LeaderScheduler;
import io.election.api.admin.ElectionAdmin;
import io.election.client.LeasedElections;
import io.election.fixtures.LogLines;
import io.election.layers.JobBackend;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The running application, a second replica, and the threads that all scenarios share. */
final class Stage implements AutoCloseable {
  final CombinationContract framework;
  final Ledger ledger;
  final JobBackend backend;
  final Elections here;
  final LeasedElections elsewhere;
  final LeaderScheduler scheduler;
  final ElectionAdmin admin;
  final Map<String, Lane> lanes = new TreeMap<>();
  final ExecutorService threads = Executors.newCachedThreadPool();
  final LogLines log = LogLines.open();
  final Pauses pauses = new Pauses();

  /** It has a lasting leader, so it shows when a stop has begun. */
  final Election lasting;

  Stage(CombinationContract framework, Ledger ledger) {
    this.ledger = ledger;
    this.framework = framework;
    backend = framework.bean(JobBackend.class);
    here = framework.bean(Elections.class);
    scheduler = framework.bean(LeaderScheduler.class);
    admin = framework.bean(ElectionAdmin.class);
    lasting = here.election("lasting");
    elsewhere =
        LeasedElections.using(backend::open).name("other").ttl(CombinationContract.TTL).open();
    for (Class<? extends Lane> type : framework.lanes()) {
      lanes.put(type.getAnnotation(Exclusive.class).value(), framework.bean(type));
    }
  }

  /** Counts the warnings about skipped calls of a name so far. */
  long warnings(String name) {
    return List.copyOf(log.told()).stream()
        .filter(line -> line.startsWith("WARN") && line.contains("does not run"))
        .filter(line -> line.contains(name))
        .count();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    elsewhere.close();
    log.close();
    pauses.close();
  }
}
