package org.acme.tickets;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.LeadershipAcquired;
import io.election.api.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Stands in for Election where there is one replica. One class implements three interfaces, so
 * their default methods must never collide.
 */
final class Alone implements Elections, Election, Leadership {

  @Override
  public Election election(String name) {
    return this;
  }

  @Override
  public void leave(String name) {}

  @Override
  public boolean isLeader() {
    return true;
  }

  @Override
  public Optional<Leadership> leadership() {
    return Optional.of(this);
  }

  @Override
  public Optional<Leader> leader() {
    return Optional.of(new Leader("alone", "", term(), Instant.EPOCH));
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) {
    return leadership();
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    return CompletableFuture.completedFuture(this);
  }

  @Override
  public Registration runAsLeader(LeaderTask task, LeaderTask.OnFailure onFailure) {
    try {
      task.run(this);
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
    return () -> {};
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    listener.accept(new LeadershipAcquired(1, this, Instant.EPOCH));
    return () -> {};
  }

  @Override
  public long term() {
    return 7;
  }

  @Override
  public Duration remaining() {
    return Duration.ofDays(1);
  }
}
