package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.LeasedElections;
import io.election.client.lease.RecordBackend;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** This version continues on a table that 1f9bc171 wrote; {@code release/stored} describes it. */
abstract class StoredTableContract extends DatabaseTestBase {

  private static final Duration STORED_TTL = Duration.ofSeconds(10);
  private static final Owner NEWCOMER = new Owner("worker-c", "", "1");

  /** The holder and the token of a stored lease. */
  record Held(String holder, long token) {}

  private final String dump;
  private final Map<String, Held> held = new HashMap<>();
  private final AtomicLong nowNanos = new AtomicLong();
  private String url;
  private LeaseBackend backend;

  /** Takes the rows of the group {@code orders}, which differ between the dumps. */
  StoredTableContract(String dump, Map<String, Held> orders) {
    this.dump = dump;
    held.putAll(orders);
    held.put("billing", new Held("worker-b", 102));
    held.put("Billing", new Held("worker-a", 101));
    held.put("büro", new Held("worker-a", 101));
  }

  abstract String newDatabase() throws Exception;

  @BeforeEach
  void loadDump() throws Exception {
    url = newDatabase();
    Servers.execute(
        url, Files.readString(Path.of("../../release/stored/1f9bc171", dump)).split(";\\s*"));
    assertThat(column(url, "SELECT name FROM election_lease")).hasSize(11);
    backend = new RecordBackend(table(url), nowNanos::get);
  }

  /** Asks with a shorter ttl than the stored one, which must not shorten the wait. */
  private List<Grant> acquire(String... names) throws LeaseException {
    return backend.acquire(List.of(names), NEWCOMER, HASTY);
  }

  @Test
  void holdersAndTokensAreRead() throws Exception {
    Map<String, Held> read = new HashMap<>();
    backend
        .holders("")
        .forEach((name, leader) -> read.put(name, new Held(leader.id(), leader.term())));

    assertThat(read).isEqualTo(held);
    assertThat(backend.observe("büro").orElseThrow().address()).isEqualTo("127.0.0.1:8081");
  }

  @Test
  void releasedNameIsGrantedAtOnce() throws Exception {
    assertThat(acquire("report")).singleElement().matches(grant -> grant.token() > 101);
  }

  @Test
  void newNameBeginsAboveTheStoredFloor() throws Exception {
    assertThat(acquire("audit")).singleElement().matches(grant -> grant.token() > 100);
  }

  @Test
  void heldNamesAreGrantedOnlyAfterTheirTtl() throws Exception {
    String[] names = held.keySet().toArray(String[]::new);
    assertThat(acquire(names)).isEmpty();
    nowNanos.set(STORED_TTL.toNanos() - 1);
    assertThat(acquire(names)).isEmpty();

    nowNanos.set(STORED_TTL.toNanos());

    assertThat(acquire(names))
        .allMatch(grant -> grant.token() > held.get(grant.name()).token())
        .extracting(Grant::name)
        .containsExactlyInAnyOrder(names);
  }

  @Test
  void namesThatDifferInCaseStayApart() throws Exception {
    assertThat(acquire("billing")).isEmpty();
    nowNanos.set(STORED_TTL.toNanos());

    assertThat(acquire("billing")).extracting(Grant::name).containsExactly("billing");
    assertThat(backend.observe("Billing").orElseThrow().id()).isEqualTo("worker-a");
  }

  /** Uses the whole client, and so real time. A stall only makes the wait longer. */
  @Test
  void newWorkerTakesOverThePartitionsAfterTheirTtl() throws Exception {
    record Taken(long token, Duration after) {}
    Map<Integer, Taken> taken = new ConcurrentHashMap<>();
    LeasedElections worker = closedLater(JdbcElections.on(pool(url)).name("worker-c").open());
    long startNanos = System.nanoTime();

    worker
        .partitions("orders", 4)
        .run(
            (partition, ownership) ->
                taken.putIfAbsent(
                    partition,
                    new Taken(ownership.term(), Duration.ofNanos(System.nanoTime() - startNanos))));

    eventually(() -> taken.size() == 4);
    taken.forEach(
        (partition, first) -> {
          assertThat(first.after()).isGreaterThanOrEqualTo(STORED_TTL);
          assertThat(first.token()).isGreaterThan(held.get("orders/" + partition).token());
        });
  }
}
