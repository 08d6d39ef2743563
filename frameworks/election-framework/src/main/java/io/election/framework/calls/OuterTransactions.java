package io.election.framework.calls;

import io.election.api.log.QueuedLogger;
import java.lang.StackWalker.StackFrame;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns of a lock inside a transaction that defeats it, once for each guarded method and for each
 * call site of an exclusive task. Safe for use by any thread.
 */
public final class OuterTransactions {

  private static final String REMEDY = "; take the lock before the transaction begins";
  private static final Pattern ENTRANCE = Pattern.compile("(run|call)Exclusively");
  private static final Pattern PROXIES =
      Pattern.compile("(io\\.election\\.api|org\\.springframework\\.aop|org\\.jboss\\.weld)\\..*");

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /**
   * Warns if the transaction may keep a snapshot from before the lock.
   *
   * @param isolation a level of {@link Connection}
   */
  public void checkIsolation(String lock, String call, int isolation) {
    if (isolation > Connection.TRANSACTION_READ_COMMITTED) {
      String level =
          isolation == Connection.TRANSACTION_REPEATABLE_READ ? "REPEATABLE READ" : "SERIALIZABLE";
      warn(
          lock,
          call,
          "a transaction with the isolation "
              + level
              + ", so it may read old rows and lose updates"
              + REMEDY
              + ", or use READ COMMITTED");
    }
  }

  /** Warns of a transaction in a subscriber's context, for whose commit no lock is kept. */
  public void warnOfReactive(String lock, String call) {
    warn(
        lock,
        call,
        "a reactive transaction, so the lock ends before the commit and updates may be lost"
            + REMEDY);
  }

  /** Leaves out a method whose own transaction begins before its lock, and has read nothing. */
  public void exempt(String method) {
    warned.add(method);
  }

  private void warn(String lock, String call, String problem) {
    String place =
        call.endsWith("()")
            ? call
            : StackWalker.getInstance().walk(OuterTransactions::callSite).orElse(call);
    if (warned.add(place)) {
      QueuedLogger.create()
          .log(Level.WARNING, place + " takes the lock " + lock + " inside " + problem);
    }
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
