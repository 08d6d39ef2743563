package io.election.client.lease.internal;

import io.election.api.internal.StoredTexts;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether a client may take a free name that an operator has released (rule G18). The
 * former holder must not, or it would undo the release. Safe for use by several threads.
 */
public final class OrderedReleases {
  private final Set<String> handedOver = ConcurrentHashMap.newKeySet();

  /** A renewal has told this client to hand a name over. */
  public void askedFor(String name) {
    handedOver.add(name);
  }

  /** The name has a holder again, who may be this client. */
  public void taken(String name) {
    handedOver.remove(name);
  }

  /** Returns whether a stored value of {@code wanted} releases the name from another client. */
  public boolean admits(String name, String wanted) {
    return Reservations.target(wanted).equals(StoredTexts.RELEASED) && !handedOver.contains(name);
  }
}
