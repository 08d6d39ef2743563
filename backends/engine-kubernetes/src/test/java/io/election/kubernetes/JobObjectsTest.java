package io.election.kubernetes;

import static io.election.api.lease.JobStore.NO_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.JobHistoryContract;
import io.election.contracts.lease.JobStoreContract;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Job records and reservations in Lease objects. */
class JobObjectsTest extends JobStoreContract {
  private static final Duration TTL = Duration.ofMinutes(1);
  private static final JobRecord RECORD = JobRecord.of("billing", "daily");

  private final ApiServer server = new ApiServer();
  private final List<LeaseObjects> opened = new ArrayList<>();

  @AfterEach
  void close() {
    opened.forEach(LeaseObjects::close);
    server.close();
  }

  private LeaseObjects open() {
    LeaseObjects leases = new LeaseObjects(server.access(), TTL);
    opened.add(leases);
    return leases;
  }

  @Override
  protected JobStore newStore() {
    return open().jobStore().orElseThrow();
  }

  @Override
  protected void delete(String id) {
    server.delete("job." + id);
  }

  @Override
  protected void damage(String id) throws IOException {
    annotate(id, "election/job", "{\n");
  }

  private void annotate(String id, String name, String value) throws IOException {
    ObjectNode lease = server.lease("job." + id);
    lease.withObject("/metadata/annotations").put(name, value);
    server.apply(lease.toString());
  }

  @Override
  protected boolean hasJobData() {
    return !server.isEmpty();
  }

  @Test
  void jobIsNoElection() throws LeaseException {
    assertThat(newStore().write(RECORD, NO_VERSION)).isPresent();
    LeaseObjects leases = open();
    assertThat(leases.list("")).isEmpty();
    assertThat(leases.read(List.of("billing", "job.billing"))).isEmpty();
  }

