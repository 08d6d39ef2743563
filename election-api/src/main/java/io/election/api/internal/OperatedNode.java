package io.election.api.internal;

import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.MembersControl;

/** A node that operators can control at the port of its transport. */
public interface OperatedNode {

  /** Returns the monitor, even if reads are protected. */
  ElectionMonitor fullMonitor();

  ElectionControl control();

  MembersControl members();

  /** Whether its port and all members in its files were on loopback at its start. Never blocks. */
  boolean isOnLoopback();

  /**
   * Whether a caller may control a member that has neither a secret nor a certificate.
   *
   * @param isForwarded whether a proxy's header or its {@code Host} shows that it comes from
   *     outside
   * @param founds whether it asks to found the cluster
   */
  boolean admitsAnonymous(boolean isForwarded, boolean founds);
}
