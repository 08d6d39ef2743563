package io.election.framework.admin;

import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.internal.RetiredRecords;
import io.election.api.json.JsonValue;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobRecord;
import io.election.tasks.schedule.FormerRecords;
import io.election.tasks.schedule.JobSchedule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each job of an overview its troubles and its chart. A page asks often, so a stored history
 * is read again only if its record has changed, or after a while. Used by one thread at a time.
 */
final class JobSummaries {

  /** An event may be stored this long after its record. */
  private static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** The later end of an abandoned run changes no record. */
  private static final long FRESH_IF_ABANDONED_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A miss counts for this time even if a later run has succeeded. */
  private static final Duration MISS_COUNTS = Duration.ofDays(1);

  private static final Set<String> UNPLANNED =
      Set.of(
          JobSchedule.Stated.RUN_ONCE.text(),
          new JobSchedule.Local(true).text(),
          new JobSchedule.Local(false).text());

  private record Known(
      @Nullable JobRecord record, JobHistory history, long changedNanos, long readNanos) {}

  private final ElectionAdmin admin;
  private final Map<String, Known> known = new LinkedHashMap<>();
  private Set<String> declared = Set.of();
  private Map<String, Instant> retries = Map.of();
  private Map<String, Duration> silences = Map.of();

  JobSummaries(ElectionAdmin admin) {
    this.admin = admin;
  }

  /** An action may add an event without changing the record. */
  void clear() {
    known.clear();
  }

  void refresh(List<Overview.Job> jobs, long nanos) {
    declared = admin.declaredJobs();
    retries = admin.nextRetries();
    silences = admin.silentRuns();
    known.keySet().retainAll(jobs.stream().map(Overview.Job::id).collect(Collectors.toSet()));
    List<Overview.Job> stale = jobs.stream().filter(job -> isStale(job, nanos)).toList();
    Map<String, JobHistory> read =
        admin.histories(stale.stream().map(Overview.Job::id).collect(Collectors.toSet()));
    for (Overview.Job job : stale) {
      Known before = known.get(job.id());
      long changed =
          before != null && Objects.equals(before.record(), job.record())
              ? before.changedNanos()
              : nanos;
      known.put(
          job.id(),
          new Known(job.record(), read.getOrDefault(job.id(), JobHistory.EMPTY), changed, nanos));
    }
  }

  private boolean isStale(Overview.Job job, long nanos) {
    Known last = known.get(job.id());
    return last == null
        || !last.history().isStored()
        || !Objects.equals(last.record(), job.record())
        || last.readNanos() - last.changedNanos() < SETTLING_NANOS
        || nanos - last.readNanos()
            > (isAbandoned(job.record()) ? FRESH_IF_ABANDONED_NANOS : FRESH_NANOS);
  }

  private static boolean isAbandoned(@Nullable JobRecord record) {
    return record != null
        && record.result() != null
        && record.result().outcome() == JobRecord.Outcome.ABANDONED;
  }

