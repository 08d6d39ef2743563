package io.election.tasks.schedule;

import io.election.api.internal.RetiredRecords;
import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a job's state when its id changes (rule J18). The id has the bean's name only while the
 * class has several beans, and numbers the schedules of a method, so a deployment can move it.
 *
 * @param records those that may have been the job's
 * @param unused those of them that no job of this replica uses any longer
 */
public record FormerRecords(List<JobRecord> records, List<JobStore.Found> unused) {

  /** For a job that finds its own record. */
  public static final FormerRecords NONE = new FormerRecords(List.of(), List.of());

  /** Returns whether the entry under a job's id is missing, or was written for another schedule. */
  public static boolean areNeeded(JobSpec job, JobStore.@Nullable Entry own) {
    return own == null
        || (own instanceof JobStore.Found found
            && !found.record().schedule().equals(job.scheduleText()));
  }

  /**
   * Returns the stored ids that differ from a job's only by a bean's name or a number.
   *
   * @param bean the name that the job's id would have beside other beans
   */
  public static List<String> candidates(JobSpec job, String bean, Set<String> stored) {
    String base = job.baseId();
    String own = words(job.qualifier());
    // The plain id is known even where the store cannot be listed.
    Set<String> ids = new TreeSet<>(Set.of(JobSpec.storableKey(base)));
    for (String id : stored) {
      if (id.startsWith(base) && id.startsWith("/", base.length())) {
        String other = words(id.substring(base.length() + 1));
        if (own.endsWith(other) || other.equals(" " + bean + own)) {
          ids.add(id);
        }
      }
    }
    ids.remove(job.id());
    return List.copyOf(ids);
  }

  /** Returns a qualifier without its number, and with a space before each word. */
  private static String words(String qualifier) {
    return (" " + qualifier).replaceFirst(" [0-9]*$", "");
  }

  /**
   * Chooses among the entries of the candidates.
   *
   * @param declared the jobs of this replica, by id
   */
  public static FormerRecords choose(
      JobSpec job,
      boolean hasRecord,
      Collection<JobStore.Entry> entries,
      Map<String, JobSpec> declared) {
    List<JobRecord> present = new ArrayList<>();
    List<JobRecord> replaced = new ArrayList<>();
    List<JobStore.Found> unused = new ArrayList<>();
    for (JobStore.Entry entry : entries) {
      if (entry instanceof JobStore.Found found) {
        JobRecord record = found.record();
        JobSpec user = declared.get(record.id());
        boolean isReplaced = isReplaced(record);
        String schedule = RetiredRecords.scheduleOf(record);
        boolean fits =
            schedule.equals(job.scheduleText())
                || (!hasRecord && user == null && record.id().equals(job.baseId()));
        if (fits && (user == null || !user.scheduleText().equals(schedule))) {
          (isReplaced ? replaced : present).add(record);
          if (user == null && !isReplaced) {
            unused.add(found);
          }
        }
      }
    }
    return new FormerRecords(present.isEmpty() ? replaced : present, unused);
  }

  /** Returns a job's record with their pauses, and with the latest claim and its plan. */
  JobRecord passOnTo(JobRecord own, Instant now) {
    JobRecord latest =
        Collections.max(
            records, Comparator.comparing(FiringPlan::lastDue).thenComparing(JobRecord::id));
    // A record of another schedule may have later claims, without knowing more about this one.
    Instant known =
        isReplaced(own) || latest.nextDue() == null ? FiringPlan.lastDue(latest) : latest.nextDue();
    JobRecord source = FiringPlan.lastDue(own).isAfter(known) ? own : latest;
    Instant next = source.nextDue();
    boolean isOutdated =
        isReplaced(source) && next != null && next.isBefore(now.minus(JobSpec.USUAL_CATCH_UP));
    return new JobRecord(
        own.id(),
        RetiredRecords.scheduleOf(source),
        isOutdated ? null : next,
        source.claim(),
        null,
        source.run() == null ? source.result() : null,
        source.lastSuccess(),
        (own.paused() && (source.equals(own) || isReplaced(latest)))
            || records.stream().anyMatch(JobRecord::paused),
        own.runRequested() || source.runRequested());
  }

  /** Marks an unused record. After a rollback, its job inherits in turn. */
  static JobRecord replace(JobRecord unused) {
    return unused.withPlan(
        JobSpec.storable(StoredTexts.REPLACED + RetiredRecords.scheduleOf(unused)),
        unused.nextDue());
  }

  /** Returns whether the job of a record goes on under another id. */
  public static boolean isReplaced(JobRecord record) {
    return record.schedule().startsWith(StoredTexts.REPLACED);
  }
}
