package io.election.framework.fence;

import io.election.api.Fence;
import io.election.api.internal.FenceStore;
import io.election.api.lease.LeaseException;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Lets the applications of a test suite share a database, although the tokens of each begin at 1.
 * If an earlier test has left a higher token in a row, this application's tokens count on from
 * there. No row is ever lowered, and a token that the test itself writes still refuses the call. A
 * row that the test deletes is raised again. Outside tests it passes each call on.
 */
final class FencesOfTests implements FenceStore {

  private static final int MOST_REMEMBERED = 100_000;

  private record Row(String name, long token) {}

  /** Spring keeps the contexts of several test classes, and returns to them in any order. */
  private static final NavigableSet<Row> LEFT_BY_TESTS =
      new ConcurrentSkipListSet<>(Comparator.comparing(Row::name).thenComparingLong(Row::token));

  private static final AtomicInteger REMEMBERED = new AtomicInteger();

  private final FenceStore table;
  private final BooleanSupplier isTest;
  private final Map<String, Long> offsets = new ConcurrentHashMap<>();

  FencesOfTests(FenceStore table, BooleanSupplier isTest) {
    this.table = table;
    this.isTest = isTest;
  }

  /** Also notes the rows that are there before the first test, since each start calls it. */
  @Override
  public Optional<String> refusal() {
    Optional<String> refusal = table.refusal();
    if (refusal.isEmpty() && isTest.getAsBoolean()) {
      try {
        table.tokens().forEach(FencesOfTests::remember);
      } catch (SQLException outage) {
        // The first fenced call reports it.
      }
    }
    return refusal;
  }

  @Override
  public Fence raise(String name, long token, BooleanSupplier mayWait) throws SQLException {
    if (!isTest.getAsBoolean()) {
      return table.raise(name, token, mayWait);
    }
    long shifted = shifted(name, token);
    Row higher = LEFT_BY_TESTS.higher(new Row(name, shifted));
    // A call that has lost its lease stays refused.
    if (higher != null && higher.name().equals(name) && mayWait.getAsBoolean()) {
      long stored = table.tokens().getOrDefault(name, shifted);
      if (stored > shifted && isLeftOver(name, stored)) {
        offsets.put(name, stored - token);
        shifted = stored;
      }
    }
    if (isLeftOver(name, shifted) && wasReset(name, shifted)) {
      table.forget(name);
    }
    Fence fence = table.raise(name, shifted, mayWait);
    remember(name, shifted);
    return fence;
  }

  /** A test may have to shift each token. */
  @Override
  public Map<String, Fence> raiseUnlocked(Map<String, Long> tokens) throws SQLException {
    return isTest.getAsBoolean() ? Map.of() : table.raiseUnlocked(tokens);
  }

  @Override
  public Optional<Fence> join(List<Fence> fences) {
    return table.join(fences);
  }

  /** Many suites empty all tables before each test. */
  private boolean wasReset(String name, long token) {
    try {
      return table.token(name, null).filter(stored -> stored >= token).isEmpty();
    } catch (SQLException outage) {
      // The transaction checks the row in any case.
      return false;
    }
  }

  @Override
  public void exclude(String name, long token) throws SQLException {
    long shifted = shifted(name, token);
    if (isTest.getAsBoolean()) {
      remember(name, shifted);
    }
    table.exclude(name, shifted);
  }

  @Override
  public Map<String, Long> tokensOfKeys(String prefix, int most) throws LeaseException {
    return table.tokensOfKeys(prefix, most);
  }

  @Override
  public void delete(Map<String, Long> rows) throws LeaseException {
    table.delete(rows);
  }

  /** Returns whether a row had this token at a start, or got it from a test's fenced method. */
  static boolean isLeftOver(String name, long token) {
    return LEFT_BY_TESTS.contains(new Row(name, token));
  }

  private long shifted(String name, long token) {
    return token + offsets.getOrDefault(name, 0L);
  }

  private static void remember(String name, long token) {
    Row row = new Row(name, token);
    if (LEFT_BY_TESTS.add(row) && REMEMBERED.incrementAndGet() > MOST_REMEMBERED) {
      REMEMBERED.set(1);
      LEFT_BY_TESTS.removeIf(other -> !other.equals(row));
    }
  }

  @Override
  public void close() {
    table.close();
  }
}
