package io.election.kubernetes;

import static io.election.client.lease.LeaseRecords.NO_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.RecordBackend;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A write changes the Lease that was read, and nothing else. */
class LeaseUpdateTest {

  private static final LeaseRecord RECORD =
      new LeaseRecord("billing", new Owner("ada", "n1:80", "1"), 3, Duration.ofSeconds(5), "");

  private final ApiServer server = new ApiServer();
  private final LeaseObjects leases = new LeaseObjects(server.access(), Duration.ofMinutes(1));

  @AfterEach
  void close() {
    leases.close();
    server.close();
  }

  private String versionRead() throws LeaseException {
    return leases.read(List.of("billing")).get("billing").version();
  }

  private String versionWritten() {
    return leases.lastWritten("billing").orElseThrow().version();
  }

  @Test
  void leaseKeepsTheFieldsOfTheFirstRelease() throws Exception {
    ObjectNode lease = LeaseFormat.blank("billing");

    LeaseFormat.change(lease, RECORD, Instant.parse("2026-01-02T03:04:05Z"));

    assertThat(lease)
        .isEqualTo(
            new ObjectMapper()
                .readTree(
                    """
                    {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
                     "metadata": {"name": "billing", "annotations": {"election/name": "billing",
                       "election/address": "n1:80", "election/instance": "1", "election/wanted": ""}},
                     "spec": {"holderIdentity": "ada", "leaseDurationSeconds": 5,
                       "acquireTime": "2026-01-02T03:04:05.000000Z",
                       "leaseTransitions": 3, "renewTime": "2026-01-02T03:04:05.000000Z"}}
                    """));
    assertThat(LeaseFormat.objectName("eu.billing")).isEqualTo("e-eu-billing-0759f23bf9c965c9");
  }

  @Test
  void fieldsOfOthersSurviveWrites() throws Exception {
    server.apply(
        """
        {"metadata": {"name": "billing", "labels": {"team": "a"}, "annotations": {"note": "b"},
           "finalizers": ["example.org/c"], "ownerReferences": [{"name": "d"}]},
         "spec": {"strategy": "e"}}
        """);

    assertThat(leases.write(RECORD, versionRead())).isTrue();
    assertThat(leases.write(RECORD, versionWritten())).isTrue();

    assertThat(
            List.of(
                "/metadata/labels/team",
                "/metadata/annotations/note",
                "/metadata/finalizers/0",
                "/metadata/ownerReferences/0/name",
                "/spec/strategy",
                "/spec/holderIdentity"))
        .map(field -> server.lease("billing").at(field).asText())
        .containsExactly("a", "b", "example.org/c", "d", "e", "ada");
  }

  @Test
  void renewalIsOneRequest() throws LeaseException {
    leases.write(RECORD, NO_VERSION);
    Stored first = leases.lastWritten("billing").orElseThrow();

    assertThat(leases.write(first.record(), first.version())).isTrue();

    assertThat(first.record()).isEqualTo(RECORD);
    assertThat(versionWritten()).isNotEqualTo(first.version());
    assertThat(server.requests).containsExactly("POST", "PUT");
  }

  @Test
  void updateOfADeletedLeaseFails() throws LeaseException {
    leases.write(RECORD, NO_VERSION);
    server.delete("billing");

    assertThat(leases.write(RECORD, versionWritten())).isFalse();

    assertThat(leases.lastWritten("billing")).isEmpty();
    assertThat(leases.read(List.of("billing"))).isEmpty();
  }

  @Test
  void updateOfALeaseThatWasCreatedAgainFails() throws Exception {
    leases.write(RECORD, NO_VERSION);
    String version = versionWritten();
    server.delete("billing");
    server.apply("{\"metadata\": {\"name\": \"billing\"}}");

    assertThat(leases.write(RECORD, version)).isFalse();
    assertThat(versionRead()).isNotEqualTo(version);
    assertThat(leases.write(RECORD, version)).isFalse();
  }

  @Test
  void versionThatIsNotCachedIsReadFirst() throws Exception {
    server.apply("{\"metadata\": {\"name\": \"billing\", \"labels\": {\"team\": \"a\"}}}");

    assertThat(leases.write(RECORD, LeaseFormat.version(server.lease("billing")))).isTrue();

    assertThat(server.requests).containsExactly("GET", "PUT");
    assertThat(server.lease("billing").at("/metadata/labels/team").asText()).isEqualTo("a");
  }

  @Test
  void renewalChangesTheLeaseWhileTheClockStandsStill() {
    ObjectNode lease = LeaseFormat.blank("billing");
    LeaseFormat.change(lease, RECORD, Instant.EPOCH);
    ObjectNode before = lease.deepCopy();

    LeaseFormat.change(lease, RECORD, Instant.EPOCH);

    assertThat(lease).isNotEqualTo(before);
  }

  @Test
  void renewalThatOthersCannotSeeFails() throws LeaseException {
    server.admission = lease -> lease.withObjectProperty("spec").remove("renewTime");
    leases.write(RECORD, NO_VERSION);

    assertThatThrownBy(() -> leases.write(RECORD, versionWritten()))
        .hasMessageContaining("did not store the Lease billing as it was sent");
  }

  @Test
  void grantThatOthersWouldNotWaitForFails() {
    server.admission = lease -> lease.withObjectProperty("spec").put("leaseDurationSeconds", 1);

    assertThatThrownBy(() -> leases.write(RECORD, NO_VERSION))
        .hasMessageContaining("did not store the Lease billing as it was sent");
  }

  @Test
  void holderThatAnOperatorRemovesIsWaitedFor() throws Exception {
    server.apply(
        """
        {"metadata": {"name": "billing", "annotations": {"election/instance": "1"}},
         "spec": {"leaseDurationSeconds": 5, "leaseTransitions": 3}}
        """);
    AtomicLong clock = new AtomicLong();
    RecordBackend backend = new RecordBackend(leases, clock::get);
    Owner bob = new Owner("bob", "", "2");

    assertThat(backend.acquire(List.of("billing"), bob, RECORD.ttl())).isEmpty();
    clock.set(RECORD.ttl().toNanos());
    assertThat(backend.acquire(List.of("billing"), bob, RECORD.ttl())).hasSize(1);
  }
}
