package io.election.jdbc;

import io.election.api.lease.LeaseException;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells failures apart, and words each as one line with the server's words and the remedy. */
final class SqlFailures {

  private static final String NO_ANSWER = "the database does not answer: ";
  private static final String NO_CONNECTION = "the data source gave no connection";
  private static final String EXHAUSTED = "; if the pool is exhausted, enlarge it";
  private static final String BROKEN =
      "; if this lasts while the database runs, turn on the pool's validation of connections";
  private static final String LOCKED =
      " is locked by another transaction; commit it or roll it back";

  /** A message is logged once if it stays the same, so what changes with each call is removed. */
  private static final Pattern CHANGING =
      Pattern.compile("\\(conn=\\d+\\) |; SQL statement:$| \\[\\d+-\\d+]$| after \\d+ms.*");

  // MySQL and MariaDB have no SQLSTATE of their own for these errors.
  private static final Set<Integer> MYSQL_ENCODING = Set.of(1267, 1270, 1271, 1366, 3854, 3988);
  private static final Set<Integer> MYSQL_LOCKED = Set.of(1205, 3572);
  private static final Set<Integer> MYSQL_READ_ONLY = Set.of(1290, 1836);
  private static final Set<Integer> MYSQL_DENIED = Set.of(1044, 1142, 1143);
  private static final Set<Integer> MYSQL_UNSUPPORTED = Set.of(1064, 1235, 1273);
  private static final Set<Integer> MYSQL_TOO_MANY = Set.of(1040, 1203, 1226);
  private static final int MYSQL_CHECK_VIOLATED = 3819;
  private static final int MYSQL_ROW_CHANGED = 1020;
  private static final int MYSQL_NO_SUCH_KEY = 1176;
  private static final int MYSQL_NO_SUCH_SAVEPOINT = 1305;

  /** Causes may form a circle. */
  private static final int MOST_CAUSES = 32;

  private SqlFailures() {}

  /** Finds the driver's exception, which Payara's connections wrap in others without a state. */
  static SQLException ofDriver(Exception wrapped) {
    if (wrapped instanceof SQLException explained && wrapped.getCause() instanceof SQLException) {
      // It is ours, or the driver's, and says more than its cause.
      return explained;
    }
    return causes(wrapped)
        .filter(cause -> cause.getSQLState() != null)
        .findFirst()
        .orElseGet(
            () -> wrapped instanceof SQLException failure ? failure : new SQLException(wrapped));
  }

  static boolean isMissingTable(SQLException failure) {
    return has(failure, "42P01", "42S02", "42S03", "42S04", "3F000", "90079");
  }

  /** The statement names a key that the table lacks. */
  static boolean lacksKey(SQLException failure) {
    return has(failure, "42P10") || failure.getErrorCode() == MYSQL_NO_SUCH_KEY;
  }

  /** PostgreSQL has no {@code ON CONFLICT} for a deferrable key, or beside a rule. */
  static boolean refusesUpsert(SQLException failure) {
    return has(failure, "55000", "0A000");
  }

  /** A savepoint could not be set, or has ended with its statement. */
  static boolean lacksTransaction(SQLException failure) {
    return causes(failure)
        .anyMatch(cause -> has(cause, "25P01") || cause.getErrorCode() == MYSQL_NO_SUCH_SAVEPOINT);
  }

  /** A value does not fit its column, or the character set of the database. */
  static boolean isOfValue(SQLException failure) {
    return has(failure, "22") || MYSQL_ENCODING.contains(failure.getErrorCode());
  }

  static boolean isLocked(SQLException failure) {
    return has(failure, "55P03", "HYT00", "90131") || MYSQL_LOCKED.contains(failure.getErrorCode());
  }

  private static boolean isDuplicate(SQLException failure) {
    return has(failure, "23505") || failure.getErrorCode() == 1062;
  }

  /** Whether a write was rolled back because another transaction wrote or locked its row. */
  static boolean isOfRace(SQLException failure) {
    return isLocked(failure)
        || isDuplicate(failure)
        || has(failure, "40001", "40P01")
        || failure.getErrorCode() == MYSQL_ROW_CHANGED;
  }

  /** Whether a single row may be the cause: by its lock, a constraint, a conflict or a trigger. */
  static boolean mayBeOfOneRow(SQLException failure) {
    return isOfValue(failure)
        || isLocked(failure)
        || failure.getErrorCode() == MYSQL_CHECK_VIOLATED
        || has(failure, "23", "40", "44", "45", "P0", "90044");
  }

