package io.election.tasks.schedule;

import io.election.api.lease.JobRecord.Claim;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A leader's raise of the fence against an abandoned run (rule X4). A part of {@link
 * RecordedPolicy}.
 */
final class Fencing {

  private final JobRunner runner;

  private @Nullable Claim fenced;
  private @Nullable String failure;
  private long retryNanos;

  Fencing(JobRunner runner, JobTime start) {
    this.runner = runner;
    this.retryNanos = start.nanos();
  }

  boolean hasFenced(@Nullable Claim claim) {
    return Objects.equals(claim, fenced);
  }

  @Nullable String failure() {
    return failure;
  }

  @Nullable JobCall raise(Claim abandoned, long token, JobTime now) {
    return now.nanos() - retryNanos < 0
        ? null
        : new JobCall.RaiseFence(abandoned, token, now.nanos());
  }

  void raised(JobCall.RaiseFence call) {
    fenced = call.abandoned();
    failure = null;
  }

  void failed(String cause, JobTime now) {
    failure = cause;
    retryNanos = now.nanos() + runner.pollInterval().toNanos();
  }
}
