package io.election.cli.elections;

import io.election.api.Leader;
import io.election.api.named.ElectionName;
import io.election.api.thread.DaemonThreads;
import io.election.cli.application.AskedReplica;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.OutputReader;
import io.election.cli.output.TimeText;
import io.election.client.ClusterClient;
import io.election.client.NamedElectionEvents;
import io.election.client.NamedElectionStatus;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.NodeStatus;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code election elections watch}. */
@Command(
    name = "watch",
    description = {
      "Print the holders, and then every change as it happens.",
      "Follows the cluster's leader, and runs until it is stopped."
    },
    footer = {"", ElectionsCommand.EXIT_CODES})
final class ElectionsWatchCommand extends ElectionsCommand.Question {

  private static final long MILLIS_BEFORE_NEXT_TRY = 250;
  private static final long MILLIS_BETWEEN_LOOKS = 500;
  private static final long MILLIS_BETWEEN_POLLS = 1_000;
  private static final Set<Problem> PASSING = Set.of(Problem.NO_ANSWER, Problem.NOT_LEADER);

  private final HolderChanges changes = new HolderChanges();

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      defaultValue = "",
      description = "Watch only names with this prefix.")
  private String prefix;

  ElectionsWatchCommand() {}

  /** An application has no stream of changes, so it is polled. */
  @Override
  void ask(AskedReplica first) throws InterruptedException {
    List<NamedElectionStatus> printed = List.of();
    List<NamedElectionStatus> current = elections(first, prefix);
    boolean isAnswering = true;
    try (OutputReader reader = OutputReader.find()) {
      while (!reader.isGone()) {
        for (NamedElectionStatus election : current) {
          if (!printed.contains(election) && !say(asJson ? json(election) : sentence(election))) {
            return;
          }
        }
        printed = current;
        Thread.sleep(MILLIS_BETWEEN_POLLS);
        try {
          current = elections(replica(), prefix);
          isAnswering = true;
        } catch (CommandFailure failure) {
          if (isAnswering) {
            warn(failure.getMessage() + "; retrying");
          }
          isAnswering = false;
        }
      }
    }
  }

  @Override
  void ask(NodeClient first) throws NodeException, InterruptedException {
    ClusterClient cluster = cluster();
    try (OutputReader reader = OutputReader.find()) {
      for (boolean isFirst = true; !reader.isGone(); isFirst = false) {
        try {
          if (!follow(cluster, reader)) {
            return;
          }
        } catch (NodeException failure) {
          // Between leaders, or on a slow machine, the next try tells what has changed.
          if (isFirst && !PASSING.contains(failure.problem())) {
            throw failure;
          }
        }
        Thread.sleep(MILLIS_BEFORE_NEXT_TRY);
      }
    }
  }

  /** Reads the stream of one leader, and returns false if nobody reads the output any more. */
  private boolean follow(ClusterClient cluster, OutputReader reader)
      throws NodeException, InterruptedException {
    long term = termOfLeader(cluster);
    try (NamedElectionEvents events = cluster.electionEvents(prefix)) {
      // There may be nothing to print for a long time.
      reader.whenGone(events::close);
      changes.streamBegins();
      Thread guard =
          DaemonThreads.named("look for the leader", () -> closeWhenStale(events, cluster, term));
      guard.start();
      try {
        return tellAll(events);
      } finally {
        guard.interrupt();
      }
    }
  }

  /** A leader that freezes keeps its stream open. */
  private void closeWhenStale(NamedElectionEvents events, ClusterClient cluster, long term) {
    try {
      do {
        Thread.sleep(MILLIS_BETWEEN_LOOKS);
      } while (!changes.needsNewStream(System.nanoTime()) && termOfLeader(cluster) <= term);
      events.close();
    } catch (InterruptedException streamHasEnded) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns 0 if no leader answers. */
  private static long termOfLeader(ClusterClient cluster) throws InterruptedException {
    try {
      return cluster.findLeader().leader().map(NodeStatus::term).orElse(0L);
    } catch (NodeException unreachable) {
      return 0;
    }
  }

  private boolean tellAll(NamedElectionEvents events) {
    try {
      NamedElectionEvents.Batch batch;
      while ((batch = events.nextBatch()) != null) {
        for (NamedElectionStatus election : changes.take(batch, System.nanoTime())) {
          if (!say(asJson ? json(election) : sentence(election))) {
            return false;
          }
        }
      }
    } catch (NodeException brokenOff) {
      // As at the end.
    }
    return true;
  }

  private static String sentence(NamedElectionStatus election) {
    Leader leader = election.holder();
    return TimeText.ofDay(Clock.system(ZoneId.systemDefault()))
        + "  "
        + ElectionName.shown(election.name())
        + ": "
        + (leader == null
            ? (election.state().equals("UNKNOWN") ? "the holder is unknown" : "nobody leads")
            : String.format(Locale.ROOT, "%s leads with token %d", leader.id(), leader.term()));
  }
}