  /** Whether the server has refused a statement, so that it has certainly written nothing. */
  static boolean isRolledBack(SQLException failure) {
    return mayBeOfOneRow(failure) || has(failure, "42", "55", "0A");
  }

  /** PostgreSQL lacks a prepared statement, has its name already, or a column has a new type. */
  static boolean mayBeOfPreparing(SQLException failure) {
    return has(failure, "26000", "42P05", "0A000");
  }

  private static boolean has(SQLException failure, String... statePrefixes) {
    String state = Objects.requireNonNullElse(failure.getSQLState(), "");
    return Stream.of(statePrefixes).anyMatch(state::startsWith);
  }

  static boolean isOfConnection(SQLException failure) {
    return has(failure, "08", "57P", "90067", "90098", "90121");
  }

  /** Unlike a failed login or a pool's timeout, this is about a connection that exists. */
  static boolean isOfClosedConnection(SQLException failure) {
    return isOfConnection(failure)
        && !has(failure, "08001")
        && !(failure instanceof SQLTransientException);
  }

  static LeaseException of(SQLException failure) {
    return of(failure, TableKind.LEASES.contents());
  }

  static LeaseException of(SQLException failure, String contents) {
    if (DruidWall.hasRejected(failure)) {
      return DruidWall.refusal(failure, contents);
    }
    if (isOfConnection(failure)) {
      return new LeaseException(NO_ANSWER + words(failure) + BROKEN, failure);
    }
    return worded("the database refuses: " + words(failure) + remedy(failure, contents), failure);
  }

  /** The result is permanent if the server lacks the syntax, a feature, a function or a column. */
  static LeaseException worded(String message, SQLException failure) {
    boolean isPermanent =
        failure instanceof Dialect.Unsupported
            || causes(failure)
                .anyMatch(
                    cause ->
                        has(cause, "0A000", "42601", "42883", "42703", "42S22")
                            || MYSQL_UNSUPPORTED.contains(cause.getErrorCode()));
    return isPermanent
        ? LeaseException.permanent(message, failure)
        : new LeaseException(message, failure);
  }

  static boolean isReadOnly(SQLException failure) {
    return has(failure, "25006", "90097")
        || words(failure).startsWith("Connection is read-only")
        || MYSQL_READ_ONLY.contains(failure.getErrorCode());
  }

  /** Whether the server is read-only, so that a connection to another server may work. */
  static boolean isOfStandby(SQLException failure) {
    return causes(failure)
        .anyMatch(cause -> has(cause, "25006") || MYSQL_READ_ONLY.contains(cause.getErrorCode()));
  }

  /** Whether a session with another role or login may succeed. */
  static boolean mayBeOfSession(SQLException failure) {
    return isDenied(failure) || isMissingTable(failure);
  }

  /**
   * Whether the user may not create a table. In PostgreSQL an event trigger or a proxy can forbid
   * that too.
   */
  static boolean forbidsCreation(SQLException failure) {
    return isDenied(failure) || has(failure, "P0001", "0A000") || DruidWall.hasRejected(failure);
  }

  /** Whether the table is another one of the same name. */
  static boolean lacksColumn(SQLException failure) {
    return has(failure, "42703", "42S22");
  }

  static boolean isDenied(SQLException failure) {
    return has(failure, "42501", "90096") || MYSQL_DENIED.contains(failure.getErrorCode());
  }

  private static String remedy(SQLException failure, String contents) {
    if (isReadOnly(failure)) {
      return "; give the election a data source that writes to the primary";
    }
    if (isDenied(failure)) {
      return "; grant SELECT, INSERT and UPDATE on the table of " + contents;
    }
    if (lacksColumn(failure)) {
      // Replicas with different lease tables would both lead.
      return "; the table is not one of "
          + contents
          + (contents.equals(TableKind.LEASES.contents())
              ? ": name another one in election.jdbc.table"
              : ": rename it");
    }
    return "";
  }

  /** The row of this name still has the version that was read, and could not be written. */
  static LeaseException ofRow(String name, SQLException failure) {
    if (isLocked(failure)) {
      return locked(name, failure);
    }
    if (isDuplicate(failure)) {
      return lookalike(name);
    }
    return new LeaseException(
        "the database refuses the row of " + name + ": " + words(failure), failure);
  }

