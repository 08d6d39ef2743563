package io.election.cli.run;

import io.election.api.thread.DaemonThreads;
import io.election.cli.output.CommandFailure;
import io.election.cli.run.WaitLimit.Finding;
import io.election.cli.run.WaitLimit.Obstacle;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.NodeStatus;
import io.election.client.WorkStream;
import io.election.client.WorkStream.Word;
import io.election.client.WorkStream.Word.Start;
import io.election.client.WorkStream.Word.Stop;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One leadership of a node and the work in it: waits for it, and has the program run under
 * supervision until it has ended.
 */
final class LedWork {

  private static final Duration BEFORE_NEXT_TRY = Duration.ofMillis(250);

  private final URI url;
  private final NodeAccess access;
  private final WorkProgram program;
  private final Job job;
  private final WaitLimit limit;
  private final Duration lease;
  private final double maxClockDrift;
  private final LongSupplier clock;
  private final Notices notices;

  /** The stream on which the start is awaited; null at other times. Guarded by this. */
  private @Nullable WorkStream awaited;

  private @Nullable CommandFailure givenUp;
  private Optional<Duration> failedAfter = Optional.empty();

  /**
   * @param access as whom the node is asked
   * @param lease what the node is asked for
   * @param maxClockDrift the largest relative error between this machine's clock and the node's
   * @param clock nanoseconds that go on while the machine sleeps
   */
  LedWork(
      URI url,
      NodeAccess access,
      Job job,
      WaitLimit limit,
      Duration lease,
      double maxClockDrift,
      LongSupplier clock,
      Notices notices) {
    this.url = url;
    this.access = access;
    this.program = job.program();
    this.job = job;
    this.limit = limit;
    this.lease = lease;
    this.maxClockDrift = maxClockDrift;
    this.clock = clock;
    this.notices = notices;
  }

  /**
   * Blocks until the node leads, and then until the program has ended.
   *
   * @return the program's exit code, or 128 and the number of the signal that ended it
   * @throws CommandFailure if the node cannot lead work, or the program cannot be started
   */
  int run() throws InterruptedException {
    Runnable endWatch = limit.watch(this::look, this::giveUp);
    try {
      return awaitAndWork(endWatch);
    } finally {
      endWatch.run();
    }
  }

  private Finding look() {
    try {
      NodeStatus status = NodeClient.of(url, access).status();
      Integer leader = status.leaderId();
      if (status.isLeader()) {
        return new Finding(Obstacle.NONE_KNOWN, "the node leads, but its lease is not certain");
      }
      return leader == null || leader == status.nodeId()
          ? new Finding(Obstacle.NO_LEADER, "the node at " + url + " knows no leader")
          : new Finding(
              Obstacle.ANOTHER_LEADS, "node " + leader + " leads, not node " + status.nodeId());
    } catch (NodeException failure) {
      Obstacle obstacle =
          failure.problem() == Problem.NO_ANSWER ? Obstacle.NO_ANSWER : Obstacle.NO_LEADER;
      return new Finding(obstacle, String.valueOf(failure.getMessage()));
    }
  }

  /** Once the node has said start, only the supervision ends the work. */
  private synchronized void giveUp(CommandFailure failure) {
    givenUp = failure;
    if (awaited != null) {
      awaited.close();
    }
  }

  private synchronized void await(@Nullable WorkStream stream) {
    awaited = stream;
    if (givenUp != null) {
      throw givenUp;
    }
  }

  private int awaitAndWork(Runnable endWatch) throws InterruptedException {
    while (true) {
      await(null);
      try (WorkStream stream = NodeClient.of(url, access).work(lease)) {
        notices.say("waiting until the node at " + url + " leads");
        // The first question loads classes for a good part of a lease.
        NodeClient.of(url, access).ask();
        await(stream);
        Word first = stream.next();
        await(null);
        if (first instanceof Start start) {
          OptionalInt exitCode = underLease(stream, start, endWatch);
          // Not after an exception: the program may then be alive (rule R1).
          if (job.ignoresFailures()) {
            stream.acknowledgeUncounted();
          } else {
            failedAfter.ifPresentOrElse(stream::acknowledgeFailure, stream::acknowledgeStop);
          }
          if (exitCode.isPresent()) {
            return exitCode.getAsInt();
          }
        }
      } catch (NodeException failure) {
        if (failure.problem() == Problem.NOT_OFFERED
            || failure.problem() == Problem.LOGIN_REFUSED) {
          throw CommandFailure.of(failure);
        }
        await(null);
        notices.say(failure.getMessage() + "; trying again");
      }
      Thread.sleep(BEFORE_NEXT_TRY.toMillis());
    }
  }

  /**
   * @return empty if leadership was lost before there was any work
   */
  private OptionalInt underLease(WorkStream stream, Start start, Runnable endWatch)
      throws InterruptedException {
    WorkPermit permit = new WorkPermit(start.nodeId(), start.term(), maxClockDrift);
    try (Supervision supervision =
        Supervision.begin(
            new LeaseWatch(url, access, permit, clock), program, permit, clock, notices)) {
      AtomicBoolean leads = new AtomicBoolean(true);
      listen(stream, permit, start, supervision, leads);
      if (!supervision.awaitCertainty()) {
        notices.say(
            String.format(
                Locale.ROOT,
                "node %d leads, but its lease is not certain (%s); trying again",
                start.nodeId(),
                supervision.whyNotCertain()));
        return OptionalInt.empty();
      }
      endWatch.run();
      if (permit.leaseNanos() < lease.toNanos() / 2) {
        notices.say(
            String.format(
                Locale.ROOT,
                "node %d has a lease of only %d ms, not the %d ms of --lease, so a shorter stall"
                    + " stops %s",
                start.nodeId(),
                permit.leaseNanos() / 1_000_000,
                lease.toMillis(),
                program.name()));
      }
      notices.say(
          String.format(
              Locale.ROOT,
              "node %d leads in term %d: %s starts",
              start.nodeId(),
              start.term(),
              program.name()));
      Map<String, String> variables =
          Map.of(
              "ELECTION_TERM", String.valueOf(start.term()),
              "ELECTION_NODE_ID", String.valueOf(start.nodeId()),
              "ELECTION_LEADER", start.leaderAddress());
      int exitCode =
          job.run(supervision, variables, NodeClient.of(url, access)::resign, leads::get, notices);
      failedAfter = supervision.failedAfter();
      return OptionalInt.of(exitCode);
    }
  }

  private void listen(
      WorkStream stream,
      WorkPermit permit,
      Start start,
      Supervision supervision,
      AtomicBoolean leads) {
    DaemonThreads.named(
            "work stream",
            () -> {
              permit.end(
                  clock.getAsLong(), listenToItsEnd(stream, permit, start, supervision, leads));
              leads.set(false);
              supervision.lookUp();
            })
        .start();
  }

  /**
   * @return why there is no more to hear
   */
  private String listenToItsEnd(
      WorkStream stream,
      WorkPermit permit,
      Start start,
      Supervision supervision,
      AtomicBoolean leads) {
    try {
      Word word;
      while ((word = stream.next()) != null) {
        if (word instanceof Stop stop) {
          permit.stopWithin(stop.within(), clock.getAsLong());
          leads.set(false);
          supervision.lookUp();
        }
      }
      return "node " + start.nodeId() + " has ended the connection";
    } catch (NodeException failure) {
      return "node " + start.nodeId() + ": " + failure.reason();
    }
  }
}
