package io.election.framework.admin;

import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Leader;
import io.election.api.Version;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.json.JsonValue;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes an {@link Overview}. The names are promised to scripts. */
final class OverviewJson {

  private OverviewJson() {}

  static JsonValue of(
      Overview overview,
      ElectionAdmin admin,
      JobSummaries summaries,
      KeyCensus keys,
      @Nullable String changeHint,
      Instant now) {
    Overview.HeldKeys tasks = admin.heldTasks();
    boolean usesDefault = admin.usesDefaultElection();
    Map<String, List<Overview.Job>> runs =
        overview.jobs().stream()
            .filter(OverviewJson::isRunning)
            .collect(Collectors.groupingBy(Overview.Job::election));
    List<JsonValue> elections =
        overview.elections().stream()
            .map(
                each ->
                    election(
                            each, usesDefault || !each.name().equals(overview.application()), admin)
                        .with(work(each, runs.getOrDefault(each.name(), List.of()), admin))
                        .with(keys(each, keys, admin)))
            .toList();
    List<JsonValue> jobs =
        overview.jobs().stream()
            .map(
                each ->
                    job(each)
                        .with(summaries.of(each, now))
                        .with(JsonValue.object("recordUnknown", JobAdmin.isUnread(each, overview))))
            .toList();
    return JsonValue.object(
        "application",
        overview.application(),
        "replica",
        overview.replica(),
        "engine",
        overview.engine().name(),
        "engineDescription",
        overview.engine().description(),
        "version",
        Version.built(),
        "now",
        now.truncatedTo(ChronoUnit.MILLIS).toString(),
        "mayChange",
        changeHint == null,
        "changeHint",
        changeHint,
        "drainTimeoutMs",
        admin.drainTimeout().toMillis(),
        "problems",
        overview.problems(),
        "elections",
        elections,
        "heldTasks",
        tasks.count(),
        "releasesTask",
        !HeldKeyTexts.releasing(tasks, admin).isEmpty(),
        "members",
        admin.members().stream().map(OverviewJson::member).toList(),
        "partitions",
        overview.partitions().stream().map(OverviewJson::group).toList(),
        "historyNote",
        summaries.note(),
        "retiredJobs",
        admin.retiredJobs(),
        "jobs",
        jobs);
  }

  private static JsonValue election(Overview.Name election, boolean isInUse, ElectionAdmin admin) {
    boolean isOnDemand = admin.isOnDemand(election.name());
    Leader holder = election.holder();
    String ifNotHeld = election.isKnown() ? "FREE" : "UNKNOWN";
    return JsonValue.object(
        "name",
        election.name(),
        "state",
        holder == null ? ifNotHeld : "HELD",
        "holder",
        holder == null ? null : holder(holder),
        "token",
        holder == null ? null : String.valueOf(holder.term()),
        "mayTransfer",
        election.mayTransfer(),
        "mayRelease",
        election.mayRelease(),
        "inUse",
        isInUse,
        "onDemand",
        isOnDemand,
        "hasKeys",
        admin.hasKeys(election.name()),
        "calls",
        isOnDemand ? admin.callsOf(election.name()).map(OverviewJson::calls).orElse(null) : null);
  }

  private static JsonValue keys(Overview.Name election, KeyCensus keys, ElectionAdmin admin) {
    String name = election.name();
    Leader holder = election.holder();
    List<String> releasing =
        holder != null && admin.isOnDemand(name) && admin.handOverOf(name).isPresent()
            ? List.of(holder.id())
            : keys.releasing(name);
    return JsonValue.object("heldKeys", keys.of(name), "releasing", releasing);
  }

  /** The run of a job keeps its lock from other work even after the lease has been released. */
  private static JsonValue work(
      Overview.Name election, List<Overview.Job> running, ElectionAdmin admin) {
    Leader holder = election.holder();
    boolean isLock = admin.isOnDemand(election.name());
    Optional<String> next =
        holder == null || isLock
            ? Optional.empty()
            : admin.handOverOf(election.name()).filter(to -> !to.equals(holder.id()));
    return JsonValue.object(
        "handOver",
        next.map(to -> JsonValue.object("to", to.isEmpty() ? null : to)).orElse(null),
        "runningJobs",
        running.stream()
            .filter(job -> isLock || (holder != null && runsOn(job, holder.id())))
            .map(Overview.Job::id)
            .toList());
  }

  static boolean isRunning(Overview.Job job) {
    return job.record() != null && job.record().run() != null;
  }

