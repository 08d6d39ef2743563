package io.election.contracts.lease;

import io.election.api.lease.LeaseBackend;
import java.util.function.LongSupplier;

/** A server on which a contract is tried, without any record at first. */
public interface LeaseServer extends AutoCloseable {

  /**
   * A client's way to it. Each question goes through the network.
   *
   * @param clock the client's
   */
  LeaseBackend connect(LongSupplier clock, LeaseNetwork network);

  /** Stops it and starts it again. What is asked meanwhile fails. */
  void restart();

  @Override
  void close();
}
