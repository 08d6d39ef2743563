package io.election.layers;

import io.election.api.Exclusive;
import io.election.api.JobRunEvent;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LockKey;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The guarded methods of {@link KitContract}. Each framework makes a bean of a subclass. */
public class KitWork {

  private final List<JobRunEvent> heard = new CopyOnWriteArrayList<>();

  /** Is called by the subclass, which listens to the framework's events. */
  public void hear(JobRunEvent event) {
    heard.add(event);
  }

  /** Returns the events of the job with this name. */
  public List<JobRunEvent> heardOf(String job) {
    return heard.stream().filter(event -> event.job().endsWith(job)).toList();
  }

  /** Runs work on the leader of the default election. */
  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void lead(Runnable work) {
    work.run();
  }

  /** Runs work under the lock of {@code stock}, and returns its token. */
  @Exclusive("stock")
  public long lock(Runnable work) {
    work.run();
    return LeaderCall.current().token();
  }

  /** Runs work under that lock, unless it is busy. */
  @Exclusive(value = "stock", onBusy = Exclusive.OnBusy.SKIP)
  public void lockOrSkip(Runnable work) {
    work.run();
  }

  /** Runs work under a key of {@code shelf}. */
  @Exclusive("shelf")
  public void lockKey(@LockKey int shelf, Runnable work) {
    work.run();
  }
}
