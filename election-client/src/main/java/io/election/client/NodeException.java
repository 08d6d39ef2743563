package io.election.client;

import io.election.api.internal.ConnectionFault;
import io.election.client.internal.http.NodeFailure;
import java.io.IOException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A node did not do what it was asked. The message is one line that names the node and says why.
 */
public final class NodeException extends IOException {

  private static final long serialVersionUID = 1L;

  /** What went wrong, for programs. */
  public enum Problem {
    /**
     * No answer came, or what answers there is no node. Whether the node did what it was asked is
     * not known.
     */
    NO_ANSWER,
    /** Whoever asked has to log in, or may not do this. */
    LOGIN_REFUSED,
    /** The node does not know the request; it may be of an older version. */
    NOT_OFFERED,
    /** Only a leader can do this, and the node does not lead. */
    NOT_LEADER,
    /** No member has the id that was named. */
    UNKNOWN_MEMBER,
    /** The last change of the members is not committed yet: it may be asked again in a moment. */
    CHANGE_IN_PROGRESS,

    /** After the change, those who answer the leader would be no majority. Nothing was changed. */
    WOULD_LOSE_MAJORITY,
    /** The leader lost its leadership over it. The next one knows what came of it. */
    UNCERTAIN,
    /** It did not come about, for the reason that the node gives. */
    FAILED
  }

  private final URI url;
  private final Problem problem;
  private final String reason;
  private final transient @Nullable HttpRefusal refusal;

  NodeException(URI url, Problem problem, String reason) {
    this(url, problem, reason, null);
  }

  NodeException(URI url, Problem problem, String reason, @Nullable HttpRefusal refusal) {
    this(url, problem, reason, refusal, ConnectionFault.OTHER);
  }

  /** The node was not reached. */
  NodeException(URI url, ConnectionFault fault, String reason) {
    this(url, Problem.NO_ANSWER, reason, null, fault);
  }

  private NodeException(
      URI url,
      Problem problem,
      String reason,
      @Nullable HttpRefusal refusal,
      ConnectionFault fault) {
    super(url + ": " + reason);
    NodeFailure.attach(this, fault, refusal == null ? "" : refusal.reason());
    this.refusal = refusal;
    this.url = url;
    this.problem = problem;
    this.reason = reason;
  }

  /** The node's answer; null if there was none. */
  @Nullable HttpRefusal refusal() {
    return refusal;
  }

  /** The node that was asked. */
  public URI url() {
    return url;
  }

  public Problem problem() {
    return problem;
  }

  /** The message without the node's URL: why, in a few words for people. */
  public String reason() {
    return reason;
  }
}
