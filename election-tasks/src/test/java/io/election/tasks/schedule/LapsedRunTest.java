package io.election.tasks.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.internal.calls.ClaimedRun;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.RunIdentity;
import io.election.tasks.internal.work.LeaderCalls;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A run whose lease lapses and is renewed succeeds, unless it was told to stop (rule J16). */
class LapsedRunTest {

  private static final Duration TTL = Duration.ofSeconds(5);

  @Test
  void logOfASkippedCallDoesNotAbandonIt() {
    LeaderCalls calls = new LeaderCalls();
    JobTime now = new JobTime(0, Instant.EPOCH);
    Claim claim = new Claim(now.wall(), null, 1, "a", 1, now.wall());
    RunLease lease = new RunLease(new JobRunner("a", TTL, 0, () -> "run"), claim, false, now);
    lease.renewed(0, TTL);
    JobEvent.Started started = new JobEvent.Started(JobRequest.onDemand(), claim, lease, 0);
    GuardedCall run =
        new ClaimedRun("export", started, Duration.ZERO, () -> 0, fences -> {})
            .begin(awaiting(calls), "export");
    run.identify(new RunIdentity("export", now.wall(), 1, "Export"));
    assertThat(calls.workingRun()).contains("export");

    lease.expire(now);
    assertThat(calls.workingRun()).isEmpty();
    lease.renewed(0, TTL);
    run.end();

    assertThat(run.outcome()).isEqualTo(Outcome.SUCCEEDED);
  }

  private static Election awaiting(LeaderCalls calls) {
    return (Election)
        Proxy.newProxyInstance(
            Election.class.getClassLoader(),
            new Class<?>[] {Election.class, LeaderCalls.Awaited.class},
            (election, method, arguments) -> method.getName().equals("leaderCalls") ? calls : null);
  }
}
