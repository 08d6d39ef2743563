package org.acme;

import io.election.contracts.lease.LeaseServer;

/** The last write wins on this server, and the contract has to notice. */
class WrongBackendTest extends OwnBackendTest {

  @Override
  protected LeaseServer startServer() {
    return new Records(false);
  }

  /** Few seeds let two writes cross. The first failure ends the test. */
  @Override
  protected int seeds() {
    return 500;
  }
}
