package io.election.framework.internal.elections;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.lease.BackendElections;
import io.election.engine.loop.Container;
import io.election.framework.calls.internal.ClientLocks;
import java.util.Optional;
import java.util.function.Supplier;

/** The named elections on a backend, which also tell an application about their server. */
public final class RestartableBackendElections extends RestartableElections
    implements BackendElections {

  private volatile Optional<BackendElections> server = Optional.empty();

  public RestartableBackendElections(ClientLocks entrance, Container container) {
    super(entrance, container);
  }

  @Override
  public synchronized void attach(Supplier<Elections> started) {
    server = Optional.of((BackendElections) started.get());
    super.attach(started);
  }

  @Override
  public Election observedElection(String name) {
    if (!staysOut) {
      server.ifPresent(started -> started.observedElection(name));
    }
    return election(name);
  }

  @Override
  public String description() {
    return server.map(BackendElections::description).orElse("the application has not started");
  }

  @Override
  public Optional<String> trouble() {
    return server.flatMap(BackendElections::trouble);
  }
}
