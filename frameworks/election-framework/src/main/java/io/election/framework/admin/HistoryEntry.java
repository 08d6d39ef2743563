package io.election.framework.admin;

import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobRecord;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A run, a miss or an action, as an operator reads it. A run has two stored events if one replica
 * abandoned it while another was frozen and then finished it. They are joined only here, since
 * version 1.1 calls a further kind of event damaged.
 *
 * @param laterEnd the success or failure of a run that was abandoned; otherwise null
 */
record HistoryEntry(JobHistoryEvent event, @Nullable JobHistoryEvent laterEnd) {

  /** Keeps the order of the events. */
  static List<HistoryEntry> of(List<JobHistoryEvent> events) {
    List<JobHistoryEvent> abandoned =
        events.stream().filter(event -> event.kind() == Kind.ABANDONED).toList();
    List<HistoryEntry> entries = new ArrayList<>(events.size());
    // Few histories have an abandoned run, and an overview has thousands.
    List<JobHistoryEvent> laterEnds =
        abandoned.isEmpty()
            ? List.of()
            : events.stream()
                .filter(end -> abandoned.stream().anyMatch(run -> ends(end, run)))
                .toList();
    for (JobHistoryEvent event : events) {
      if (laterEnds.isEmpty()) {
        entries.add(new HistoryEntry(event, null));
      } else if (!laterEnds.contains(event)) {
        entries.add(
            new HistoryEntry(
                event,
                laterEnds.stream().filter(end -> ends(end, event)).findFirst().orElse(null)));
      }
    }
    return entries;
  }

  /** A sum of successes stands for further runs, so it keeps its own entry. */
  private static boolean ends(JobHistoryEvent end, JobHistoryEvent abandoned) {
    return abandoned.kind() == Kind.ABANDONED
        && (end.kind() == Kind.SUCCEEDED || end.kind() == Kind.FAILED)
        && end.count() == 1
        && end.attempt() == abandoned.attempt()
        && end.time().equals(abandoned.time())
        && end.replica().equals(abandoned.replica());
  }

  boolean isRun() {
    return !event.kind().isAction() && event.kind() != Kind.MISSED;
  }

  /** Returns whether this is the run of that claim. */
  boolean isOf(JobRecord.Claim claim) {
    return isRun()
        && event.time().equals(claim.started().truncatedTo(ChronoUnit.MILLIS))
        && event.attempt() == claim.attempt();
  }

  /** Returns the event that tells how the run's code has ended, as far as that is known. */
  JobHistoryEvent end() {
    return Objects.requireNonNullElse(laterEnd, event);
  }

  @Nullable Duration duration() {
    return end().duration();
  }

  /** Returns the exception if there is one, and otherwise the cause. */
  String detail() {
    return end().detail().isEmpty() ? event.detail() : end().detail();
  }
}
