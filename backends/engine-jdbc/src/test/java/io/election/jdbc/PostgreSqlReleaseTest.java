package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Fence;
import io.election.api.LockNames;
import io.election.api.internal.TokenNotSeenException;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.RecordBackend;
import io.election.client.lease.internal.Reservations;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.PostgreSql;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules G26 and Y10, on a server whose crash loses all commits that did not wait for the disk. */
class PostgreSqlReleaseTest extends DatabaseTestBase {

  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Owner ADA = new Owner("ada", "", "1");
  private static final String KEY = LockNames.of("account", 1);

  private PostgreSql server;
  private LeaseTable table;
  private long logWriter;

  @BeforeEach
  void holdWithoutALogWriter() throws Exception {
    server = closedLater(PostgreSql.start(Servers.installed(PostgreSql.programs(), "PostgreSQL")));
    server.ask("ALTER SYSTEM SET autovacuum = off");
    server.ask("SELECT pg_reload_conf()");
    table = table(pool(Pool.AGROAL, server.url("postgres"), 2, true), PATIENT);
    table.firstLook.get();
    table.read(BILLING);
    // Only an idle writer has no lock.
    String idle = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'WalWriterMain'";
    eventually(
        () -> {
          String pid = server.ask(idle);
          if (pid.isEmpty()) {
            return false;
          }
          logWriter = Long.parseLong(pid);
          LocalHost.signal("STOP", logWriter);
          boolean isIdle = !server.ask(idle).isEmpty();
          if (!isIdle) {
            LocalHost.signal("CONT", logWriter);
          }
          return isIdle;
        });
    assertThat(table.write(held("billing", "ada"), LeaseRecords.NO_VERSION)).isTrue();
  }

  /** The server ends all its processes when one is killed, and recovers. */
  private void crash() {
    LocalHost.signal("KILL", logWriter);
    eventually(
        () ->
            server.log().stream().filter(line -> line.contains("ready to accept")).count() == 2
                && !table.read(BILLING).isEmpty());
  }

  private Stored stored() throws LeaseException {
    return Objects.requireNonNull(table.read(BILLING).get("billing"));
  }

  private void release(Duration ttl, String wanted) throws LeaseException {
    LeaseRecord free = new LeaseRecord("billing", null, 1, ttl, wanted);
    assertThat(table.releaseUnread(Map.of(new Grant("billing", ADA, TTL, 1), free))).hasSize(1);
  }

  private boolean grant(String holder, String version) throws LeaseException {
    return table.write(new LeaseRecord("billing", new Owner(holder, "", "2"), 2, TTL, ""), version);
  }

  @Test
  void readerOfALostReleaseDoesNotReplaceTheNextGrant() throws Exception {
    release(Duration.ZERO, Reservations.addTo(""));
    Stored seenByBob = stored();

    crash();

    assertThat(stored().record()).isEqualTo(held("billing", "ada"));
    assertThat(grant("eve", stored().version())).isTrue();
    assertThat(grant("bob", seenByBob.version())).isFalse();
  }

  @Test
  void grantAfterAReleaseSurvives() throws Exception {
    release(TTL, "");
    assertThat(grant("bob", stored().version())).isTrue();

    crash();

    assertThat(stored().record().token()).isEqualTo(2);
  }

  @Test
  void releaseWithAReservationSurvives() throws Exception {
    release(Duration.ofMinutes(1), Reservations.addTo(""));

    crash();

    assertThat(stored().record().ttl()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void grantOfAKeyInOneRoundTripSurvives() throws Exception {
    RecordBackend backend = new RecordBackend(table, () -> 0);
    assertThat(backend.acquire(List.of(LockNames.of("account", 2)), ADA, TTL)).hasSize(1);
    assertThat(backend.acquire(List.of(KEY), ADA, TTL)).hasSize(1);

    crash();

    assertThat(table.read(List.of(KEY))).containsOnlyKeys(KEY);
  }

  /** Returns the fence of the token 2, whose predecessor's token is on the disk. */
  private Fence raiseOverPredecessor() throws Exception {
    FenceTable fences = new FenceTable(pool(server.url("postgres")), JdbcOptions.defaults());
    closedLater(fences::close);
    fences.raise(KEY, 1, () -> false);
    server.ask("CREATE TABLE payment (amount int)");
    return fences.raise(KEY, 2, () -> false);
  }

  private Connection pay() throws Exception {
    return uncommitted(server.url("postgres"), "INSERT INTO payment VALUES (7)");
  }

  @Test
  void holderOfALostRaiseCommitsNothing() throws Exception {
    Fence fence = raiseOverPredecessor();

    crash();

    assertThat(server.ask("SELECT token FROM election_fence")).isEqualTo("1");
    Connection payment = pay();
    assertThatThrownBy(() -> fence.commit(payment)).isInstanceOf(TokenNotSeenException.class);
    assertThat(server.ask("SELECT amount FROM payment")).isEmpty();
  }

  @Test
  void raiseSurvivesWithTheCommitThatReliesOnIt() throws Exception {
    raiseOverPredecessor().commit(pay());

    crash();

    assertThat(server.ask("SELECT amount FROM payment")).isEqualTo("7");
    assertThat(server.ask("SELECT token FROM election_fence")).isEqualTo("2");
  }
}
