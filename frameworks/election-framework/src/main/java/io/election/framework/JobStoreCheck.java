package io.election.framework;

import io.election.api.Leader;
import io.election.api.internal.RetiredRecords;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.api.thread.DaemonThreads;
import io.election.framework.admin.LeaderAdmin;
import io.election.framework.jobs.JobGuards;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.SharedRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the job store at the start whether the jobs can use it. Only an answer refuses the start: a
 * server that is down may come back, and the jobs wait for it.
 *
 * @param jobs each with the name of its election
 */
record JobStoreCheck(JobStore store, LeaderAdmin leaders, List<JobSpec> jobs) {

  /** A call lasts up to half of the ttl, which may be too long for a start. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  /** Rights seldom differ between jobs, and Kubernetes reads this many at once. */
  private static final int SAMPLE = 8;

  private static final int LOOKS_IN_A_TTL = 5;

  /** J19: refuses a store that refuses the jobs, while the same server grants their leases. */
  void requireAccess() {
    Optional<String> refusal = ask(this::refusal);
    if (refusal.isPresent()) {
      throw new StartRefusedException("the jobs cannot use their store: %s", refusal.get());
    }
  }

  private Optional<String> refusal() throws LeaseException {
    try {
      store.read(jobs.stream().map(JobSpec::id).distinct().limit(SAMPLE).toList());
      return Optional.empty();
    } catch (LeaseException failure) {
      if (!failure.isPermanent()) {
        throw failure;
      }
      // If the leases fail too, a migration may yet bring both tables, or the rights to them.
      leaders.read(jobs.get(0).election());
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  /**
   * J21: refuses a job of a named election whose former record a live leader of the default
   * election uses. A moved job and the job of another role look alike then.
   *
   * @param hold hears of those jobs before it waits a ttl, in which a dead leader's lease expires
   */
  void requireNoNamesake(Duration ttl, Consumer<List<JobSpec>> hold) {
    String home = leaders.defaultName();
    Set<String> own = jobs.stream().map(JobSpec::id).collect(Collectors.toSet());
    List<JobSpec> named =
        jobs.stream()
            .filter(job -> !own.contains(job.idIn(home)) && !job.schedule().isLocal())
            .toList();
    List<JobSpec> shared =
        named.isEmpty() ? List.of() : ask(() -> inUse(named)).orElseGet(List::of);
    if (shared.isEmpty()) {
      return;
    }
    hold.accept(shared);
    if (staysLed(ttl)) {
      JobSpec job = shared.get(0);
      throw new StartRefusedException(
          "job %s would share its firings with %s, which a running replica has; if the job has moved from that election, set %s=true, and if that is another job, set %s=false",
          job.id(), job.idIn(home), JobGuards.SHARE_KEY, JobGuards.SHARE_KEY);
    }
  }

  private Optional<List<JobSpec>> inUse(List<JobSpec> named) throws LeaseException {
    String home = leaders.defaultName();
    Map<String, JobStore.Entry> found =
        store.read(
            named.stream().flatMap(job -> Stream.of(job.id(), job.idIn(home))).distinct().toList());
    List<SharedRecord> records =
        named.stream()
            .flatMap(
                job ->
                    Stream.ofNullable(record(found, job.idIn(home)))
                        .map(former -> new SharedRecord(job, record(found, job.id()), former)))
            .filter(both -> both.applies() && !RetiredRecords.isRetired(both.former()))
            .toList();
    return (records.isEmpty() ? Optional.<Leader>empty() : otherLeader())
        .map(
            leader ->
                records.stream()
                    .filter(both -> isUsedBy(leader, both))
                    .map(SharedRecord::job)
                    .toList());
  }

  private static @Nullable JobRecord record(Map<String, JobStore.Entry> found, String id) {
    return found.get(id) instanceof JobStore.Found valid ? valid.record() : null;
  }

  /**
   * A leader may not have run a daily job yet, so any leader counts while the named job is new.
   * Later, that leader may be a replica whose job has moved.
   */
  private static boolean isUsedBy(Leader leader, SharedRecord both) {
    JobRecord.Claim claim = both.former().claim();
    return both.own() == null
        || (claim != null && both.isOfFormerElection(claim) && claim.token() == leader.term());
  }

  private Optional<Leader> otherLeader() throws LeaseException {
    String home = leaders.defaultName();
    return Optional.ofNullable(leaders.read(home).holder()).filter(any -> !leaders.holds(home));
  }

  /** Only an answer shows that the leader has gone. */
  private boolean staysLed(Duration ttl) {
    try {
      for (int look = 0; look <= LOOKS_IN_A_TTL; look++) {
        Thread.sleep(ttl.dividedBy(LOOKS_IN_A_TTL).toMillis());
        if (ask(() -> Optional.of(otherLeader().isEmpty())).orElse(false)) {
          return false;
        }
      }
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns nothing if the server fails or is late. The jobs report that themselves. */
  private static <T> Optional<T> ask(Callable<Optional<T>> question) {
    FutureTask<Optional<T>> answer = new FutureTask<>(question);
    DaemonThreads.named("election-job-check", answer).start();
    try {
      return answer.get(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException unanswered) {
      return Optional.empty();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
