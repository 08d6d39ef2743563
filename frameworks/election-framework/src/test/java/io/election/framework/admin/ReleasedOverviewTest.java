package io.election.framework.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Engine;
import io.election.api.Leader;
import io.election.api.PartitionStatus;
import io.election.api.admin.Overview;
import io.election.api.json.JsonValue;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobRecord;
import io.election.fixtures.release.Baseline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An application's overview and a job's history keep the names and types of their fields. */
class ReleasedOverviewTest {

  private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Leader HOLDER = new Leader("web-1", "web-1:8080", 7, NOON);

  private final Set<String> paths = new HashSet<>();
  private final Set<String> typedPaths = new HashSet<>();
  private final Set<String> lines = new HashSet<>();

  @Test
  void fieldsKeepTheirNamesAndTypes() throws IOException {
    AdminRoutes routes = new AdminRoutes(new TroubledApplication(), "set the key");

    describe("overview: ", JsonValue.parse(routes.overview().body()));
    for (String job : List.of("failed", "running")) {
      describe("history: ", JsonValue.parse(routes.history(job).body()));
    }

    assertThat(typedPaths)
        .as("TroubledApplication must give each field a value, or its type is not recorded")
        .containsAll(paths);
    Baseline.ofProject().isKeptBy("overview.txt", lines);
  }

  private void describe(String path, JsonValue json) {
    paths.add(path);
    if (json.isNull()) {
      return;
    }
    typedPaths.add(path);
    if (json.isArray()) {
      paths.add(path + "[]");
      json.elements().forEach(element -> describe(path + "[]", element));
    } else if (json.isObject()) {
      json.members().forEach((name, value) -> describe(path + "." + name, value));
    } else if (json.scalar() instanceof String) {
      lines.add(path + " string");
    } else {
      lines.add(path + (json.scalar() instanceof Boolean ? " boolean" : " number"));
    }
  }

  /** Has one job that awaits a retry, and one that another replica declares and runs. */
  private static final class TroubledApplication extends QuietAdmin {

    @Override
    public Overview overview() {
      return new Overview(
          "orders",
          "web-2",
          Engine.RAFT,
          Stream.of("orders", "stock")
              .map(name -> new Overview.Name(name, HOLDER, true, true, true))
              .toList(),
          List.of(
              new Overview.Group(
                  "shards",
                  new PartitionStatus(1, 1, 0, 0, Optional.of("a worker is slow")),
                  List.of(Optional.of(HOLDER)))),
          Stream.of("failed", "running").map(TroubledApplication::overdueJob).toList(),
          List.of("the store is slow"));
    }

    private static Overview.Job overdueJob(String id) {
      JobRecord record =
          new JobRecord(
              id,
              "every 1h",
              NOON.plusSeconds(3600),
              new JobRecord.Claim(NOON, null, 1, "web-1", 7, NOON),
              id.equals("running") ? new JobRecord.Run("run-1", SECOND) : null,
              new JobRecord.Result(JobRecord.Outcome.FAILED, SECOND, "no disk"),
              NOON.minusSeconds(3600),
              false,
              false);
      return new Overview.Job(id, "orders", "every 1h", record, true, true, true, "is overdue");
    }

    @Override
    public JobHistory history(String job) {
      return new JobHistory(
          Stream.of(Kind.MISSED, Kind.ABANDONED, Kind.FAILED)
              .filter(kind -> kind == Kind.MISSED || job.equals("failed"))
              .map(
                  kind ->
                      new JobHistoryEvent(
                          kind, NOON, NOON, NOON, 1, "web-1", 1, SECOND, "no disk", "ada"))
              .toList(),
          true,
          "some events are missing");
    }

    @Override
    public List<MemberStatus> members() {
      return List.of(new MemberStatus(1, "web-1:7101", true, true, SECOND));
    }

    @Override
    public boolean isOnDemand(String election) {
      return election.equals("stock");
    }

    @Override
    public Optional<String> handOverOf(String election) {
      return Optional.of("web-2");
    }

    @Override
    public boolean hasKeys(String lock) {
      return lock.equals("stock");
    }

    @Override
    public Optional<Overview.LockCalls> callsOf(String lock) {
      return Optional.of(new Overview.LockCalls(2, 1, SECOND));
    }

    @Override
    public Set<String> declaredJobs() {
      return Set.of("failed");
    }

    @Override
    public Map<String, Instant> nextRetries() {
      return Map.of("failed", NOON.plusSeconds(60));
    }

    @Override
    public Map<String, Duration> silentRuns() {
      return Map.of("running", SECOND);
    }

    @Override
    public Optional<String> location(String job) {
      return Optional.of("web-1");
    }
  }
}
