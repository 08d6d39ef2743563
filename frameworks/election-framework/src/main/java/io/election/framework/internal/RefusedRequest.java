package io.election.framework.internal;

import io.election.api.NotLeaderException;
import io.election.tasks.internal.calls.CallDenial;

/** What each framework says with the status 503, for a refusal that no handler has taken. */
public record RefusedRequest(NotLeaderException refusal) {

  /** In seconds. It can be short, because the repeated call waits for its lock again. */
  public static final String RETRY_AFTER = "1";

  /** Returns a text for any visitor. The message may name keys, or be the application's own. */
  public String forVisitor() {
    return "this replica cannot serve the request now; the reason is " + refusal.reason();
  }

  /** Returns the line for the log. */
  public String forLog() {
    return "a request gets 503: "
        + refusal.getMessage()
        + CallDenial.naming(refusal.leader().orElse(null));
  }
}
