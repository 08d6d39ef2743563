package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.lease.RecordBackend;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** The rule for servers that only store records, on the simplest of them. */
class RecordsInMemoryTest extends LeaseBackendContract {

  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofSeconds(9);
  private static final Owner ADA = new Owner("ada", "", "1");
  private static final Owner BOB = new Owner("bob", "", "2");

  private final RecordsInMemory records = new RecordsInMemory();
  private final AtomicLong clock = new AtomicLong();
  private final RecordBackend backend = new RecordBackend(records, clock::get);
  private final RecordBackend other = new RecordBackend(records, clock::get);

  @Override
  protected LeaseServer startServer() {
    return new RecordsInMemory();
  }

  @Override
  protected int seeds() {
    return 100;
  }

  private static List<Grant> acquire(RecordBackend backend, Owner owner, Duration ttl)
      throws LeaseException {
    return backend.acquire(List.of("billing"), owner, ttl);
  }

  @Test
  void backendWithoutListsHasItsPartitionsSkippedAndNotPassed() {
    LeaseBackendContract withoutLists =
        new RecordsInMemoryTest() {
          @Override
          protected boolean listsHolders() {
            return false;
          }
        };

    assertThatExceptionOfType(TestAbortedException.class)
        .isThrownBy(withoutLists::workersSharePartitions);
  }

  @Test
  void g3WhoTakesOverHasSeenTheRecordUnchangedForTheHoldersTtl() throws LeaseException {
    acquire(backend, ADA, LONG);
    clock.addAndGet(LONG.toNanos());
    assertThat(acquire(other, BOB, SHORT)).as("seen for the first time").isEmpty();

    clock.addAndGet(LONG.toNanos() - 1);
    assertThat(acquire(other, BOB, SHORT)).isEmpty();
    clock.addAndGet(1);
    assertThat(acquire(other, BOB, SHORT)).hasSize(1);
  }

  @Test
  void observerSeesATransferUntilItIsDone() throws LeaseException {
    List<Grant> grants = acquire(backend, ADA, LONG);
    backend.prefer("billing", "bob");
    other.observe("billing");
    assertThat(other.lastPreferred("billing")).contains("bob");

    backend.release(grants);
    assertThat(acquire(other, BOB, LONG)).hasSize(1);
    other.observe("billing");
    assertThat(other.lastPreferred("billing")).isEmpty();
  }

  @Test
  void transferToTheHolderDoesNotDelayItsSuccessor() throws LeaseException {
    List<Grant> grants = acquire(backend, ADA, LONG);
    other.prefer("billing", "ada");

    backend.release(grants);

    assertThat(acquire(other, BOB, LONG)).hasSize(1);
  }

  @Test
  void transferBackToADrainingHolderCounts() throws LeaseException {
    List<Grant> grants = acquire(backend, ADA, LONG);
    other.prefer("billing", "bob");
    assertThat(backend.renew(grants)).containsValue(Renewal.WANTED_ELSEWHERE);
    other.prefer("billing", "ada");
    assertThat(backend.renew(grants)).containsValue(Renewal.RENEWED);

    backend.release(grants);

    assertThat(acquire(other, BOB, LONG)).isEmpty();
    assertThat(acquire(backend, ADA, LONG)).hasSize(1);
  }

  @Test
  void g4DeletedRecordIsWaitedForAndItsTokenRemembered() throws LeaseException {
    long token = acquire(backend, ADA, SHORT).get(0).token();
    assertThat(acquire(other, BOB, SHORT)).isEmpty();
    records.delete("billing");

    assertThat(acquire(other, BOB, SHORT)).as("the holder may not know it yet").isEmpty();
    clock.addAndGet(SHORT.toNanos());

    assertThat(acquire(other, BOB, SHORT))
        .singleElement()
        .extracting(Grant::token)
        .matches(next -> next > token);
  }

  @Test
  void g4HolderWhoseRecordIsDeletedDoesNotTakeItsOwnTokenAgain() throws LeaseException {
    long token = acquire(backend, ADA, SHORT).get(0).token();
    records.delete("billing");

    assertThat(acquire(backend, ADA, SHORT)).isEmpty();
    clock.addAndGet(SHORT.toNanos());
    assertThat(acquire(backend, ADA, SHORT)).extracting(Grant::token).containsExactly(token + 1);
  }

  @Test
  void listClearsTheRecordOfADeadHolderForLaterClients() throws LeaseException {
    RecordsInMemory records = new RecordsInMemory();
    AtomicLong now = new AtomicLong();
    Duration ttl = Duration.ofSeconds(1);
    Owner dead = new Owner("ada", "", "1");
    new RecordBackend(records, now::get).acquire(List.of("orders/0"), dead, ttl);
    LeaseBackend witness = new RecordBackend(records, now::get);
    assertThat(witness.holders("orders/")).hasSize(1);

    now.set(2 * ttl.toNanos());
    assertThat(witness.holders("orders/")).isEmpty();

    LeaseBackend later = new RecordBackend(records, now::get);
    assertThat(later.holders("orders/")).isEmpty();
    assertThat(later.acquire(List.of("orders/0"), new Owner("bob", "", "2"), ttl))
        .extracting(Grant::token)
        .containsExactly(2L);
  }
}
