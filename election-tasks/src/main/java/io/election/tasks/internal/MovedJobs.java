package io.election.tasks.internal;

import io.election.api.internal.FenceStore;
import io.election.api.internal.RetiredRecords;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.SharedRecord;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A job store that shows each {@link SharedRecord} as one record (rule J21). So the leaders of both
 * elections compete for each firing, as an old and a new leader of one election do. A job without a
 * former record costs one further read, once. Safe for use by any thread.
 */
final class MovedJobs implements JobStore {

  /** Joins the versions of both records. */
  private static final String AND = "\n";

  private static final String SWITCH_OFF = "set election.schedule.share-former-records=false";

  /**
   * A job of a named election, which may have had a record in the default one.
   *
   * @param isTaken says whether that record belongs to another job of this replica
   */
  private record Move(JobSpec job, String formerId, BooleanSupplier isTaken) {}

  private record Both(SharedRecord records, String ownVersion, String formerVersion) {
    String version() {
      return ownVersion + AND + formerVersion;
    }
  }

  private final JobStore store;
  private final JobPlatform platform;

  /** By the present id. A move ends for good when its former record is missing or another job's. */
  private final Map<String, Move> moves = new ConcurrentHashMap<>();

  /** The former records that were shared at their latest read. */
  private final Set<String> sharedIds = ConcurrentHashMap.newKeySet();

  /** By the present id, the records that were both paused when they last agreed. */
  private final Map<String, Both> bothPaused = new ConcurrentHashMap<>();

  private final AtomicBoolean hasWarnedOfSharing = new AtomicBoolean();
  private final AtomicBoolean hasWarnedOfNamesake = new AtomicBoolean();
  private final AtomicBoolean hasWarnedOfSchedule = new AtomicBoolean();

  MovedJobs(JobStore store, JobPlatform platform) {
    this.store = store;
    this.platform = platform;
  }

  /** Only the default election is sure to be this application's, so no other one is searched. */
  void declare(JobSpec job, String defaultElection, BooleanSupplier hasNamesake) {
    if (job.election().equals(defaultElection)) {
      String id = job.id();
      moves.values().removeIf(move -> move.formerId().equals(id));
      sharedIds.remove(id);
    } else if (!defaultElection.isEmpty()) {
      moves.put(job.id(), new Move(job, job.idIn(defaultElection), hasNamesake));
    }
  }

  @Override
  public Map<String, JobStore.Entry> read(Collection<String> ids) throws LeaseException {
    Map<String, JobStore.Entry> found = store.read(ids);
    Map<String, Both> shared = readFormer(ids, found);
    if (shared.isEmpty()) {
      return found;
    }
    Map<String, JobStore.Entry> entries = new HashMap<>(found);
    for (Map.Entry<String, Both> each : shared.entrySet()) {
      Both both = passOnResume(each.getKey(), each.getValue());
      JobRecord merged = both.records().merged();
      String own = both.ownVersion();
      // A runner writes the copy by itself.
      if (merged.run() == null && !merged.equals(both.records().own())) {
        own = store.write(merged, own).orElse(own);
      }
      entries.put(
          each.getKey(),
          new JobStore.Found(
              merged, new Both(both.records(), own, both.formerVersion()).version()));
    }
    return entries;
  }

  /**
   * Resumes the second record if an operator has resumed only one, as SQL or an older replica does.
   * The versions tell that from a new pause of one record; without them the job stays paused.
   */
  private Both passOnResume(String id, Both both) throws LeaseException {
    JobRecord own = both.records().own();
    JobRecord former = both.records().former();
    if (own == null || own.paused() == former.paused()) {
      bothPaused.compute(id, (key, earlier) -> own != null && own.paused() ? both : null);
      return both;
    }
    JobRecord paused = own.paused() ? own : former;
    String version = own.paused() ? both.ownVersion() : both.formerVersion();
    Both before = bothPaused.get(id);
    if (before == null
        || !version.equals(own.paused() ? before.ownVersion() : before.formerVersion())) {
      return both;
    }
    store.write(paused.withFlags(false, paused.runRequested()), version);
    // Another replica may have been first, so the result of the write says too little.
    List<String> ids = List.of(id);
    return readFormer(ids, store.read(ids)).getOrDefault(id, both);
  }

  /** It follows the read of the copies, so that no copy seems to be ahead. */
  private Map<String, Both> readFormer(Collection<String> ids, Map<String, JobStore.Entry> copies)
      throws LeaseException {
    List<Move> wanted =
        ids.stream().flatMap(id -> Optional.ofNullable(moves.get(id)).stream()).toList();
    if (wanted.isEmpty()) {
      return Map.of();
    }
    Map<String, JobStore.Entry> former =
        JobReads.unlessRefused(
            () -> store.read(wanted.stream().map(Move::formerId).distinct().toList()), Map.of());
    Map<String, Both> shared = new HashMap<>();
    for (Move move : wanted) {
      String id = move.job().id();
      JobStore.Entry entry = former.get(move.formerId());
      if (entry == null || !isFree(move)) {
        moves.remove(id, move);
      } else if (entry instanceof JobStore.Found found) {
        join(move, copies.get(id), found).ifPresent(both -> shared.put(id, both));
      }
      if (shared.containsKey(id)) {
        sharedIds.add(move.formerId());
      } else {
        sharedIds.remove(move.formerId());
      }
    }
    return shared;
  }

