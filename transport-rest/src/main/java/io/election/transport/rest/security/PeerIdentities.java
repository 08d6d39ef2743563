package io.election.transport.rest.security;

import io.election.api.transport.KnownMembers;
import jakarta.inject.Singleton;

/** Passes the node's {@link KnownMembers} to the beans that exist before the node does. */
@Singleton
public class PeerIdentities {

  private volatile KnownMembers members = KnownMembers.ANY;

  /** Is called when the node opens its transport. */
  public void follow(KnownMembers known) {
    members = known;
  }

  public KnownMembers members() {
    return members;
  }
}
