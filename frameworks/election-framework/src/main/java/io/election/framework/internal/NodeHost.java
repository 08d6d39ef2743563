package io.election.framework.internal;

import io.election.client.ElectionClient;
import io.election.member.runtime.MemberRuntime;

/**
 * A framework that serves a member on its own HTTP port, as Quarkus does. It builds, starts and
 * closes the node with that server, and so decides whether there is one.
 */
public interface NodeHost {

  /** Returns whether the application is a member. */
  boolean hasNode();

  /** Returns the member's node, which need not be started yet. */
  MemberRuntime node();

  /** Describes how the member's client of named elections reaches the cluster's leader. */
  ElectionClient.Builder route();
}
