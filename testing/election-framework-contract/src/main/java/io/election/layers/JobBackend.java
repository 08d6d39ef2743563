package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.RecordsInMemory;
import io.election.tasks.internal.MemoryJobStore;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** The engine {@code own-jobs}, a bean. A test can read, edit and cut off its job records. */
@Singleton
public class JobBackend implements LeaseBackendFactory {
  private final RecordsInMemory leases = new RecordsInMemory();
  private final MemoryJobStore jobs = new MemoryJobStore();
  private final AtomicInteger calls = new AtomicInteger();
  private final Queue<String> writes = new ConcurrentLinkedQueue<>();
  private volatile boolean isCut;
  private volatile boolean isAway;
  private volatile boolean hasNoStore;

  @Override
  public String name() {
    return "own-jobs";
  }

  @Override
  public LeaseBackend open(LongSupplier clock, Duration ttl) {
    return new RecordBackend(new Leases(), clock);
  }

  /** Returns whether a replica has ever acquired this lease. */
  public boolean hasLease(String name) {
    return !leases.read(List.of(name)).isEmpty();
  }

  /** Returns whether a lease has a holder. */
  public boolean isHeld(String name) {
    return leases.read(List.of(name)).values().stream()
        .anyMatch(lease -> lease.record().holder() != null);
  }

  /** Counts the application's writes of the job records of a name. */
  public long writes(String name) {
    return writes.stream().filter(id -> id.startsWith(name + "/")).count();
  }

  /** Returns a record, and waits until a leader has created it. */
  public JobRecord record(String id) {
    return found(id).record();
  }

  private JobStore.Found found(String id) {
    await(() -> !jobs.read(List.of(id)).isEmpty());
    return (JobStore.Found) Objects.requireNonNull(jobs.read(List.of(id)).get(id));
  }

  /** Changes a record, as another replica would. */
  public void edit(String id, UnaryOperator<JobRecord> change) {
    JobStore.Found found = found(id);
    while (jobs.write(change.apply(found.record()), found.version()).isEmpty()) {
      found = found(id);
    }
  }

  /** Asks for a run as an operator on another replica does, even before the application starts. */
  public void requestRun(String id) {
    JobRecord requested = JobRecord.of(id, "").withFlags(false, true);
    if (jobs.write(requested, JobStore.NO_VERSION).isEmpty()) {
      edit(id, record -> record.withFlags(false, true));
    }
  }

  /** Lets all calls for leases and jobs fail, or work again. */
  public void goAway(boolean fails) {
    isAway = fails;
  }

  private void requireServer() throws LeaseException {
    if (isAway) {
      throw new LeaseException("the server is away", null);
    }
  }

  /** Lets all calls of the job store fail, or work again. The leases stay reachable. */
  public void cut(boolean fails) {
    isCut = fails;
  }

  /** Lets the job store answer that it does not exist, as a database without its table does. */
  public void refuseStore(boolean refuses) {
    hasNoStore = refuses;
  }

  /** Waits until the application has called the job store several more times. */
  public void awaitCalls() {
    int before = calls.get();
    await(() -> calls.get() >= before + 3);
  }

  private final class Jobs implements JobStore {
    @Override
    public Map<String, JobStore.Entry> read(Collection<String> ids) throws LeaseException {
      return reach().read(ids);
    }

    @Override
    public Optional<String> write(JobRecord record, String version) throws LeaseException {
      writes.add(record.id());
      return reach().write(record, version);
    }

    private JobStore reach() throws LeaseException {
      calls.incrementAndGet();
      requireServer();
      if (hasNoStore) {
        throw LeaseException.permanent("the table is missing", null);
      } else if (isCut) {
        throw new LeaseException("the test has cut it off", null);
      }
      return jobs;
    }
  }

  private final class Leases implements LeaseRecords {
    @Override
    public Map<String, Stored> read(Collection<String> names) throws LeaseException {
      requireServer();
      return leases.read(names);
    }

    @Override
    public boolean write(LeaseRecord record, String version) throws LeaseException {
      requireServer();
      return leases.write(record, version);
    }

    @Override
    public Optional<JobStore> jobStore() {
      return Optional.of(new Jobs());
    }

    @Override
    public String description() {
      return "memory";
    }

    @Override
    public void close() {}
  }
}
