package io.election.api.internal;

import io.election.api.Election;

/** Lets a framework show an election in which its replica does not campaign. */
public interface WatchableElections {

  /** Returns the election of a name without entering it. A later entry uses the same object. */
  Election watch(String name);

  /** Serves the framework layers. An application does not need it. */
  LeaseControl leaseControl();
}
