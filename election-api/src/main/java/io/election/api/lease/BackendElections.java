package io.election.api.lease;

import io.election.api.Election;
import io.election.api.Elections;
import java.util.Optional;

/**
 * Elections that a {@link LeaseBackend} decides. Only {@link #runOnce}, {@link #runExclusively} and
 * {@link #callExclusively} block, and any thread may call the methods.
 *
 * <p>If the server does not answer, a leadership ends with {@link
 * io.election.api.LossReason#LOST_MAJORITY}. If the server cannot keep up with the renewals, a
 * client keeps the names that it has, and takes no further ones.
 */
public interface BackendElections extends Elections {

  /**
   * Like {@link #election}, and keeps {@link Election#leader} up to date even if nobody asks. That
   * costs one more request a second at most while another process leads.
   */
  Election observedElection(String name);

  /** See {@link LeaseBackend#description}. */
  String description();

  /** Why the latest request to the server failed, in one line; empty if it did not. */
  Optional<String> trouble();
}
