package io.election.client.internal.elections;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.Registration;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** An election as its watcher sees it. It hides the name's lock, so no use makes that lasting. */
record WatchedElection(LeasedElection election) implements Election {

  @Override
  public boolean isLeader() {
    return election.isLeader();
  }

  @Override
  public Optional<Leadership> leadership() {
    return election.leadership();
  }

  @Override
  public Optional<Leader> leader() {
    return election.leader();
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    return election.awaitLeadership(timeout);
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    return election.whenLeader();
  }

  @Override
  public Registration runAsLeader(LeaderTask task, OnFailure onFailure) {
    return election.runWhileHeld(task, onFailure);
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    return election.subscribe(listener);
  }

  @Override
  public void yieldLeadership() {
    election.yieldLeadership();
  }
}
