package io.election.framework.calls.internal;

import io.election.api.log.QueuedLogger;
import io.election.engine.loop.GrantedCall;
import java.lang.StackWalker.StackFrame;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses a lock that the caller's transaction defeats (rule O7). Where that is not certain, each
 * guarded method and each call site of an exclusive task gets one warning. Safe for use by any
 * thread.
 */
public final class OuterTransactions {

  /** Finds a transaction's connection, if it has taken one. */
  @FunctionalInterface
  public interface Enlisted {
    /** Returns the connection, which its owner closes. */
    Optional<Connection> find() throws SQLException;
  }

  private static final String REMEDY = "take the lock before the transaction begins";

  /** MySQL's ER_CANT_CHANGE_TX_CHARACTERISTICS. */
  private static final int HAS_BEGUN = 1568;

  private static final Pattern ENTRANCE = Pattern.compile("(run|call)Exclusively");
  private static final Pattern PROXIES =
      Pattern.compile("(io\\.election\\.api|org\\.springframework\\.aop|org\\.jboss\\.weld)\\..*");

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /** The locks that each transaction keeps, although it has read before them. */
  private final Map<Object, Set<String>> takenLate =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * Refuses a call whose transaction has begun to work at repeatable read on MySQL or MariaDB. It
   * must precede all statements under the lock. Another database gets the warning of {@link
   * #checkIsolation}.
   *
   * @param transaction an object that lasts as long as the transaction
   */
  public void checkSnapshot(GrantedCall grant, Object transaction, Enlisted enlisted) {
    String lock = grant.lock();
    if (grant.wasHeld()
        && Collections.disjoint(takenLate.getOrDefault(transaction, Set.of()), grant.locks())) {
      return;
    }
    String cause =
        "its caller's transaction has used the database before the lock "
            + lock
            + ", so at REPEATABLE READ it would read old rows";
    try {
      if (!hasSnapshot(grant, enlisted)) {
        return;
      }
    } catch (SQLException unknown) {
      cause =
          "its caller's transaction may read rows from before the lock "
              + lock
              + ", and the check of that has failed ("
              + String.valueOf(unknown.getMessage()).lines().findFirst().orElse("")
              + ")";
    }
    // The transaction keeps the lock after this call, but its snapshot stays old.
    takenLate
        .computeIfAbsent(transaction, key -> ConcurrentHashMap.newKeySet())
        .addAll(grant.locks());
    if (!LockGuard.suspendsTransaction(grant.call())) {
      throw refusal(
          grant.call(),
          cause,
          "use READ COMMITTED for the caller's transaction; if the locked code uses no rows, give its method NOT_SUPPORTED in @Transactional, or an EJB's in @TransactionAttribute");
    }
  }

  /** Throws if the database is one of those that lose updates, and does not tell. */
  private boolean hasSnapshot(GrantedCall grant, Enlisted enlisted) throws SQLException {
    boolean mayLoseUpdates = false;
    try {
      Connection connection = enlisted.find().orElse(null);
      if (connection == null) {
        return false;
      }
      String product = connection.getMetaData().getDatabaseProductName();
      mayLoseUpdates = product.matches("MySQL|MariaDB");
      int isolation = connection.getTransactionIsolation();
      if (isolation != Connection.TRANSACTION_REPEATABLE_READ || !mayLoseUpdates) {
        checkIsolation(grant.lock(), grant.call(), isolation);
        return false;
      }
      // Neither statement needs a privilege, or begins the transaction.
      try (Statement probe = connection.createStatement()) {
        if (product.equals("MySQL")) {
          // It changes nothing, and fails once the transaction has used a table.
          probe.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
          return false;
        }
        // MariaDB's driver would log that failure, also for a method that is not refused.
        try (ResultSet row = probe.executeQuery("SELECT @@in_transaction")) {
          return row.next() && row.getBoolean(1);
        }
      }
    } catch (SQLException failure) {
      // A transaction without a connection cannot commit, and its next statement reports that.
      if (!mayLoseUpdates || String.valueOf(failure.getSQLState()).startsWith("08")) {
        return false;
      } else if (failure.getErrorCode() == HAS_BEGUN) {
        return true;
      }
      throw failure;
    }
  }

  /**
   * Warns if the transaction may keep a snapshot from before the lock.
   *
   * @param isolation a level of {@link Connection}
   */
  public void checkIsolation(String lock, String call, int isolation) {
    if (isolation > Connection.TRANSACTION_READ_COMMITTED && !LockGuard.suspendsTransaction(call)) {
      String level =
          isolation == Connection.TRANSACTION_REPEATABLE_READ ? "REPEATABLE READ" : "SERIALIZABLE";
      warn(
          lock,
          call,
          "a transaction with the isolation "
              + level
              + ", so it may read old rows and lose updates; "
              + REMEDY
              + ", or use READ COMMITTED");
    }
  }

  /** Refuses a call inside a reactive transaction, unless its method suspends that. */
  public static void refuseReactive(String call) {
    if (!LockGuard.suspendsTransaction(call)) {
      throw reactiveRefusal(call, "make the method @Transactional with REQUIRES_NEW");
    }
  }

  /** Returns the failure of a call inside a reactive transaction. */
  public static IllegalStateException reactiveRefusal(String call, String otherRemedy) {
    return refusal(
        call,
        "its caller has a reactive transaction, which would commit after the lock has ended",
        otherRemedy);
  }

  /** Returns the failure of a call that must not run in its caller's transaction. */
  public static IllegalStateException refusal(String call, String cause, String otherRemedy) {
    return new IllegalStateException(
        call + " is refused: " + cause + "; " + REMEDY + ", or " + otherRemedy);
  }

  /** Leaves out a method whose own transaction begins before its lock, and has read nothing. */
  public void exempt(String method) {
    warned.add(method);
  }

  private void warn(String lock, String call, String problem) {
    String place = place(call);
    if (warned.add(place)) {
      log(place, lock, "inside " + problem);
    }
  }

  private static void log(String place, String lock, String problem) {
    QueuedLogger.create().log(Level.WARNING, place + " takes the lock " + lock + " " + problem);
  }

  private static String place(String call) {
    return call.endsWith("()")
        ? call
        : StackWalker.getInstance().walk(OuterTransactions::callSite).orElse(call);
  }

  /** The names of one call site may be countless. */
  private static Optional<String> callSite(Stream<StackFrame> frames) {
    return frames
        .dropWhile(frame -> !isEntrance(frame))
        .filter(frame -> !isEntrance(frame) && !PROXIES.matcher(frame.getClassName()).matches())
        .findFirst()
        .map(StackFrame::toString);
  }

  private static boolean isEntrance(StackFrame frame) {
    return ENTRANCE.matcher(frame.getMethodName()).matches();
  }
}
