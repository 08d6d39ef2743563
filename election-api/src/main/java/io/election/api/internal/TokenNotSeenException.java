package io.election.api.internal;

import java.sql.SQLTransactionRollbackException;

/**
 * A fence refuses a transaction that does not see its token. It has the SQLSTATE of the database's
 * own conflicts, so that applications repeat the transaction.
 */
public final class TokenNotSeenException extends SQLTransactionRollbackException {

  private static final long serialVersionUID = 1;

  public TokenNotSeenException(String message) {
    super(message, "40001");
  }
}
