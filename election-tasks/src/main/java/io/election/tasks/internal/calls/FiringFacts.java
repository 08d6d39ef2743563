package io.election.tasks.internal.calls;

import io.election.api.LeaderCall;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes the firing that a {@link GuardedCall} and its inner calls carry out. It is empty for a
 * direct call, unless a test describes a run. Safe for use by any thread.
 */
final class FiringFacts {
  /** Null if the firing has no record. */
  private final @Nullable ClaimedRun run;

  private final @Nullable Instant due;
  private volatile @Nullable LeaderCall fake;

  volatile @Nullable RunIdentity identity;

  FiringFacts(@Nullable ClaimedRun run, @Nullable Instant due) {
    this.run = run;
    this.due = due;
  }

  void describeAs(LeaderCall described) {
    fake = described;
    if (run != null) {
      run.keepsLease = described::mayWork;
    }
  }

  /** A direct call shows the test's run that the calling thread is in. */
  void adoptFake(GuardedCall entering) {
    if (due == null && !entering.isInner()) {
      LeaderCall.find().filter(call -> !(call instanceof GuardedCall)).ifPresent(this::describeAs);
    }
  }

  /** Returns false if a test has taken the lease of its run away. */
  boolean keepsLease() {
    return fake().map(LeaderCall::mayWork).orElse(true);
  }

  Optional<String> job() {
    return run != null ? Optional.of(run.job) : fake().flatMap(LeaderCall::job);
  }

  Optional<Instant> due() {
    return fake().map(LeaderCall::due).orElse(Optional.ofNullable(due));
  }

  Optional<Instant> previousDue() {
    return fake()
        .map(LeaderCall::previousDue)
        .orElse(Optional.ofNullable(run == null ? null : run.claim.previousDue()));
  }

  int attempt() {
    return fake().map(LeaderCall::attempt).orElse(run != null ? run.claim.attempt() : 1);
  }

  private Optional<LeaderCall> fake() {
    return Optional.ofNullable(fake);
  }
}
