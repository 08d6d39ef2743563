package io.election.framework.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Engine;
import io.election.api.Leader;
import io.election.api.admin.Overview;
import io.election.api.json.JsonValue;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The overview and a job's history say what has happened, and agree with each other. */
class OperatorsAccountTest {

  private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
  private static final Duration TOOK = Duration.ofSeconds(40);
  private static final JobRecord CLAIMED =
      JobRecord.of("orders/export", "daily")
          .withRun(new JobRecord.Claim(NOON, null, 1, "web-1", 7, NOON), null);
  private static final JobRecord RUNNING =
      CLAIMED.withRun(CLAIMED.claim(), new JobRecord.Run("run-1", TOOK));
  private static final JobHistoryEvent ABANDONED = run(Kind.ABANDONED, 1, null, "no renewal");

  private JobRecord record =
      CLAIMED.withResult(new JobRecord.Result(Outcome.ABANDONED, Duration.ZERO, ""), NOON);
  private List<JobHistoryEvent> events = List.of();
  private @Nullable String holder = "web-1";
  private Optional<String> handOver = Optional.empty();
  private boolean isLock;

  private final class Application extends QuietAdmin {
    @Override
    public Overview overview() {
      Leader leader = holder == null ? null : new Leader(holder, "", 7, NOON);
      return new Overview(
          "orders",
          "web-2",
          Engine.RAFT,
          List.of(new Overview.Name("orders", leader, true, true, true)),
          List.of(),
          List.of(
              new Overview.Job(record.id(), "orders", "daily", record, true, false, true, null)),
          List.of());
    }

    @Override
    public JobHistory history(String job) {
      return JobHistory.EMPTY.plus(events);
    }

    @Override
    public Optional<String> handOverOf(String election) {
      return handOver;
    }

    @Override
    public boolean isOnDemand(String election) {
      return isLock;
    }
  }

  private static JobHistoryEvent run(
      Kind kind, int attempt, @Nullable Duration took, String detail) {
    return new JobHistoryEvent(
        kind, NOON.plusSeconds(attempt - 1L), NOON, NOON, 1, "web-1", attempt, took, detail, "");
  }

  private JsonValue first(String list) {
    return JsonValue.parse(new AdminRoutes(new Application(), null).overview().body())
        .get(list)
        .elements()
        .get(0);
  }

  private JsonValue history() {
    return JsonValue.parse(new AdminRoutes(new Application(), null).history(record.id()).body());
  }

  @Test
  void runThatFinishesAfterItWasAbandonedIsOneEntryAndNoFailure() {
    events = List.of(ABANDONED);
    assertThat(first("jobs").get("failed").scalar()).isEqualTo(true);

    JobHistoryEvent success = run(Kind.SUCCEEDED, 1, TOOK, "");
    for (List<JobHistoryEvent> order :
        List.of(List.of(ABANDONED, success), List.of(success, ABANDONED))) {
      events = order;
      assertThat(history().get("events").elements())
          .singleElement()
          .asString()
          .contains("\"ABANDONED\"", "\"finishedLater\":\"SUCCEEDED\"", "40000", "no renewal");
      assertThat(first("jobs").toString())
          .contains("\"failed\":false", "\"finishedLater\":\"SUCCEEDED\"", "\"outcomes\":\"A\"");
    }
  }

  @Test
  void runThatThrowsAfterItWasAbandonedShowsItsException() {
    events = List.of(run(Kind.FAILED, 1, TOOK, "no disk"), ABANDONED);

    assertThat(history().get("events").elements())
        .singleElement()
        .asString()
        .contains("\"finishedLater\":\"FAILED\"", "no disk");
    assertThat(first("jobs").toString())
        .contains("\"failed\":true", "\"failureDetail\":\"no disk\"");
  }

  @Test
  void retryOfAnAbandonedRunHasItsOwnEntry() {
    events = List.of(ABANDONED, run(Kind.SUCCEEDED, 2, TOOK, ""));

    assertThat(history().get("events").elements())
        .hasSize(2)
        .allMatch(event -> event.get("finishedLater").isNull());
  }

  @Test
  void historyShowsThePresentRunUntilItHasAnEvent() {
    assertThat(history().get("running").isNull()).isTrue();

    record = RUNNING;
    assertThat(history().get("running").get("started").text()).isEqualTo(NOON.toString());

    events = List.of(run(Kind.SUCCEEDED, 1, TOOK, ""));
    assertThat(history().get("running").isNull()).isTrue();
  }

  @Test
  void handOverWaitsOnlyForTheRunsOfItsHolder() {
    record = RUNNING;
    handOver = Optional.of("web-2");
    assertThat(first("elections").toString())
        .contains("\"handOver\":{\"to\":\"web-2\"}", "\"runningJobs\":[\"orders/export\"]");

    holder = "web-2";
    assertThat(first("elections").toString()).contains("\"handOver\":null", "\"runningJobs\":[]");
  }

  @Test
  void noRunIsPromisedForAJobThatThisReplicaLacks() {
    JsonValue request = JsonValue.object("action", "run", "name", record.id());

    assertThat(new AdminRoutes(new Application(), null).act(request).body())
        .contains("the request waits for a leader that has it");
  }

  @Test
  void runKeepsItsLockAfterTheLeaseIsReleased() {
    record = RUNNING;
    isLock = true;
    holder = null;

    assertThat(first("elections").toString()).contains("\"runningJobs\":[\"orders/export\"]");
    assertThat(
            new AdminRoutes(new Application(), null)
                .act(JsonValue.object("action", "release", "name", "orders"))
                .body())
        .contains("it stays held by the run of job orders/export, so abandon");
  }
}
