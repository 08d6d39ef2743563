package io.election.layers;

import io.election.api.ElectionEvent;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The methods of {@link FrameworkContract}. A framework's subclass is a bean, and calls the {@code
 * on…} methods from its own observers and scheduled methods.
 */
public abstract class ContractWork {

  /** The election of the job that fires each second. */
  public static final String CRON = "cron";

  /** The election of the job that fires at the start and then each day. */
  public static final String DAILY = "daily";

  /** An event of the application. */
  public record Sale() {}

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final List<Instant> cronRuns = new CopyOnWriteArrayList<>();
  private final Set<Long> tickedSeconds = ConcurrentHashMap.newKeySet();
  private final AtomicInteger dailyRuns = new AtomicInteger();

  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void plain() {
    log.add("plain");
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  public CompletionStage<Void> stage() {
    log.add("stage");
    return CompletableFuture.completedFuture(null);
  }

  @LeaderOnly(onFollower = OnFollower.THROW)
  public int value() {
    return 42;
  }

  @LeaderOnly(onFollower = OnFollower.THROW)
  public CompletionStage<String> stageOfValue() {
    return CompletableFuture.completedFuture("value");
  }

  @LeaderOnly(onFollower = OnFollower.THROW)
  public Stream<String> prices() {
    return Stream.of("price");
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void fail() throws IOException {
    throw new IOException("its own");
  }

  @LeaderOnly(value = "report-${region:eu}", onFollower = OnFollower.SKIP)
  public void named() {
    log.add("named");
  }

  /** For an observer of all events that names no election. */
  protected void onEvent(ElectionEvent event) {
    if (event instanceof LeadershipAcquired acquired) {
      events.add("acquired " + acquired.term());
    } else if (event instanceof LeadershipLost lost) {
      events.add("lost " + lost.term());
    }
  }

  /** For an observer of a {@link Sale} with a plain {@code @LeaderOnly}. */
  protected void onSale() {
    log.add("sale");
  }

  /** For a cron job of each second with {@code @LeaderOnly(CRON)}. */
  protected void onCron() {
    cronRuns.add(Instant.now());
  }

  /** For a cron job of each second that runs on every replica. */
  protected void onTick() {
    tickedSeconds.add(Instant.now().getEpochSecond());
  }

  /** For an interval job of 24 hours with {@code @LeaderOnly(DAILY)}. */
  protected void onDaily() {
    dailyRuns.incrementAndGet();
  }

  public List<String> log() {
    return log;
  }

  public List<String> events() {
    return events;
  }

  public List<Instant> cronRuns() {
    return cronRuns;
  }

  public int ticks() {
    return tickedSeconds.size();
  }

  public int dailyRuns() {
    return dailyRuns.get();
  }
}
