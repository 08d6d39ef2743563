package io.election.engine.driver;

import io.election.api.Impediment;
import io.election.api.Role;
import io.election.api.internal.LeadershipView;
import io.election.api.internal.LeadershipView.Glance;
import io.election.engine.View;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the loop published last, read together with the clock at each call (rule L2). The loop's
 * thread alone publishes; any thread looks.
 *
 * <p>Within a term all of them see one stretch of leadership (rule D12): whoever finds that the
 * lease is over marks it so before anybody is told, and the loop, which may have stood still while
 * it renewed the lease, finds the mark when it publishes.
 */
public final class PublishedView implements LeadershipView {

  private final LongSupplier clock;
  private final InstantSource wallClock;
  private final AtomicReference<Snapshot> snapshot;
  private volatile @Nullable Impediment stall;
  private volatile boolean isWithdrawn;
  private volatile boolean isDraining;
  private volatile long drainLeaseUntilNanos = View.NO_LEASE;

  /** What the loop has put there; others put in its place only the same with its lease over. */
  private Snapshot published;

  /** A view, and since when its leader has been known. */
  private record Snapshot(View view, Instant leaderSince) {

    Snapshot withLeaseOver() {
      return new Snapshot(view.withLeaseOver(), leaderSince);
    }
  }

  /**
   * What is seen at one instant.
   *
   * @param view has a lease only if that runs at this instant
   * @param leaderSince since when its leader has been known
   * @param atNanos the instant
   */
  public record Sight(View view, Instant leaderSince, long atNanos) {

    public boolean leads() {
      return view.hasLease();
    }

    public Duration leaseRemaining() {
      return leads() ? Duration.ofNanos(view.leaseUntilNanos() - atNanos) : Duration.ZERO;
    }
  }

  public PublishedView(LongSupplier clock, InstantSource wallClock, View first) {
    this.clock = clock;
    this.wallClock = wallClock;
    this.published = new Snapshot(first, wallClock.instant());
    this.snapshot = new AtomicReference<>(published);
  }

  /**
   * Comes before the effects of the step that led to this view are carried out.
   *
   * @return whether somebody has seen the lease of its term over: then it is shown without a lease
   */
  boolean publish(View view) {
    View before = published.view();
    boolean sameTerm = view.term() == before.term();
    boolean sameLeader = sameTerm && Objects.equals(view.leaderId(), before.leaderId());
    Snapshot next = new Snapshot(view, sameLeader ? published.leaderSince() : wallClock.instant());
    boolean marked = !snapshot.compareAndSet(published, next);
    boolean seenOver = marked && sameTerm && view.hasLease();
    published = seenOver ? next.withLeaseOver() : next;
    if (marked) {
      // Nobody swaps what has no lease.
      snapshot.set(published);
    }
    return seenOver;
  }

  /**
   * Leads no more and knows nobody who does, whatever was published last.
   *
   * @param failure why; null if the node was told to stop
   */
  void withdraw(@Nullable String failure) {
    drainLeaseUntilNanos = View.NO_LEASE;
    publish(published.view().withoutLeadership(failure == null ? null : stalledBy(failure)));
    isWithdrawn = true;
  }

  /**
   * The loop's thread is stuck, or goes on. For any thread to call.
   *
   * @param why null if it goes on
   */
  public void stalled(@Nullable String why) {
    stall = why == null ? null : stalledBy(why);
  }

  /** For the loop's thread, after each step. */
  public void draining(boolean now) {
    isDraining = now;
  }

  /** Comes before {@link #publish}, so that work sees no gap when a drain begins. */
  void drainLease(long untilNanos) {
    drainLeaseUntilNanos = untilNanos;
  }

  @Override
  public boolean covers(long term) {
    return LeadershipView.super.covers(term)
        || (drainLeaseUntilNanos > clock.getAsLong() && view().term() == term);
  }

  public boolean isDraining() {
    return isDraining && view().role() == Role.LEADER;
  }

  private static Impediment stalledBy(String why) {
    return new Impediment(Impediment.Kind.STALL, why);
  }

  /** Why this node takes no part at present; null if it does. */
  public @Nullable Impediment impediment() {
    Impediment stalled = stall;
    return stalled == null || isWithdrawn ? view().impediment() : stalled;
  }

  /** What was published last, or the same with its lease seen over. */
  public View view() {
    return Objects.requireNonNull(snapshot.get()).view();
  }

  public Sight look() {
    while (true) {
      Snapshot seen = Objects.requireNonNull(snapshot.get());
      // The clock last: a pause between the two readings can then only turn true into false.
      long now = clock.getAsLong();
      if (!seen.view().hasLease() || seen.view().leadsAt(now)) {
        return new Sight(seen.view(), seen.leaderSince(), now);
      }
      // Then it is looked at again: the loop may have published meanwhile.
      snapshot.compareAndSet(seen, seen.withLeaseOver());
    }
  }

  /** Whether this node leads at this instant. */
  public boolean isLeader() {
    return look().leads();
  }

  @Override
  public Glance glance() {
    Sight sight = look();
    View view = sight.view();
    return new Glance(view.term(), view.leaseUntilNanos(), sight.leads(), sight.atNanos());
  }
}