  /** No row has this name, and yet the table takes it for a duplicate. */
  static LeaseException lookalike(String name) {
    return new LeaseException(
        "the table takes "
            + name
            + " for the name of another election; change its collation as the warning at the start"
            + " says",
        null);
  }

  static LeaseException locked(String name, @Nullable SQLException failure) {
    return new LeaseException("the row of " + name + LOCKED, failure);
  }

  /** Whether {@link #locked} made it. */
  static boolean isLock(LeaseException failure) {
    return String.valueOf(failure.getMessage()).endsWith(LOCKED);
  }

  static LeaseException overdueStatement(Duration limit) {
    return new LeaseException(
        NO_ANSWER
            + "a statement was cancelled after "
            + limit.toMillis()
            + " ms; look for a lock on the table, an absent synchronous standby or a broken network",
        null);
  }

  static boolean isOverdueStatement(LeaseException failure) {
    return String.valueOf(failure.getMessage()).startsWith(NO_ANSWER + "a statement was cancelled");
  }

  /** Whether the database cannot be reached at present. A wrong password is no outage. */
  static boolean isOutage(LeaseException failure) {
    String message = String.valueOf(failure.getMessage());
    return (message.startsWith(NO_ANSWER) || message.startsWith(NO_CONNECTION))
        && causes(failure).noneMatch(cause -> has(cause, "28"));
  }

  static LeaseException overdueTurn(Duration limit) {
    return new LeaseException(
        NO_ANSWER
            + "earlier statements took over "
            + limit.toMillis()
            + " ms; look for a lock on the table, an exhausted pool or a broken network",
        null);
  }

  /** Also sets the thread's flag again. */
  static LeaseException interrupted(InterruptedException interrupted) {
    Thread.currentThread().interrupt();
    return new LeaseException("the call of the database was interrupted", interrupted);
  }

  static LeaseException overdueConnection(Duration limit, @Nullable SQLException refusal) {
    if (refusal != null && isOfConnection(refusal)) {
      return new LeaseException(NO_ANSWER + words(innermost(refusal)), refusal);
    }
    return new LeaseException(
        NO_CONNECTION
            + " within "
            + limit.toMillis()
            + " ms"
            + (refusal == null ? EXHAUSTED : ": " + words(innermost(refusal))),
        refusal);
  }

  /** The data source gave no connection, or threw something that is no {@link SQLException}. */
  static LeaseException ofDataSource(Throwable wrapper) {
    Throwable failure = Objects.requireNonNullElse(wrapper.getCause(), wrapper);
    Throwable cause = innermost(failure);
    if (!(cause instanceof SQLException refusal)) {
      return new LeaseException("the data source failed: " + words(cause), failure);
    }
    if (isOfConnection(refusal)) {
      boolean wasLentClosed = has(refusal, "08003", "90098", "90121");
      return new LeaseException(
          NO_ANSWER + words(refusal) + (wasLentClosed ? BROKEN : ""), failure);
    }
    String remedy = refusal.getSQLState() == null ? EXHAUSTED : "";
    return new LeaseException(NO_CONNECTION + ": " + words(refusal) + remedy, failure);
  }

  /** A failure without any state is ours, or only says that the pool is exhausted. */
  static boolean isRefusal(SQLException ofDataSource) {
    return causes(ofDataSource).anyMatch(cause -> cause.getSQLState() != null);
  }

  /** Whether a running server has refused a login, for its password or for a connection limit. */
  static boolean isRefusedLogin(SQLException failure) {
    return causes(failure)
        .anyMatch(
            cause -> has(cause, "28", "53300") || MYSQL_TOO_MANY.contains(cause.getErrorCode()));
  }

  /** A pool wraps the driver's exception in its own, which need not be an {@link SQLException}. */
  private static Throwable innermost(Throwable failure) {
    return causes(failure).map(Throwable.class::cast).reduce(failure, (outer, inner) -> inner);
  }

  /** Each {@link SQLException} among the failure and its causes, from the outermost one. */
  static Stream<SQLException> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MOST_CAUSES)
        .filter(SQLException.class::isInstance)
        .map(SQLException.class::cast);
  }

  static String words(Throwable failure) {
    String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    return CHANGING.matcher(message.lines().findFirst().orElse("")).replaceAll("");
  }
}
