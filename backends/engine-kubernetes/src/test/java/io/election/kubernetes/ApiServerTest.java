package io.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.contracts.lease.LeaseBackendContract;
import io.election.contracts.lease.LeaseServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Leases as objects of a server that is stopped, loses answers and refuses. */
class ApiServerTest extends LeaseBackendContract {

  private static final LeaseRecord RECORD =
      new LeaseRecord("billing", null, 3, Duration.ofSeconds(5), "");

  @Override
  protected LeaseServer startServer() {
    return new ApiServer();
  }

  @Override
  protected int seeds() {
    return 1;
  }

  @Override
  protected int ttls() {
    return 5;
  }

  @Test
  void writtenRecordStandsAlthoughItsAnswerIsLost() throws LeaseException {
    try (ApiServer server = new ApiServer();
        LeaseObjects leases = new LeaseObjects(server.access(), Duration.ofMinutes(1))) {
      server.losesAnswers = true;
      assertThatThrownBy(() -> leases.write(RECORD, LeaseRecords.NO_VERSION))
          .hasMessage("Kubernetes does not answer");
      server.losesAnswers = false;

      assertThat(leases.read(List.of("billing")).get("billing").record()).isEqualTo(RECORD);
      assertThat(leases.write(RECORD, LeaseRecords.NO_VERSION)).isFalse();
    }
  }

  @Test
  void whoMayNotIsToldWhatHeNeeds() {
    try (ApiServer server = new ApiServer();
        LeaseObjects leases = new LeaseObjects(server.access(), Duration.ofMinutes(1))) {
      server.refusal = 403;
      assertThatThrownBy(() -> leases.read(List.of("billing")))
          .hasMessage(
              "Kubernetes refuses to read or write the Lease billing, with status 403; the service"
                  + " account needs get, create and update on leases");
    }
  }
}
