package io.election.tasks.internal.calls;

import io.election.api.Registration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Names one run of a job in the log, the MDC, the span and the history. Safe for any thread. */
public final class RunIdentity {

  private final String job;
  private final String due;
  private final int attempt;
  private final String owner;
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private volatile String traceId = "";

  /**
   * Describes a run that is claimed.
   *
   * @param owner the name of a class of the application, which tells its frames from others
   */
  public RunIdentity(String job, Instant due, int attempt, String owner) {
    this.job = job;
    this.due = due.truncatedTo(ChronoUnit.MILLIS).toString();
    this.attempt = attempt;
    this.owner = owner;
  }

  /** Returns the id of the job, as its history has it. */
  public String job() {
    return job;
  }

  /** Returns the entries of the MDC, which are also the attributes of the span. */
  public Map<String, String> fields() {
    return Map.of(
        "election.job", job, "election.due", due, "election.attempt", Integer.toString(attempt));
  }

  /** Puts the fields into the thread's MDC. Closing the result restores the earlier values. */
  public Registration markLog() {
    return Diagnostics.putIntoMdc(fields());
  }

  /** The same for a thread that runs the job. The first one is in the run's span. */
  Registration enter() {
    if (!hasBegun.getAndSet(true)) {
      Diagnostics.addToSpan(fields());
      traceId = Diagnostics.traceId();
    }
    return markLog();
  }

  /** Describes a failure of this run for its history. */
  public String locate(Throwable failure) {
    return FailureText.located(failure, owner, traceId);
  }

  /** Returns the line for the log that says that this run has failed. */
  public String failed() {
    String trace = traceId.isEmpty() ? "" : ", trace " + traceId;
    return "a run of job " + job + " failed (due " + due + ", attempt " + attempt + trace + ")";
  }
}
