package org.acme;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** The container begins its transactions before any interceptor runs. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class LedgerBean {

  @LeaderOnly(onFollower = OnFollower.SKIP)
  @Fenced
  public void fenced(Runnable work) {
    work.run();
  }

  public void run(Runnable work) {
    work.run();
  }
}
