package io.election.client;

import io.election.api.Leader;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.client.NodeException.Problem;
import io.election.client.internal.elections.ForbiddenNameException;
import io.election.client.internal.elections.SessionKeeper;
import io.election.fixtures.nodes.ScriptedLeader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;

/** Connects a client to a scripted leader. */
public record ScriptedLine(ScriptedLeader leader) implements SessionKeeper.Line {

  @Override
  public NamedResponse ask(NamedRequest request) throws NodeException, ForbiddenNameException {
    try {
      return leader.ask(request);
    } catch (UncheckedIOException silent) {
      throw new NodeException(URI.create("http://n1:1"), Problem.NO_ANSWER, "connection refused");
    } catch (SecurityException forbidden) {
      throw new ForbiddenNameException(forbidden.getMessage(), "not yours");
    }
  }

  @Override
  public Optional<Leader> leaderOf(String name) {
    return leader.leaderOf(name);
  }
}
