package io.election.api.lease;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of one job.
 *
 * <p>A run does not wait until its event is stored, so a crash can lose the latest events. A stop
 * waits up to 10 seconds for them. A change by SQL leaves no event, and neither does a firing that
 * is skipped because of a pause or a long run. If an interval job fires more than once a second,
 * one event stands for up to an hour of successful runs. A job whose id changes begins a new
 * history.
 *
 * @param events the oldest first
 * @param isStored false if it has only what one replica has seen since its start
 * @param note one line that says why events may be missing; otherwise null
 */
public record JobHistory(List<JobHistoryEvent> events, boolean isStored, @Nullable String note) {

  /** A history keeps this many of its latest events. */
  public static final int MOST_EVENTS = 20;

  /**
   * It also keeps this many of its latest failures, abandoned runs and misses, and always its
   * latest miss, at any age.
   */
  public static final int MOST_TROUBLES = 5;

  /** A stored history without events. */
  public static final JobHistory EMPTY = new JobHistory(List.of(), true, null);

  /** Copies the list. */
  public JobHistory {
    events = List.copyOf(events);
  }

  /**
   * Returns this history with further events, and without those that are {@linkplain
   * JobHistoryEvent#replaces replaced} or beyond its bounds. The order of arrival decides, so a
   * wrong clock displaces nothing.
   */
  public JobHistory plus(List<JobHistoryEvent> later) {
    List<JobHistoryEvent> all = new ArrayList<>(events);
    for (JobHistoryEvent event : later) {
      all.removeIf(event::replaces);
      all.add(event);
    }
    int troubles = 0;
    int misses = 0;
    int firstRecent = all.size() - MOST_EVENTS;
    for (int index = all.size() - 1; index >= 0; index--) {
      JobHistoryEvent.Kind kind = all.get(index).kind();
      boolean isKeptTrouble = kind.isTrouble() && ++troubles <= MOST_TROUBLES;
      boolean isLatestMiss = kind == JobHistoryEvent.Kind.MISSED && ++misses == 1;
      if (index < firstRecent && !isKeptTrouble && !isLatestMiss) {
        all.remove(index);
      }
    }
    return new JobHistory(all, isStored, note);
  }
}