  @Test
  void writeIsOneRequestAndKeepsTheFieldsOfOthers() throws Exception {
    JobStore store = newStore();
    store.write(RECORD, NO_VERSION);
    annotate("billing", "team", "shop");
    String version = ((JobStore.Found) store.read(List.of("billing")).get("billing")).version();
    server.requests.clear();
    assertThat(store.write(RECORD, store.write(RECORD, version).orElseThrow())).isPresent();
    assertThat(server.requests).containsExactly("PUT", "PUT");
    assertThat(server.lease("job.billing").at("/metadata/annotations/team").asText())
        .isEqualTo("shop");
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 21"})
  void manyRecordsAreListedIfTheRoleAllowsIt(boolean forbidsLists, int requests)
      throws LeaseException {
    JobStore store = newStore();
    store.write(JobRecord.of("0", "daily"), NO_VERSION);
    store.write(JobRecord.of("19", "daily"), NO_VERSION);
    server.forbidsLists = forbidsLists;
    server.requests.clear();
    assertThat(store.read(IntStream.range(0, 20).mapToObj(String::valueOf).toList()))
        .containsOnlyKeys("0", "19");
    assertThat(server.requests).hasSize(requests);
  }

  @ParameterizedTest
  @CsvSource({"0, 10", "3, 7", "10, 30"})
  void listLeavesOutForeignAndRetiredJobsUnlessManyLackTheLabel(int unlabelled, int listed)
      throws Exception {
    JobStore store = newStore();
    List<String> own =
        IntStream.range(0, 10).mapToObj(job -> "shop" + job % 2 + "/" + job).toList();
    for (String id : own) {
      store.write(JobRecord.of(id, "daily"), NO_VERSION);
      store.write(JobRecord.of("other-" + id, "daily"), NO_VERSION);
      store.write(JobRecord.of(id + "-gone", "forgotten: daily"), NO_VERSION);
    }
    for (String id : own.subList(0, unlabelled)) {
      ObjectNode lease = server.lease(JobObjects.objectName(id));
      lease.withObject("/metadata/labels").remove("election/job-root");
      server.apply(lease.toString());
    }

    assertThat(store.read(own)).containsOnlyKeys(own);
    assertThat(server.listed).hasValue(listed);
  }

  @ParameterizedTest
  @CsvSource({"400, true", "401, false", "403, true", "422, true", "429, false", "503, false"})
  void onlyARefusalIsPermanent(int status, boolean isPermanent) {
    JobStore store = newStore();
    server.refusal = status;
    assertThatExceptionOfType(LeaseException.class)
        .isThrownBy(() -> store.read(List.of("billing")))
        .matches(thrown -> thrown.isPermanent() == isPermanent);
    assertThatExceptionOfType(LeaseException.class)
        .isThrownBy(() -> store.write(RECORD, NO_VERSION))
        .matches(thrown -> thrown.isPermanent() == isPermanent);
  }

  @Test
  void recordThatAdmissionDropsIsNotWritten() {
    server.admission = lease -> lease.withObjectProperty("metadata").remove("annotations");
    assertThatThrownBy(() -> newStore().write(RECORD, NO_VERSION))
        .hasMessageContaining("mutating admission");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2001, 3"})
  void reservationIsStoredInWholeSeconds(long millis, long seconds) throws LeaseException {
    List<String> names = List.of("billing");
    LeaseObjects leases = open();
    RecordBackend backend = new RecordBackend(leases, () -> 0);
    backend.reserve("billing", Duration.ofMillis(millis));
    backend.release(
        backend.acquire(names, new Owner("ada", "", LeaderMarks.INSTANCE_PREFIX + 1), TTL));
    assertThat(leases.read(names).get("billing").record())
        .isEqualTo(
            new LeaseRecord(
                "billing", null, 1, Duration.ofSeconds(seconds), "(keeps job records)"));
  }

  @Test
  void createsNoRecordThatTheRoleCannotUpdate() {
    server.forbidsUpdates = true;
    assertThatExceptionOfType(LeaseException.class)
        .isThrownBy(() -> newStore().write(RECORD, NO_VERSION))
        .withMessageContaining("the Lease job.billing")
        .matches(LeaseException::isPermanent);
    assertThat(server.isEmpty()).isTrue();
  }

  @Nested
  class AsHistory extends JobHistoryContract implements JobHistoryStore.Backlog {
    private final List<JobHistoryEvent> waiting = new ArrayList<>(List.of(event(Kind.FAILED, 0)));

    @Override
    protected JobStore newStore() {
      return JobObjectsTest.this.newStore();
    }

    @Override
    protected void damageHistory(String id) throws IOException {
      annotate(id, "election/history", "{");
    }

    @Override
    public List<JobHistoryEvent> unstored(String id) {
      return List.copyOf(waiting);
    }

    @Override
    public void stored(String id, List<JobHistoryEvent> events) {
      waiting.removeAll(events);
    }

    private JobHistoryStore updateRecordTwice() throws LeaseException {
      JobStore store = newStore();
      JobHistoryStore histories = store.history().orElseThrow();
      assertThat(histories.writeWithRecords(this)).isTrue();
      String version = store.write(RECORD, NO_VERSION).orElseThrow();
      server.requests.clear();
      assertThat(store.write(RECORD, store.write(RECORD, version).orElseThrow())).isPresent();
      return histories;
    }

    @Test
    void eventOfARunNeedsNoRequest() throws LeaseException {
      JobHistoryStore histories = updateRecordTwice();
      assertThat(server.requests).containsExactly("PUT", "PUT");
      assertThat(waiting).isEmpty();
      assertThat(read(histories).events()).containsExactly(event(Kind.FAILED, 0));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void policyAgainstTheAnnotationLeavesTheRecordWritable(boolean denies) throws LeaseException {
      server.policyDenies = lease -> denies && lease.toString().contains("election/history");
      server.admission =
          lease -> lease.withObject("/metadata/annotations").remove("election/history");
      JobHistoryStore histories = updateRecordTwice();
      assertThat(waiting).hasSize(1);
      assertThatExceptionOfType(LeaseException.class)
          .isThrownBy(() -> histories.append(JOB, waiting))
          .matches(LeaseException::isPermanent);
    }

    @Test
    void pageOfLeasesWithLongErrorsStaysReadable() throws Exception {
      JobHistoryStore histories = newHistories();
      List<JobHistoryEvent> events =
          IntStream.range(0, 20)
              .mapToObj(
                  number ->
                      event(number < 10 ? Kind.FAILED : Kind.PAUSED, number, 1, "€".repeat(70)))
              .toList();
      histories.append(JOB, events);
      assertThat(server.lease("job.billing").toString().length() * LeaseRequests.LEASES_A_PAGE)
          .isLessThan(3 << 20);
      assertThat(read(histories).events())
          .containsAll(events.subList(5, 10))
          .endsWith(events.get(19));
    }
  }
}
