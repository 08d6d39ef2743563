package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import io.election.api.lease.JobStore;
import io.election.client.lease.internal.JobJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored format of job records, which all versions must read. */
class JobJsonTest {
  private static final String STORED =
      """
      {"id": "billing", "schedule": "daily", "nextDue": "2030-01-03T03:00:00Z",
       "claim": {"due": "2030-01-02T03:00:00Z", "previousDue": null, "attempt": 1,
         "replica": "ada", "token": 7, "started": "2030-01-02T03:00:00.012Z"},
       "run": {"id": "r", "ttlMs": 5000},
       "result": {"outcome": "FAILED", "durationMs": 40, "error": "no disk"},
       "lastSuccess": "2029-12-31T03:00:01Z", "paused": false, "runRequested": true}
      """;

  private static JobStore.Entry read(String text) {
    return JobJson.read("billing", text, "1", "the key");
  }

  @Test
  void writesWhatItReadsAndIgnoresUnknownFields() {
    JobStore.Found found = (JobStore.Found) read(STORED.replace("{", "{\"later\": [1], "));
    assertThat(JobJson.write(found.record())).isEqualTo(JsonValue.parse(STORED).toString());
  }

  @ParameterizedTest
  @CsvSource({
    "billing, other, id is missing",
    "false, 0, paused is missing",
    "FAILED, failed, outcome is missing",
    "2030-01-03, tomorrow, nextDue is not a time",
    "2030-01-03, +999999999-01-03, nextDue is not a time",
    "5000, 0, a run needs",
    "claim, other, a run needs"
  })
  void damageIsNamed(String good, String bad, String cause) {
    assertThat(((JobStore.Damaged) read(STORED.replace(good, bad))).cause())
        .startsWith("the key holds no valid job record: " + cause);
  }
}
