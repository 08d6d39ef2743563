package org.acme.tickets;

import io.election.api.Election;
import io.election.api.Elections;
import java.time.Duration;
import java.util.List;

/** A wrapper that notes calls. It leaves {@code callExclusively} to the default methods. */
record AuditedElections(Elections inner, List<String> audit) implements Elections {

  @Override
  public Election election(String name) {
    audit.add("enter " + name);
    return new WrappedElection(inner.election(name));
  }

  @Override
  public void leave(String name) {
    audit.add("leave " + name);
    inner.leave(name);
  }

  @Override
  public boolean runExclusively(String name, Runnable task) {
    audit.add("lock " + name);
    return inner.runExclusively(name, task);
  }

  @Override
  public boolean runExclusively(String name, Duration wait, Runnable task) {
    audit.add("lock " + name + " within " + wait);
    return inner.runExclusively(name, wait, task);
  }
}