  /** Returns the first reason why events may be missing. */
  @Nullable String note() {
    return known.values().stream()
        .flatMap(each -> Stream.ofNullable(each.history().note()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the further fields of a job of the latest refresh. */
  JsonValue of(Overview.Job job, Instant now) {
    JobHistory history = Objects.requireNonNull(known.get(job.id())).history();
    JobRecord record = job.record();
    boolean isDeclared = declared.contains(job.id());
    boolean isUnused = !isDeclared && record != null && record.run() == null;
    boolean isForgotten = isUnused && isForgotten(Objects.requireNonNull(record), history);
    boolean counts = !isForgotten && (record == null || !FormerRecords.isReplaced(record));
    Optional<JobHistoryEvent> miss = latest(history, Kind.MISSED);
    Optional<HistoryEntry> latestRun = latestRun(history);
    boolean hasFailed = hasFailed(record, latestRun);
    Optional<Kind> laterEnd = laterEnd(record, latestRun);
    Duration silence = silences.get(job.id());
    return JsonValue.object(
        "failed",
        counts && hasFailed && !laterEnd.equals(Optional.of(Kind.SUCCEEDED)),
        "finishedLater",
        laterEnd.map(Kind::name).orElse(null),
        "missed",
        counts && miss.filter(event -> stillCounts(event, record, now)).isPresent(),
        "lastFailure",
        text(latest(history, Kind.FAILED, Kind.ABANDONED).map(JobHistoryEvent::time)),
        "failureDetail",
        hasFailed ? failureDetail(record, latestRun) : null,
        "lastMiss",
        text(miss.map(JobHistoryEvent::due)),
        "nextRetry",
        hasFailed ? text(nextRetry(job)) : null,
        "silentMs",
        silence == null || !OverviewJson.isRunning(job) ? null : silence.toMillis(),
        "recent",
        chart(history),
        "declared",
        isDeclared,
        "location",
        isDeclared ? null : admin.location(job.id()).orElse(null),
        "mayForget",
        isUnused && !isForgotten,
        "forgotten",
        isForgotten);
  }

  /**
   * Version 0.4.0 forgets a job without a mark. A pause, a custom trigger and {@code runOnce} also
   * leave a record without a next due time.
   */
  private static boolean isForgotten(JobRecord record, JobHistory history) {
    if (RetiredRecords.isRetired(record)) {
      return true;
    } else if (record.nextDue() != null) {
      return false;
    } else if (!history.isStored()) {
      return !record.paused() && !UNPLANNED.contains(record.schedule());
    }
    JobRecord.Claim claim = record.claim();
    return latest(history, Kind.FORGOTTEN)
        .filter(event -> claim == null || !claim.started().isAfter(event.time()))
        .isPresent();
  }

  /**
   * A pause holds a retry, and an earlier firing replaces it. The job may lag behind its record.
   */
  private Optional<Instant> nextRetry(Overview.Job job) {
    JobRecord record = job.record();
    if (record == null || record.paused() || record.run() != null) {
      return Optional.empty();
    }
    Instant next = Objects.requireNonNullElse(record.nextDue(), Instant.MAX);
    return Optional.ofNullable(retries.get(job.id()))
        .filter(next::isAfter)
        .map(time -> time.truncatedTo(ChronoUnit.MILLIS));
  }

  /** Only the history has the failing line. Its event may come later than the record, or never. */
  private static @Nullable String failureDetail(
      @Nullable JobRecord record, Optional<HistoryEntry> latestRun) {
    JobRecord.Claim ended = record == null || record.run() != null ? null : record.claim();
    return latestRun
        .map(HistoryEntry::end)
        .filter(run -> run.kind() == Kind.FAILED)
        .filter(run -> ended == null || !run.time().isBefore(ended.started()))
        .map(JobHistoryEvent::detail)
        .orElse(null);
  }

  /** Returns how the record's latest run has ended after it was abandoned. */
  private static Optional<Kind> laterEnd(
      @Nullable JobRecord record, Optional<HistoryEntry> latestRun) {
    JobRecord.Claim claim = record == null || record.run() != null ? null : record.claim();
    return latestRun
        .filter(run -> claim != null && run.isOf(claim))
        .map(HistoryEntry::laterEnd)
        .map(JobHistoryEvent::kind);
  }

  private static Optional<HistoryEntry> latestRun(JobHistory history) {
    return HistoryEntry.of(history.events()).stream()
        .filter(HistoryEntry::isRun)
        .reduce((earlier, later) -> later);
  }

  /** The record decides, since the history may lack the latest events. */
  private static boolean hasFailed(@Nullable JobRecord record, Optional<HistoryEntry> latestRun) {
    if (record == null) {
      return latestRun.filter(run -> run.event().kind().isTrouble()).isPresent();
    }
    JobRecord.Result result = record.result();
    return result != null && result.outcome() != JobRecord.Outcome.SUCCEEDED;
  }

  /** Without a record, another replica may have run the job since, so only the time counts. */
  private static boolean stillCounts(
      JobHistoryEvent miss, @Nullable JobRecord record, Instant now) {
    Instant success = record == null ? now : record.lastSuccess();
    return success == null
        || success.isBefore(miss.time())
        || miss.time().isAfter(now.minus(MISS_COUNTS));
  }

  private static Optional<JobHistoryEvent> latest(JobHistory history, Kind... kinds) {
    List<Kind> wanted = List.of(kinds);
    return history.events().stream()
        .filter(event -> wanted.contains(event.kind()))
        .reduce((earlier, later) -> later);
  }

  private static @Nullable String text(Optional<Instant> time) {
    return time.map(Instant::toString).orElse(null);
  }

  /** It leaves out the older troubles, since the runs after them are no longer known. */
  private static JsonValue chart(JobHistory history) {
    List<JobHistoryEvent> all = history.events();
    StringBuilder outcomes = new StringBuilder();
    List<Long> durations = new ArrayList<>();
    for (HistoryEntry entry :
        HistoryEntry.of(
            all.subList(Math.max(0, all.size() - JobHistory.MOST_EVENTS), all.size()))) {
      Kind kind = entry.event().kind();
      if (!kind.isAction()) {
        outcomes.append(kind.name().charAt(0));
        durations.add(Objects.requireNonNullElse(entry.duration(), Duration.ZERO).toMillis());
      }
    }
    return JsonValue.object("outcomes", outcomes.toString(), "durationsMs", durations);
  }
}
