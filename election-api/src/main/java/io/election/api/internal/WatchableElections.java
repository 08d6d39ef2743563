package io.election.api.internal;

/** A client on which a framework can show elections without campaigning, and take locks. */
public interface WatchableElections {

  /** Serves the framework layers. An application does not need it. */
  LeaseControl leaseControl();
}