  /** The answer takes a look at all jobs, so it is kept. */
  private boolean isFree(Move move) {
    if (move.isTaken().getAsBoolean()) {
      return false;
    }
    moves.replace(move.job().id(), move, new Move(move.job(), move.formerId(), () -> false));
    return true;
  }

  private Optional<Both> join(Move move, JobStore.@Nullable Entry copy, JobStore.Found former) {
    JobStore.Found own = copy instanceof JobStore.Found found ? found : null;
    SharedRecord records =
        new SharedRecord(move.job(), own == null ? null : own.record(), former.record());
    if (copy == null && !records.hasSameSchedule() && !RetiredRecords.isRetired(former.record())) {
      warnOnce(
          hasWarnedOfSchedule,
          move,
          "takes neither the last run nor a pause from the record %s, which has another schedule");
    }
    if (copy instanceof JobStore.Damaged || !records.applies()) {
      return Optional.empty();
    } else if (records.areOfTwoJobs()) {
      moves.remove(move.job().id());
      warnOnce(
          hasWarnedOfNamesake,
          move,
          "is another job than %s, since each has run the same firing; a replica that starts later"
              + " may take them for one, so "
              + SWITCH_OFF);
      return Optional.empty();
    }
    warnOnce(
        hasWarnedOfSharing,
        move,
        "shares its firings and its pause with its former record %s, so that none runs twice;"
            + " delete that record when you need no rollback any more, or, if it belongs to another job, "
            + SWITCH_OFF);
    return Optional.of(
        new Both(records, own == null ? NO_VERSION : own.version(), former.version()));
  }

  private void warnOnce(AtomicBoolean hasWarned, Move move, String text) {
    if (!hasWarned.getAndSet(true)) {
      platform.log(
          Level.WARNING,
          "job "
              + move.job().id()
              + " "
              + text.replace("%s", move.formerId())
              + ". Further such jobs are not logged",
          null);
    }
  }

  /** If only the first of two writes succeeds, that is like a write whose answer was lost. */
  @Override
  public Optional<String> write(JobRecord record, String version) throws LeaseException {
    if (!version.contains(AND)) {
      return store.write(record, version);
    }
    List<String> id = List.of(record.id());
    Both both = readFormer(id, store.read(id)).get(record.id());
    if (both == null || !both.version().equals(version)) {
      return Optional.empty();
    }
    JobRecord asFormer = both.records().asFormer(record);
    Optional<String> own;
    Optional<String> former;
    if (both.records().writesCopyFirst(record)) {
      own = store.write(record, both.ownVersion());
      former = own.isEmpty() ? own : store.write(asFormer, both.formerVersion());
    } else {
      former = store.write(asFormer, both.formerVersion());
      own = former.isEmpty() ? former : writeCopy(record, both.ownVersion());
    }
    return own.flatMap(first -> former.map(second -> first + AND + second));
  }

  /** A reader may have made the same copy in between. */
  private Optional<String> writeCopy(JobRecord record, String version) throws LeaseException {
    Optional<String> written = store.write(record, version);
    if (written.isEmpty()
        && store.read(List.of(record.id())).get(record.id()) instanceof JobStore.Found found
        && found.record().equals(record)) {
      return Optional.of(found.version());
    }
    return written;
  }

  /**
   * X4: a run of the former election checks only the row of its former id. Its own token plus one
   * refuses it and none of its successors, so no tokens of two elections are compared.
   */
  void fenceFormerRun(FenceStore table, String id, JobRecord.Claim abandoned)
      throws LeaseException, SQLException {
    List<String> ids = List.of(id);
    Both both = moves.containsKey(id) ? readFormer(ids, store.read(ids)).get(id) : null;
    if (both != null && both.records().isOfFormerElection(abandoned)) {
      // If the run was ended before it expired, its leader probably goes on with this token.
      boolean hasExpired = both.records().merged().run() != null;
      table.exclude(
          FenceStore.rowOfJob(both.records().former().id()),
          abandoned.token() + (hasExpired ? 1 : 0));
    }
  }

  @Override
  public Set<String> ids() throws LeaseException {
    return store.ids();
  }

  @Override
  public void scan(Predicate<String> isWanted, BiConsumer<String, JobStore.Entry> visitor)
      throws LeaseException {
    store.scan(
        isWanted,
        (id, entry) ->
            visitor.accept(
                id,
                entry instanceof JobStore.Found found && sharedIds.contains(id)
                    ? new JobStore.Found(SharedRecord.retired(found.record()), found.version())
                    : entry));
  }

  @Override
  public int concurrency() {
    return store.concurrency();
  }

  @Override
  public Optional<JobHistoryStore> history() {
    return store.history();
  }

  @Override
  public Optional<String> location(String id) {
    return store.location(id);
  }
}
