package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.api.internal.ConnectionFault;
import java.net.ProtocolException;
import java.util.Locale;

/**
 * What answered is not the election of the peer. The message of this exception is one line for
 * people.
 */
final class UnusableAnswerException extends ProtocolException {

  private static final long serialVersionUID = 1L;

  private final boolean asksForUpgrade;

  /** Another member than the one that was asked. */
  UnusableAnswerException(Member asked, int answering) {
    super(
        String.format(
            Locale.ROOT,
            "node %d answers at %s, which is the address of node %d here: are two addresses swapped?",
            answering,
            asked.address(),
            asked.id()));
    asksForUpgrade = false;
  }

  /**
   * An HTTP error that is none of its election.
   *
   * @param more what else is wrong with the answer
   * @param isProblem whether it is an error as a node tells it, and not one of what is around it
   * @param path what was asked for
   */
  UnusableAnswerException(int node, int status, String more, boolean isProblem, String path) {
    super(
        String.format(
            Locale.ROOT,
            "node %d answered with HTTP status %d%s%s",
            node,
            status,
            more,
            hint(status, isProblem, path)));
    asksForUpgrade = status == 426;
  }

  /** A gateway's error, which is not signed because the peer has not written it. */
  UnusableAnswerException(int status, Member asked) {
    super(
        "HTTP "
            + status
            + " for node "
            + asked.id()
            + " at "
            + asked.address()
            + ": "
            + ConnectionFault.BEHIND_PROXY.words());
    asksForUpgrade = false;
  }

  /** Whether the peer speaks only the transport {@code stream}. */
  boolean asksForUpgrade() {
    return asksForUpgrade;
  }

  private static String hint(int status, boolean isProblem, String path) {
    if (status == 404) {
      return String.format(
          Locale.ROOT,
          "; there is no election at %s: all members need the same quarkus.http.root-path, quarkus.rest.path and @ApplicationPath",
          path);
    }
    return !isProblem && (status == 401 || status == 403)
        ? String.format(
            Locale.ROOT,
            "; the application there refuses members before its node is asked: let %s pass its filters and its shared quarkus.http.auth.permission",
            path)
        : "";
  }
}
