package io.election.simulator.jobs;

import java.util.List;

/** The server's side of one name, with marks and reservations. It never has two leaders. */
final class IdealElection {

  final String name;
  long token;
  JobReplica holder;
  long unmarkedUntil = -1;
  long reservedUntil;
  long renewedAt;

  private final JobWorld world;

  IdealElection(JobWorld world, String name) {
    this.world = world;
    this.name = name;
  }

  private List<JobReplica> replicas() {
    return world.replicas.stream().filter(each -> equals(each.enters)).toList();
  }

  void elect() {
    if (holder != null && !holder.hasRecords) {
      unmarkedUntil = world.now;
    }
    List<JobReplica> asking =
        replicas().stream().filter(each -> each.election.campaign.stands()).toList();
    if (holder == null && !asking.isEmpty()) {
      JobReplica candidate = asking.get(world.random.nextInt(asking.size()));
      if (candidate.isConnected()
          && !candidate.isClosing
          && (candidate.hasRecords || world.now >= reservedUntil)) {
        token++;
        reservedUntil = 0;
        renewedAt = world.now;
        grant(candidate);
      }
    } else if (holder != null && holder.isConnected()) {
      renewedAt = world.now;
    } else if (holder != null && world.now - renewedAt >= JobWorld.TTL) {
      grant(null);
    }
  }

  void grant(JobReplica next) {
    if (holder != null && !holder.hasRecords) {
      unmarkedUntil = world.now;
    }
    holder = next;
    world.trace(() -> next + " leads " + name + " with " + token);
    replicas().forEach(replica -> replica.election.changed());
  }
}
