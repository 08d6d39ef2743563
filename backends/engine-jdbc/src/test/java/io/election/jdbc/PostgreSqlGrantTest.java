package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LockNames;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.RecordBackend;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The grant of a key reads the floors in the round trip of its write (rules Y1, Y9). */
class PostgreSqlGrantTest extends DatabaseTestBase {

  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Owner ADA = new Owner("ada", "", "1");
  private static final Owner BOB = new Owner("bob", "", "2");
  private static final String KEY = key(1);

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger statements = new AtomicInteger();
  private String url;

  @BeforeEach
  void createDatabase() throws Exception {
    url = Servers.newPostgreSqlDatabase("");
  }

  private static String key(int number) {
    return LockNames.of("account", number);
  }

  /** Opens a replica, which then takes so many keys of another lock. */
  private RecordBackend replica(String isolation, int earlierKeys) throws Exception {
    Pool.Opened pool =
        Pool.HIKARI.open(url, 1, true, "SET default_transaction_isolation = '" + isolation + "'");
    closedLater(pool.closing()::run);
    Spy spy = new Spy(pool.source());
    spy.listen(_ -> statements.incrementAndGet());
    LeaseTable table = table(spy.source(), PATIENT);
    table.firstLook.get();
    table.read(BILLING);
    RecordBackend backend = new RecordBackend(table, nanos::get);
    for (int number = 0; number < earlierKeys; number++) {
      assertThat(acquire(backend, LockNames.of("order", number))).hasSize(1);
    }
    return backend;
  }

  private RecordBackend replica() throws Exception {
    return replica("read committed", 1);
  }

  private static List<Grant> acquire(RecordBackend backend, String... names) throws LeaseException {
    return backend.acquire(List.of(names), ADA, TTL);
  }

  private void assertTakes(RecordBackend backend, String key, long token, int roundTrips)
      throws LeaseException {
    statements.set(0);
    assertThat(acquire(backend, key)).containsExactly(new Grant(key, ADA, TTL, token));
    assertThat(statements).hasValue(roundTrips);
  }

  private void storeFloor(long token) throws SQLException {
    Servers.execute(
        url,
        "INSERT INTO election_lease (name, wanted, token, ttl_millis, beat)"
            + (" VALUES ('election-key-floor', '', " + token + ", 0, 1)"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2 * PreparingSessions.UNPREPARED_STATEMENTS})
  void newKeyTakesOneRoundTripAndAReturningKeyTwo(int earlierKeys) throws Exception {
    RecordBackend backend = replica("read committed", earlierKeys);

    assertTakes(backend, KEY, 1, 1);
    backend.release(List.of(new Grant(KEY, ADA, TTL, 1)));
    assertTakes(backend, KEY, 2, 2);
  }

  @Test
  void oldFloorIsReadAgainBeforeTheWrite() throws Exception {
    RecordBackend backend = replica();
    nanos.addAndGet(TTL.toNanos());

    assertTakes(backend, KEY, 1, 2);
  }

  @Test
  void guessBelowTheFloorIsWrittenAgain() throws Exception {
    RecordBackend backend = replica();
    storeFloor(1000);

    assertTakes(backend, KEY, 1001, 2);
    assertTakes(backend, key(2), 1001, 1);
  }

  @Test
  void guessLeavesAHeldKeyAloneAndDoesNotWaitForItsRow() throws Exception {
    assertThat(replica("read committed", 0).acquire(List.of(KEY), BOB, TTL)).hasSize(1);
    RecordBackend backend = replica();
    uncommitted(url, "UPDATE election_lease SET beat = beat + 1");
    statements.set(0);

    assertThat(acquire(backend, KEY, key(2))).extracting(Grant::name).containsExactly(key(2));

    assertThat(statements).hasValue(1);
    assertThat(backend.seenHolder(KEY).orElseThrow().id()).isEqualTo("bob");
  }

  /** The second number of keys has the connection prepare its statements. */
  @ParameterizedTest
  @CsvSource({
    "read committed, 0",
    "read committed, 40",
    "repeatable read, 0",
    "repeatable read, 40",
    "serializable, 0"
  })
  void tokenExceedsAFloorThatRisesDuringTheInsert(String isolation, int earlierKeys)
      throws Exception {
    RecordBackend backend = replica(isolation, earlierKeys);
    Servers.execute(
        url,
        "CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0"
            + " AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NEW; END'",
        "CREATE TRIGGER stall BEFORE INSERT ON election_lease FOR EACH ROW"
            + " WHEN (NEW.holder IS NOT NULL) EXECUTE FUNCTION stall()");
    Connection gate = uncommitted(url, "SELECT pg_advisory_xact_lock(1)");
    FutureTask<List<Grant>> grants = new FutureTask<>(() -> acquire(backend, KEY));
    Thread.ofVirtual().start(grants);
    String waiting = "SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND NOT granted";
    eventually(() -> !column(url, waiting).isEmpty());

    storeFloor(1000);
    gate.commit();

    assertThat(grants.get()).extracting(Grant::token).containsExactly(1001L);
  }

  @Test
  void refusedKeyFailsAloneAndWithItsCause() throws Exception {
    RecordBackend backend = replica();
    Servers.execute(url, "ALTER TABLE election_lease ADD CHECK (name <> '" + KEY + "')");

    assertThat(acquire(backend, KEY, key(2))).extracting(Grant::name).containsExactly(key(2));
    assertThat(backend.trouble().orElseThrow()).contains("refuses the row of " + KEY);
  }

  @Test
  void nothingIsGrantedWithoutAPrimaryKey() throws Exception {
    RecordBackend backend = replica();
    backend.release(acquire(backend, KEY));
    Servers.execute(url, "ALTER TABLE election_lease DROP CONSTRAINT election_lease_pkey");

    for (String key : List.of(key(2), KEY)) {
      assertThatThrownBy(() -> acquire(backend, key)).hasMessageContaining("has no primary key");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1000})
  void manyLongKeysAreGranted(int count) throws Exception {
    String[] keys =
        IntStream.range(0, count)
            .mapToObj(number -> LockNames.of("a".repeat(64), "b".repeat(50) + number))
            .toArray(String[]::new);

    assertThat(acquire(replica(), keys)).hasSize(count);
  }
}