  private static boolean runsOn(Overview.Job job, String replica) {
    JobRecord.Claim claim = job.record() == null ? null : job.record().claim();
    return claim != null && claim.replica().equals(replica);
  }

  private static JsonValue calls(Overview.LockCalls calls) {
    return JsonValue.object(
        "count", calls.count(),
        "busy", calls.busy(),
        "longestWaitMs", calls.longestWait().toMillis());
  }

  private static JsonValue member(MemberStatus member) {
    return JsonValue.object(
        "id", member.id(),
        "address", member.address(),
        "self", member.self(),
        "reachable", member.reachable());
  }

  /** A token is text, since JavaScript would round it. */
  static JsonValue holder(Leader holder) {
    return JsonValue.object(
        "name", holder.id(), "address", holder.address(), "token", String.valueOf(holder.term()));
  }

  private static JsonValue group(Overview.Group group) {
    List<@Nullable JsonValue> owners = new ArrayList<>();
    group.owners().forEach(owner -> owners.add(owner.map(OverviewJson::holder).orElse(null)));
    return JsonValue.object(
        "name", group.name(),
        "count", owners.size(),
        "workers", group.status().workers(),
        "problem", group.status().trouble().orElse(null),
        "owners", owners);
  }

  static JsonValue job(Overview.Job job) {
    JobRecord record = job.record() == null ? JobRecord.of(job.id(), "") : job.record();
    JobRecord.Run run = record.run();
    return JsonValue.object(
        "id", job.id(),
        "election", job.election(),
        "schedule", job.schedule(),
        "recorded", job.record() != null,
        "paused", record.paused(),
        "runRequested", record.runRequested(),
        "mayRun", job.mayRun(),
        "nextDue", record.paused() ? null : time(record.nextDue()),
        "overdue", job.isOverdue(),
        "problem", job.problem(),
        "lastRun", record.claim() == null ? null : claim(record.claim()),
        "running", run == null ? null : JsonValue.object("id", run.id(), "alive", job.isRunAlive()),
        "result", record.result() == null ? null : result(record.result()),
        "lastSuccess", time(record.lastSuccess()));
  }

  private static JsonValue claim(JobRecord.Claim claim) {
    return JsonValue.object(
        "replica", claim.replica(),
        "due", time(claim.due()),
        "started", time(claim.started()),
        "attempt", claim.attempt(),
        "token", String.valueOf(claim.token()));
  }

  private static JsonValue result(JobRecord.Result result) {
    return JsonValue.object(
        "outcome", result.outcome().name(),
        "durationMs", result.duration().toMillis(),
        "error", result.error().isEmpty() ? null : result.error());
  }

  static JsonValue history(String id, JobHistory history, Overview.@Nullable Job state) {
    List<HistoryEntry> entries = HistoryEntry.of(history.events());
    List<JsonValue> events = new ArrayList<>();
    entries.forEach(entry -> events.add(0, event(entry)));
    return JsonValue.object(
        "job",
        id,
        "stored",
        history.isStored(),
        "note",
        history.note(),
        "running",
        state == null ? null : presentRun(state, entries),
        "events",
        events,
        "state",
        state == null ? null : job(state));
  }

  /** A record keeps its lease for a while after the run, and between frequent runs. */
  private static @Nullable JsonValue presentRun(Overview.Job job, List<HistoryEntry> entries) {
    JobRecord record = job.record();
    JobRecord.Claim claim = record == null || record.run() == null ? null : record.claim();
    return claim == null
            || entries.stream()
                .anyMatch(entry -> entry.isRun() && !entry.event().time().isBefore(claim.started()))
        ? null
        : claim(claim).with(JsonValue.object("alive", job.isRunAlive()));
  }

  private static JsonValue event(HistoryEntry entry) {
    JobHistoryEvent event = entry.event();
    JobHistoryEvent laterEnd = entry.laterEnd();
    Duration duration = entry.duration();
    return JsonValue.object(
        "kind", event.kind().name(),
        "time", time(event.time()),
        "due", time(event.due()),
        "firstDue", time(event.firstDue()),
        "count", event.count(),
        "replica", event.replica(),
        "attempt", event.attempt() == 0 ? null : event.attempt(),
        "durationMs", duration == null ? null : duration.toMillis(),
        "finishedLater", laterEnd == null ? null : laterEnd.kind().name(),
        "detail", entry.detail().isEmpty() ? null : entry.detail(),
        "login", event.login().isEmpty() ? null : event.login());
  }

  private static @Nullable String time(@Nullable Instant time) {
    return time == null ? null : time.toString();
  }
}
