package io.election.framework.admin;

import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobRecord;
import io.election.api.lease.LeaseException;
import io.election.tasks.internal.StoredHistories;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the histories of an application's jobs and adds actions to them, for one request. */
public final class HistoryAdmin {

  private static final JobHistory OFF =
      new JobHistory(List.of(), false, "the history is off (election.schedule.history)");

  private static final Duration WRITE_DELAY = Duration.ofSeconds(10);

  private final JobAdmin jobs;
  private final @Nullable StoredHistories store;
  private final String replica;
  private final boolean isOn;

  /** Sends nothing yet. */
  public HistoryAdmin(JobAdmin jobs, String replica, boolean isOn) {
    this.jobs = jobs;
    this.store = jobs.histories().orElse(null);
    this.replica = replica;
    this.isOn = isOn;
  }

  /** Notes an action that was carried out. */
  public void add(String id, JobHistoryEvent.Kind action, Instant time, String login) {
    JobHistoryEvent event = JobHistoryEvent.ofAction(action, time, replica, login);
    jobs.local(id).ifPresent(job -> job.history().remember(event));
    if (store != null) {
      store.add(id, event, Duration.ZERO);
    }
  }

  /** Returns the history of a job that this replica knows. */
  public JobHistory read(String id) {
    Optional<JobRecord> record;
    try {
      record =
          jobs.server.ask(
              () -> {
                jobs.requireKnown(id);
                return jobs.record(id);
              });
    } catch (LeaseException failure) {
      return isOn ? inMemory(id, String.valueOf(failure.getMessage())) : OFF;
    }
    JobHistory history = Objects.requireNonNull(read(Set.of(id)).get(id));
    return history.note() == null
            && record.filter(found -> lacksRun(history, found, Instant.now())).isPresent()
        ? new JobHistory(
            history.events(),
            history.isStored(),
            "the history lacks the latest runs, since their replica has not stored them")
        : history;
  }

  /** Only the event of a run that has just ended may still be on its way. */
  private static boolean lacksRun(JobHistory history, JobRecord record, Instant now) {
    JobRecord.Claim claim = record.claim();
    JobRecord.Result result = record.result();
    if (claim == null || result == null) {
      return false;
    }
    boolean isSettled =
        record.run() == null
            && claim.started().plus(result.duration()).isBefore(now.minus(WRITE_DELAY));
    Instant due = isSettled ? claim.due() : claim.previousDue();
    return due != null
        && history.events().stream()
            .flatMap(event -> Stream.ofNullable(event.due()))
            .allMatch(due::isAfter);
  }

  /** Returns the histories of those jobs that belong to this application's elections. */
  public Map<String, JobHistory> read(Set<String> ids) {
    Map<String, JobHistory> found = new HashMap<>();
    List<String> stored = new ArrayList<>();
    for (String id : ids.stream().filter(each -> jobs.election(each).isPresent()).toList()) {
      if (!isOn) {
        found.put(id, OFF);
      } else if (!jobs.usesStore(id)) {
        found.put(
            id,
            inMemory(
                id, "a job without a record has no stored history; see election.schedule.store"));
      } else if (store == null) {
        found.put(id, inMemory(id, "the job store keeps no history"));
      } else {
        stored.add(id);
      }
    }
    StoredHistories present = store;
    if (present != null && !stored.isEmpty()) {
      try {
        String failure = present.writeFailure().orElse(null);
        jobs.server
            .ask(() -> present.read(stored))
            .forEach((id, history) -> found.put(id, shown(id, history, failure)));
      } catch (LeaseException failure) {
        stored.forEach(id -> found.put(id, inMemory(id, String.valueOf(failure.getMessage()))));
      }
    }
    return found;
  }

  private JobHistory shown(String id, JobHistory stored, @Nullable String writeFailure) {
    if (writeFailure == null) {
      return new JobHistory(byTime(stored.events()), true, stored.note());
    }
    return stored.events().isEmpty()
        ? inMemory(id, writeFailure)
        : new JobHistory(
            byTime(stored.events()),
            true,
            "the history may lack events, since this replica's latest write failed: "
                + writeFailure);
  }

  private JobHistory inMemory(String id, String cause) {
    return new JobHistory(
        byTime(jobs.local(id).map(job -> job.history().seen(replica)).orElse(List.of())),
        false,
        "the history has only what this replica has seen since its start: " + cause);
  }

  private static List<JobHistoryEvent> byTime(List<JobHistoryEvent> events) {
    return events.stream().sorted(Comparator.comparing(JobHistoryEvent::time)).toList();
  }
}
