package io.election.tasks.internal.calls;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.engine.loop.Container;
import io.election.tasks.schedule.RunLock;
import io.election.tasks.schedule.RunLock.Need;
import io.election.tasks.schedule.RunLock.Place;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NameLockTest {

  /** Rule O9. Nothing wakes an idle lock for a job that already needs the name. */
  @Test
  void aRestThatEndsDuringATurnIsFollowedByARequest() {
    Campaign campaign = new Campaign();
    NameLock lock = new NameLock("stock", campaign, Container.NONE);
    RunLock.Entrant job = lock.runs().join(() -> {});
    job.update(Place.HERE, Need.NAME, RunLock.NO_RECORD);
    campaign.now = SECONDS.toNanos(30);
    job.update(Place.NOWHERE, Need.NAME, RunLock.NO_RECORD);
    assertThat(campaign.isAsking).as("asks during its rest").isFalse();

    campaign.stallNanos = Turns.REST_NANOS;
    if (lock.turn() != NameLock.IDLE) {
      lock.turn();
    }

    assertThat(campaign.isAsking).as("asks after its rest").isTrue();
  }

  /** Its process stalls after each reading of the clock. */
  private static final class Campaign implements NameCampaign {
    long now;
    long stallNanos;
    boolean isAsking;

    @Override
    public long nanos() {
      long read = now;
      now += stallNanos;
      return read;
    }

    @Override
    public void ask(boolean isNeeded) {
      isAsking = isNeeded;
    }

    @Override
    public boolean isKept() {
      return false;
    }

    @Override
    public boolean isOver() {
      return false;
    }

    @Override
    public boolean isReleased() {
      return !isAsking;
    }

    @Override
    public void lookUp() {}

    @Override
    public Optional<SeenHolder> holder() {
      return Optional.empty();
    }

    @Override
    public boolean isOwn(Leader holder) {
      return false;
    }

    @Override
    public boolean wasGivenUp(long token) {
      return false;
    }

    @Override
    public Optional<String> trouble() {
      return Optional.empty();
    }

    @Override
    public long leaseNanos() {
      return SECONDS.toNanos(5);
    }

    @Override
    public void wake() {}
  }
}
