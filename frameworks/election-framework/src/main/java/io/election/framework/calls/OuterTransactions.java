package io.election.framework.calls;

import io.election.api.log.QueuedLogger;
import java.lang.StackWalker.StackFrame;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns of a lock that the caller's transaction or entity manager defeats. Each guarded method and
 * each call site of an exclusive task gets at most one warning of either. Safe for use by any
 * thread.
 */
public final class OuterTransactions {

  private static final String REMEDY = "; take the lock before the transaction begins";
  private static final Pattern ENTRANCE = Pattern.compile("(run|call)Exclusively");
  private static final Pattern PROXIES =
      Pattern.compile("(io\\.election\\.api|org\\.springframework\\.aop|org\\.jboss\\.weld)\\..*");

  /** Each check reads all entities, so checking every call would make a batch quadratic. */
  private static final int ENTITY_CHECKS = 100;

  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final Set<String> warnedOfEntities = ConcurrentHashMap.newKeySet();
  private final Map<String, AtomicLong> entityChecks = new ConcurrentHashMap<>();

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

  /** Warns that the lock is kept only for the innermost of the caller's transactions. */
  public void warnOfSeveralDataSources(String lock, String call) {
    warn(
        lock,
        call,
        "transactions on several data sources, so the lock ends with the innermost one and updates in an outer one may be lost"
            + REMEDY);
  }

  /**
   * Warns if the caller's entity manager holds entities that may be older than the lock.
   *
   * @param unversioned finds the classes of those that have no {@code @Version}
   * @param remedy what gives the locked code a new entity manager
   */
  public void checkEntities(
      String lock, String call, Supplier<List<String>> unversioned, String remedy) {
    String place = place(call);
    long checks = entityChecks.computeIfAbsent(place, key -> new AtomicLong()).incrementAndGet();
    List<String> classes = checks > ENTITY_CHECKS ? List.of() : unversioned.get();
    if (!classes.isEmpty() && warnedOfEntities.add(place)) {
      log(
          place,
          lock,
          "while the entity manager holds entities without @Version ("
              + String.join(", ", classes)
              + "), which may be old and lose updates; this is harmless if the locked code does not use them; otherwise load them only inside the lock, or "
              + remedy);
    }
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
