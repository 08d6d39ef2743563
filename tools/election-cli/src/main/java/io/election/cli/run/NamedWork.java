package io.election.cli.run;

import io.election.api.Leadership;
import io.election.cli.output.CommandFailure;
import io.election.client.ElectionClient;
import io.election.client.NodeException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The leadership of a named election and the work in it. This process takes part itself, so it
 * needs no node beside it.
 */
final class NamedWork {

  /** A name that is taken away is waited for a quarter of its lease: the work gets half of that. */
  private static final int PART_OF_LEASE_TO_STOP_IN = 4;

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

  private final String name;
  private final Duration ttl;
  private final NameProbe probe;
  private final AtomicReference<@Nullable CommandFailure> givenUp;
  private final ElectionClient client;
  private final WorkProgram program;
  private final Job job;
  private final WaitLimit limit;
  private final LongSupplier clock;
  private final Notices notices;

  /** A leadership begins. */
  private final BlockingQueue<Term> terms = new LinkedBlockingQueue<>();

  /**
   * @param client stays the caller's to close: then the next one leads
   * @param givenUp why to wait no longer; it does not stop a program that runs
   * @param clock nanoseconds that go on while the machine sleeps
   */
  NamedWork(
      String name,
      Duration ttl,
      ElectionClient client,
      NameProbe probe,
      AtomicReference<@Nullable CommandFailure> givenUp,
      Job job,
      WaitLimit limit,
      LongSupplier clock,
      Notices notices) {
    this.name = name;
    this.ttl = ttl;
    this.client = client;
    this.program = job.program();
    this.probe = probe;
    this.givenUp = givenUp;
    this.job = job;
    this.limit = limit;
    this.clock = clock;
    this.notices = notices;
  }

  /**
   * Blocks until this process leads, and then until the program has ended.
   *
   * @return the program's exit code, or 128 and the number of the signal that ended it
   * @throws CommandFailure if the wait is given up, or the program cannot be started
   */
  int run() throws InterruptedException {
    notices.say("waiting to become the leader of " + name);
    client.election(name).runAsLeader(this::lead);
    Runnable endWatch = limit.watch(probe, failure -> givenUp.compareAndSet(null, failure));
    try {
      while (true) {
        Term term = terms.poll(BETWEEN_LOOKS.toNanos(), TimeUnit.NANOSECONDS);
        CommandFailure failure = givenUp.get();
        if (term == null) {
          job.linkage().throwIfFailed();
        }
        OptionalInt exitCode = term == null ? OptionalInt.empty() : workIn(term, endWatch);
        if (exitCode.isPresent()) {
          return exitCode.getAsInt();
        }
        if (failure != null) {
          throw failure;
        }
      }
    } finally {
      endWatch.run();
    }
  }

  private OptionalInt workIn(Term term, Runnable endWatch) throws InterruptedException {
    try {
      OptionalInt exitCode = term.work(endWatch);
      term.isToBeRepeated = exitCode.isEmpty();
      return exitCode;
    } finally {
      term.over.countDown();
    }
  }

  /** Without another candidate, leaving would only stop the program. */
  private void handOver() throws NodeException, InterruptedException {
    if (!probe.hasOtherCandidate()) {
      throw new IllegalStateException("no other process waits for " + name);
    }
    client.leave(name);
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
    private volatile boolean wanted = true;

    private Term(Leadership leadership) {
      this.leadership = leadership;
      this.permit = WorkPermit.ofClient(leadership.term());
      this.supervision =
          Supervision.begin(
              new HeldLease(leadership, ttl, permit, clock), program, permit, clock, notices);
    }

    /**
     * On a thread that is interrupted when the work has to stop.
     *
     * @return whether the program was not started and is still wanted
     */
    private boolean standBy() {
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
    private OptionalInt work(Runnable endWatch) throws InterruptedException {
      try (supervision) {
        job.linkage().throwIfFailed();
        if (!supervision.awaitCertainty()) {
          notices.say(
              "the lease of "
                  + name
                  + " is not certain ("
                  + supervision.whyNotCertain()
                  + "); trying again");
          return OptionalInt.empty();
        }
        notices.say(
            String.format(
                Locale.ROOT,
                "this process leads %s with token %d: %s starts",
                name,
                leadership.term(),
                program.name()));
        endWatch.run();
        Map<String, String> variables =
            Map.of("ELECTION_NAME", name, "ELECTION_TERM", String.valueOf(leadership.term()));
        return OptionalInt.of(
            job.run(supervision, variables, NamedWork.this::handOver, () -> wanted, notices));
      }
    }
  }
}
