package io.election.layers;

import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.BackendLink;
import io.election.contracts.lease.RecordsInMemory;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/**
 * The engine {@code own-followed}, a bean. It has only the required methods of a backend, so its
 * candidates learn nothing from their own reads, as on Raft.
 */
@Singleton
public class FollowedBackend implements LeaseBackendFactory {
  /** The server, which the application's rivals share. */
  public final RecordsInMemory records = new RecordsInMemory();

  /** The application's connection. */
  public final BackendLink link = new BackendLink();

  private final Queue<String> lookUps = new ConcurrentLinkedQueue<>();

  @Override
  public String name() {
    return "own-followed";
  }

  @Override
  public LeaseBackend open(LongSupplier clock, Duration ttl) {
    return link.to(new Plain(new RecordBackend(records, clock), lookUps));
  }

  /** Returns how often the application has looked up the leader of a name. */
  public long lookUps(String name) {
    return lookUps.stream().filter(name::equals).count();
  }

  private record Plain(LeaseBackend full, Queue<String> lookUps) implements LeaseBackend {
    @Override
    public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl)
        throws LeaseException {
      return full.acquire(names, owner, ttl);
    }

    @Override
    public Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
      return full.renew(grants);
    }

    @Override
    public void release(Collection<Grant> grants) throws LeaseException {
      full.release(grants);
    }

    @Override
    public Optional<Leader> observe(String name) throws LeaseException {
      lookUps.add(name);
      return full.observe(name);
    }

    @Override
    public void prefer(String name, String candidate) throws LeaseException {
      full.prefer(name, candidate);
    }

    @Override
    public String description() {
      return full.description();
    }

    @Override
    public void close() {
      full.close();
    }
  }
}
