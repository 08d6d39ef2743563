package io.election.cli.run;

import io.election.api.Leadership;
import io.election.client.ElectionClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The leadership of a named election and the work in it. This process takes part itself, so it
 * needs no node beside it.
 */
final class NamedWork {

  /** A name that is taken away is waited for a quarter of its lease: the work gets half of that. */
  private static final int PART_OF_LEASE_TO_STOP_IN = 4;

  private final String name;
  private final ElectionClient client;
  private final WorkProgram program;
  private final List<BooleanSupplier> healthChecks;
  private final LongSupplier clock;
  private final Notices notices;

  /** A leadership begins. */
  private final BlockingQueue<Term> terms = new LinkedBlockingQueue<>();

  /**
   * @param client stays the caller's to close: then the next one leads
   * @param healthChecks each says whether the program is healthy, and may block
   * @param clock nanoseconds that go on while the machine sleeps
   */
  NamedWork(
      String name,
      ElectionClient client,
      WorkProgram program,
      List<BooleanSupplier> healthChecks,
      LongSupplier clock,
      Notices notices) {
    this.name = name;
    this.client = client;
    this.program = program;
    this.healthChecks = healthChecks;
    this.clock = clock;
    this.notices = notices;
  }

  /**
   * Blocks until this process leads, and then until the program has ended.
   *
   * @return the program's exit code, or 128 and the number of the signal that ended it
   * @throws io.election.cli.output.CommandFailure if the program cannot be started
   */
  int run() throws InterruptedException {
    notices.say("waiting until " + name + " can be led");
    client.election(name).runAsLeader(this::lead);
    while (true) {
      Term term = terms.take();
      try {
        OptionalInt exitCode = term.work();
        term.isToBeRepeated = exitCode.isEmpty();
        if (exitCode.isPresent()) {
          return exitCode.getAsInt();
        }
      } finally {
        term.over.countDown();
      }
    }
  }

  /** A task that returns is not run again in its leadership, and the name would stay held. */
  private void lead(Leadership leadership) {
    boolean again = true;
    while (again && !leadership.remaining().isZero()) {
      again = new Term(leadership).standBy();
    }
  }

  /**
   * One attempt to work in a leadership. The client lets go of the name when {@link #standBy}
   * returns.
   */
  private final class Term {

    private final Leadership leadership;
    private final WorkPermit permit;
    private final Supervision supervision;
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile boolean isToBeRepeated;

    private Term(Leadership leadership) {
      this.leadership = leadership;
      this.permit = WorkPermit.ofClient(leadership.term());
      this.supervision =
          Supervision.begin(
              new HeldLease(leadership, permit, clock), program, permit, clock, notices);
    }

    /**
     * On a thread that is interrupted when the work has to stop.
     *
     * @return whether the program was not started and is still wanted
     */
    private boolean standBy() {
      boolean wanted = true;
      terms.add(this);
      while (true) {
        try {
          over.await();
          return wanted && isToBeRepeated;
        } catch (InterruptedException stop) {
          wanted = false;
          if (terms.remove(this)) {
            // Nothing was started, and nobody may be left to take it.
            supervision.close();
            return false;
          }
          permit.stopWithin(
              Duration.ofNanos(permit.leaseNanos() / PART_OF_LEASE_TO_STOP_IN), clock.getAsLong());
          supervision.lookUp();
        }
      }
    }

    /**
     * @return empty if leadership was lost before there was any work
     */
    private OptionalInt work() throws InterruptedException {
      try (supervision) {
        if (!supervision.awaitCertainty()) {
          notices.say(
              "the lease of "
                  + name
                  + " is not certain ("
                  + supervision.whyNotCertain()
                  + "); trying on");
          return OptionalInt.empty();
        }
        notices.say(
            String.format(
                Locale.ROOT,
                "this process leads %s with token %d: %s starts",
                name,
                leadership.term(),
                program.name()));
        try (WorkHealth health = new WorkHealth(healthChecks, () -> client.leave(name), notices)) {
          health.start();
          return OptionalInt.of(
              supervision.work(
                  Map.of(
                      "ELECTION_NAME", name, "ELECTION_TERM", String.valueOf(leadership.term()))));
        }
      }
    }
  }
}
