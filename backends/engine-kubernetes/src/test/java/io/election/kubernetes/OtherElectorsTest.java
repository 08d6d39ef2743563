package io.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.internal.StoredTexts;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Other electors can read each Lease that we write. {@code KubernetesSwitchTest} runs one. */
class OtherElectorsTest {

  private static final Owner ADA = new Owner("ada", "n1:80", "1");
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

  private final ObjectNode lease = LeaseFormat.blank("billing");

  private static final class Fabric8Lock extends LeaseLock {
    Fabric8Lock() {
      super("shop", "billing", "old");
    }

    LeaderElectionRecord read(ObjectNode lease) {
      return toRecord(new KubernetesSerialization().convertValue(lease, Lease.class));
    }
  }

  private static LeaseRecord record(@Nullable Owner holder, long token, Duration ttl, String to) {
    return new LeaseRecord("billing", holder, token, ttl, to);
  }

  /** Held, released, reserved, reserved no longer, and wanted before anybody has led. */
  static Stream<LeaseRecord> records() {
    return Stream.of(
        record(ADA, 3, TTL, ""),
        record(null, 3, TTL, ""),
        record(null, 3, Duration.ofSeconds(1), StoredTexts.RESERVED_FOR_MARKED),
        record(null, 3, Duration.ZERO, StoredTexts.RESERVED_FOR_MARKED),
        record(null, 0, Duration.ZERO, "bob"));
  }

  @ParameterizedTest
  @MethodSource("records")
  void fabric8ReadsEachRecordAndWeReadItUnchanged(LeaseRecord record) throws LeaseException {
    LeaseFormat.change(lease, record, NOON);

    LeaderElectionRecord seen = new Fabric8Lock().read(lease);

    assertThat(seen.getHolderIdentity()).isEqualTo(record.holder() == null ? null : "ada");
    assertThat(seen.getLeaseDuration()).isPositive();
    assertThat(seen.getRenewTime().toInstant()).isEqualTo(NOON);
    assertThat(seen.getLeaderTransitions()).isEqualTo(record.token());
    assertThat(LeaseFormat.record("billing", lease)).isEqualTo(record);
  }

  @Test
  void acquireTimeIsThatOfTheGrant() {
    LeaseFormat.change(lease, record(null, 2, Duration.ZERO, ""), NOON.minusSeconds(1));
    LeaseFormat.change(lease, record(ADA, 3, TTL, ""), NOON);
    LeaseFormat.change(lease, record(ADA, 3, TTL, "bob"), NOON.plusSeconds(1));
    assertThat(acquireTime()).isEqualTo(NOON);

    LeaseFormat.change(lease, record(ADA, 4, TTL, ""), NOON.plusSeconds(2));
    assertThat(acquireTime()).isEqualTo(NOON.plusSeconds(2));
  }

  @Test
  void writeToALeaseOfAnEarlierVersionAddsTheTime() {
    LeaseFormat.change(lease, record(ADA, 3, TTL, ""), NOON);
    lease.withObjectProperty("spec").remove("acquireTime");

    LeaseFormat.change(lease, record(ADA, 3, TTL, "bob"), NOON.plusSeconds(1));

    assertThat(acquireTime()).isEqualTo(NOON.plusSeconds(1));
  }

  @Test
  void holderThatIsEditedIntoARecordWithoutTtlIsWaitedFor() throws LeaseException {
    LeaseFormat.change(lease, record(null, 3, Duration.ZERO, ""), NOON);

    lease.withObjectProperty("spec").put("holderIdentity", "old").put("leaseDurationSeconds", 15);

    assertThat(LeaseFormat.record("billing", lease).ttl()).hasSeconds(15);
  }

  private Instant acquireTime() {
    return new Fabric8Lock().read(lease).getAcquireTime().toInstant();
  }
}
