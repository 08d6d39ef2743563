package org.acme.gateway;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.Registration;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Passes on the methods of 0.7.0. */
record WrappedElection(Election inner) implements Election {

  @Override
  public boolean isLeader() {
    return inner.isLeader();
  }

  @Override
  public Optional<Leadership> leadership() {
    return inner.leadership();
  }

  @Override
  public Optional<Leader> leader() {
    return inner.leader();
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    return inner.awaitLeadership(timeout);
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    return inner.whenLeader();
  }

  @Override
  public Registration runAsLeader(LeaderTask task, LeaderTask.OnFailure onFailure) {
    return inner.runAsLeader(task, onFailure);
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    return inner.subscribe(listener);
  }

  @Override
  public void yieldLeadership() {
    inner.yieldLeadership();
  }
}
