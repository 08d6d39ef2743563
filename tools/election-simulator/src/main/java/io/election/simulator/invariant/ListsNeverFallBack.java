package io.election.simulator.invariant;

import io.election.api.Configuration;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import org.jspecify.annotations.Nullable;

/** The list of members on a disk is only ever replaced by a newer one (rule C1). */
public final class ListsNeverFallBack implements Invariant {

  private @Nullable Configuration written;

  @Override
  public Subject subject() {
    return Subject.RECORD;
  }

  @Override
  public void requestLeft(Moment sender, int recipient, PeerRequest request) {
    look(sender);
  }

  @Override
  public void responseLeft(Moment sender, PeerRequest request, PeerResponse response) {
    look(sender);
  }

  private void look(Moment node) {
    Configuration now = node.onDisk().configuration();
    // B2: a birth that was never committed gives way.
    if (written != null
        && now.isOlderThan(written)
        && (written.hasSettledBirth() || now.birth() == written.birth() || now.birth() == 0)) {
      throw new Violation(
          "C1: the list of members on the disk of node %d fell from %s to %s",
          node.node(), written, now);
    }
    written = now;
  }
}
