package org.acme;

import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A backend with only the methods that the release required. */
record OwnBackend(LeaseBackend server) implements LeaseBackend {

  @Override
  public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl)
      throws LeaseException {
    return server.acquire(names, owner, ttl);
  }

  @Override
  public Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
    return server.renew(grants);
  }

  @Override
  public void release(Collection<Grant> grants) throws LeaseException {
    server.release(grants);
  }

  @Override
  public Optional<Leader> observe(String name) throws LeaseException {
    return server.observe(name);
  }

  @Override
  public void prefer(String name, String candidate) throws LeaseException {
    server.prefer(name, candidate);
  }

  @Override
  public String description() {
    return "own backend";
  }

  @Override
  public void close() {
    server.close();
  }
}
