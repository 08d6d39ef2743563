package io.election.simulator.jobs;

import io.election.api.lease.JobStore;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobRequest;
import io.election.tasks.schedule.JobRunner;
import io.election.tasks.schedule.JobTime;
import io.election.tasks.schedule.RecordedJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A replica that drives a {@link RecordedJob} over a slow and lossy link to the store. */
final class RecordingJobReplica extends JobReplica {

  /** A leader without a fault has claimed, or reported, a firing after this time. */
  private static final long PROMPT = 2_500;

  private final RecordedJob job;
  private final Queue<Runnable> inbox = new ArrayDeque<>();
  private Instant fired = Instant.MIN;
  private boolean isCalling;
  private boolean isDemanded;
  private long readAt;

  RecordingJobReplica(JobsTrial world) {
    super(world);
    JobRunner runner =
        new JobRunner(
            "replica",
            Duration.ofMillis(JobsTrial.TTL),
            0.05,
            () -> Long.toString(world.random.nextLong()));
    job = new RecordedJob(world.spec, runner, time());
  }

  private JobTime time() {
    return new JobTime(nanos(), Instant.ofEpochMilli(wall()));
  }

  @Override
  void step() {
    if (inbox.isEmpty() && !equals(world.holder) && !job.isBusy() && world.now % 250 != 0) {
      // Like the real driver, an idle follower sleeps.
      return;
    }
    job.observe(token(), time());
    while (!inbox.isEmpty()) {
      inbox.remove().run();
    }
    if (!isCalling) {
      callStore();
    }
    job.events().forEach(this::carryOut);
    if (!isDemanded && world.now >= starvedUntil && job.wantsFiring(fired, time())) {
      isDemanded = true;
      hop(new JobRequest(null, null));
    }
    check();
  }

  @Override
  void fire(long due) {
    job.observe(token(), time());
    fired = Instant.ofEpochMilli(due);
    JobRequest request = new JobRequest(fired, null);
    if (job.admits(request, time())) {
      hop(request);
    }
  }

  /** The firing reaches the guarded call through an executor. */
  private void hop(JobRequest request) {
    deliver(
        world.random.nextLong(100),
        () -> {
          isDemanded = false;
          job.request(request, time());
        });
  }

  private void deliver(long delay, Runnable input) {
    world.after(delay, () -> inbox.add(input));
  }

  private void callStore() {
    long sinceRead = world.now - readAt;
    if (job.needsRead(time())
        || (sinceRead >= 1_000 && job.isActive(time()))
        || (sinceRead >= 5_000 && !job.isBusy())) {
      readAt = world.now;
      long sent = nanos();
      call(
          this::stored,
          entry -> {
            if (world.unmarkedUntil >= 0) {
              job.sawUnmarkedLeader(nanosAt(world.unmarkedUntil));
            }
            job.read(entry, sent, time());
          });
    } else {
      job.nextWrite(time())
          .ifPresent(
              write -> {
                world.ledger.writes++;
                call(
                    () -> world.store.write(write.record(), write.version()),
                    version -> job.written(write, version, time()));
              });
    }
  }

  private JobStore.Entry stored() {
    return world.store.read(List.of("job")).get("job");
  }

  /** A call that fails may still reach the store, also after its caller has given up. */
  private <T> void call(Supplier<T> request, Consumer<T> answer) {
    isCalling = true;
    if (!isConnected() || (world.hasAllFaults() && world.random.nextInt(25) == 0)) {
      if (isConnected()) {
        world.after(
            world.random.nextLong(600),
            () -> {
              var unused = request.get();
            });
      }
      deliver(
          world.random.nextLong(isConnected() ? 200 : 1_000),
          () -> {
            isCalling = false;
            steadySince = world.now;
            job.failed(time());
          });
      return;
    }
    world.after(
        latency(),
        () -> {
          T result = request.get();
          deliver(
              latency(),
              () -> {
                isCalling = false;
                answer.accept(result);
              });
        });
  }

  private long latency() {
    return world.hasAllFaults() ? world.random.nextLong(100) : 0;
  }

  private void carryOut(JobEvent event) {
    JobLedger ledger = world.ledger;
    if (event instanceof JobEvent.Started run) {
      world.reservedUntil = world.now + JobsTrial.MAX_SKEW;
      ledger.require(run.lease().isValid(nanos()), "a run begins without a lease");
      ledger.begin(
          this,
          run.claim().due().toEpochMilli(),
          run.claim().attempt(),
          () -> run.lease().isValid(nanos()),
          () -> job.end(run, null, time()));
    } else if (event instanceof JobEvent.CaughtUp merged) {
      ledger.account(merged.first().toEpochMilli(), merged.due().toEpochMilli());
    } else if (event instanceof JobEvent.Missed missed) {
      ledger.require(
          wall() - missed.last().toEpochMilli() > world.spec.catchUp().toMillis(),
          "a firing is dropped within its window");
      ledger.reportMiss(missed.first().toEpochMilli(), missed.last().toEpochMilli());
    } else if (event instanceof JobEvent.LeftToUnmarked left) {
      ledger.reportMiss(left.first().toEpochMilli(), left.last().toEpochMilli());
    } else if (event instanceof JobEvent.Abandoned run) {
      ledger.reportAbandoned(run.claim());
    } else if (event instanceof JobEvent.Lost run) {
      ledger.require(!run.isByOperator(), "a run is abandoned while its lease is valid");
    }
  }

  private void check() {
    boolean isOverdue = job.problem(time()).isPresent();
    JobLedger ledger = world.ledger;
    if (world.scenario == JobsTrial.Scenario.STARVED) {
      long waited = world.now - Math.max(ledger.lastBegan, steadySince) - world.period;
      ledger.require(isOverdue || waited < 4 * JobsTrial.TTL, "an overdue job is not reported");
    } else if (world.scenario == JobsTrial.Scenario.DEPLOYMENTS) {
      ledger.require(!isOverdue, "a punctual job is reported as overdue");
    } else if (world.isLedBy(this) && world.isCron()) {
      if (job.isBusy()
          || !(stored() instanceof JobStore.Found found)
          || found.record().run() != null) {
        steadySince = world.now;
      } else if (world.now - steadySince > PROMPT) {
        ledger.requireAccounted(Math.max(10_000, wall() - PROMPT - world.period), wall() - PROMPT);
      }
    }
  }

  @Override
  boolean isDrained() {
    return !job.isBusy();
  }
}
