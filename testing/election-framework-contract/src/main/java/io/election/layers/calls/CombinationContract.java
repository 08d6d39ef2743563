package io.election.layers.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.Exclusive;
import io.election.api.log.QueuedLogger;
import io.election.fixtures.servers.SqlServer;
import io.election.layers.JobBackend;
import io.election.layers.calls.Combination.End;
import io.election.layers.calls.Combination.Entrance;
import io.election.layers.calls.Combination.Moment;
import io.election.layers.calls.Combination.Shape;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Plays combinations of calls and runs in one application, from its start to its stop. The
 * application has the {@link #KEYS}, a {@link JobBackend}, {@link OuterLocks}, and the {@link
 * #lanes}.
 *
 * <p>By default it plays each valid pair of values. With {@code -Dcombinations.seed=N} it plays a
 * random mixture, and with {@code -Dcombinations.only='TEXT'} the one case of a failure. {@code
 * -Dcombinations.database=POSTGRESQL} or {@code MARIADB} replaces the framework's {@link
 * #database}.
 */
public abstract class CombinationContract {
  static final Duration TTL = Duration.ofSeconds(3);
  static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

  /** The application's configuration. */
  public static final Map<String, String> KEYS =
      Map.of(
          "election.engine",
          "own-jobs",
          "election.client.ttl",
          TTL.toSeconds() + "s",
          "election.drain-timeout",
          DRAIN_TIMEOUT.toSeconds() + "s",
          "election.schedule.max-clock-skew",
          "0s");

  /** A mixture has so many cases of each moment for each lane. */
  private static final Map<Moment, Integer> MIXTURE =
      Map.of(Moment.START, 1, Moment.STEADY, 12, Moment.OUTAGE, 4, Moment.STOP, 1);

  private final List<History> played = new CopyOnWriteArrayList<>();
  private final List<Combination> pending = new ArrayList<>();
  private @Nullable Stage stage;
  private volatile String url = "";

  /** Returns the kind of server that has the application's data by default. */
  protected abstract SqlServer.Kind database();

  /** Returns the JDBC URL of the application's data. */
  protected final String url() {
    return url;
  }

  /** Starts the application, and runs the action as soon as a web server would serve. */
  protected abstract void start(Runnable whenServing);

  /**
   * Stops the application.
   *
   * @param serving stands for a web server that waits for its requests
   */
  protected abstract void stop(Runnable serving);

  /** Returns whether requests still come when the framework has reported the stop. */
  protected abstract boolean servesDuringStop();

  /** Returns the bean of this type, as the application would inject it. */
  protected abstract <T> T bean(Class<T> type);

  /** Returns the lanes, which are nested in the test. No name is a part of another one. */
  protected final List<Class<? extends Lane>> lanes() {
    return Stream.of(getClass().getDeclaredClasses())
        .filter(type -> type.isAnnotationPresent(Exclusive.class))
        .<Class<? extends Lane>>map(type -> type.asSubclass(Lane.class))
        .toList();
  }

  /** Returns what this framework lacks. */
  protected abstract List<LeftOut> leftOut();

  /** Runs work in a transaction of the calling thread, and commits it unless the work throws. */
  protected void inTransaction(Consumer<Connection> work) {
    ThreadTransactions.run(url, work);
  }

  /** Returns whether {@link #inTransaction} uses a real one, which knows the isolation. */
  protected boolean hasTransactionManager() {
    return false;
  }

  /** Returns whether a lane has an annotated job of this shape, whose id is the shape's name. */
  protected boolean hasJob(String lane, Shape shape) {
    return true;
  }

  /** Calls the fenced method of a lane, which blocks. */
  protected void fenced(Lane lane, Call call) {
    throw new UnsupportedOperationException("leave out the fence");
  }

  /**
   * Returns what makes the calls of one case, if only this framework has their shape. It subscribes
   * to a publisher, and cancels that when its result is cancelled.
   */
  protected Function<Call, CompletableFuture<?>> caller(Lane lane, Combination combination) {
    return call -> {
      throw new UnsupportedOperationException("leave out " + combination.shape());
    };
  }

  @Test
  @Timeout(1800)
  public void everyCombinationKeepsTheInvariants() throws IOException, SQLException {
    Long seed = Long.getLong("combinations.seed");
    List<String> violations = violations();
    assertThat(violations)
        .withFailMessage("with the seed %s:%n%s", seed, String.join("\n", violations))
        .isEmpty();
    if (seed == null) {
      assertThat(pending).as("the cases that found no lane").isEmpty();
    }
  }

  /** Plays the cases that the system properties choose, and returns a line for each violation. */
  final List<String> violations() throws IOException, SQLException {
    return playPlan().stream().flatMap(history -> violations(history).stream()).toList();
  }

  private static List<String> violations(History history) {
    List<String> violations = new ArrayList<>(Checker.judge(history));
    DataChecker.judge(history).stream()
        .filter(finding -> finding.limit() == null)
        .forEach(finding -> violations.add(finding.text()));
    return violations.stream().map(line -> history.combination + ": " + line).toList();
  }

  private List<History> playPlan() throws IOException, SQLException {
    plan(Long.getLong("combinations.seed"));
    SqlServer.Kind kind =
        SqlServer.Kind.valueOf(System.getProperty("combinations.database", database().name()));
    assumeTrue(kind.isInstalled(), kind + " is not installed");
    try (SqlServer server = SqlServer.start(kind);
        Ledger ledger = new Ledger(server.url())) {
      url = server.url();
      List<CompletableFuture<?>> lanes = new ArrayList<>();
      start(() -> lanes.addAll(playStartAndSteadyCases(ledger)));
      try (Stage running = stage()) {
        lanes.forEach(CompletableFuture::join);
        while (pending.stream().anyMatch(each -> each.moment() == Moment.OUTAGE)) {
          playOutage();
        }
        playStop();
      }
    }
    assertThat(played).isNotEmpty();
    return played;
  }

  private Stage stage() {
    return Objects.requireNonNull(stage);
  }

  private void plan(@Nullable Long seed) {
    String only = System.getProperty("combinations.only");
    Combinations combinations = new Combinations(leftOut());
    if (only != null) {
      Stream.of(only.split(",", -1)).map(Combinations::parse).forEach(pending::add);
    } else if (seed == null) {
      pending.addAll(combinations.pairs());
    } else {
      List<Combination> all = combinations.shuffled(seed);
      for (Moment moment : Moment.values()) {
        all.stream()
            .filter(each -> each.moment() == moment)
            .limit((long) MIXTURE.getOrDefault(moment, 0) * lanes().size())
            .forEach(pending::add);
      }
    }
    // The cases that need a certain lane come first, and then the slow ones.
    pending.sort(
        Comparator.comparing((Combination each) -> each.entrance() != Entrance.ANNOTATED_JOB)
            .thenComparing(each -> each.end() != End.HANGS));
  }

  /** Takes the next case of a moment that a lane can play. */
  private synchronized Optional<Scenario> next(String lane, Moment moment) {
    Optional<Combination> next =
        pending.stream()
            .filter(each -> each.moment() == moment)
            .filter(each -> each.entrance() != Entrance.ANNOTATED_JOB || hasJob(lane, each.shape()))
            .findFirst();
    next.ifPresent(pending::remove);
    return next.map(combination -> new Scenario(stage(), combination, lane));
  }

  private Map<String, Scenario> oneForEachLane(Moment moment) {
    Map<String, Scenario> wave = new HashMap<>();
    for (String lane : stage().lanes.keySet()) {
      next(lane, moment).ifPresent(scenario -> wave.put(lane, scenario));
    }
    return wave;
  }

  /** A case that fails during a pause of the process may have lost its lease, and is repeated. */
  private void play(Scenario scenario) {
    int earlierPauses = stage().pauses.count();
    scenario.play();
    if (stage().pauses.count() == earlierPauses || violations(scenario.history).isEmpty()) {
      played.add(scenario.history);
    } else {
      repeat(scenario.history.combination);
    }
  }

  private synchronized void repeat(Combination combination) {
    if (combination.moment() == Moment.STEADY || combination.moment() == Moment.OUTAGE) {
      pending.add(combination);
    } else {
      QueuedLogger.create()
          .log(Level.WARNING, combination + " is not judged, since the process paused during it");
    }
  }

  private CompletableFuture<?> playAll(List<Scenario> wave) {
    return CompletableFuture.allOf(
        wave.stream()
            .map(each -> CompletableFuture.runAsync(() -> play(each), stage().threads))
            .toArray(CompletableFuture[]::new));
  }

  private static boolean awaitAll(List<Scenario> wave, Predicate<Scenario> condition) {
    return Scenario.await(Duration.ofMinutes(1), () -> wave.stream().allMatch(condition));
  }

  private List<CompletableFuture<?>> playStartAndSteadyCases(Ledger ledger) {
    stage = new Stage(this, ledger);
    Map<String, Scenario> first = oneForEachLane(Moment.START);
    List<CompletableFuture<?>> starts = new ArrayList<>();
    Map<String, CompletableFuture<?>> free = new HashMap<>();
    first.forEach((lane, scenario) -> free.put(lane, playAll(List.of(scenario))));
    // The start goes on after a moment, since a call may rightly wait for its end.
    Scenario.await(
        Duration.ofMillis(500), () -> first.values().stream().allMatch(Scenario::hasFirstAnswer));
    for (String lane : stage().lanes.keySet()) {
      starts.add(
          free.getOrDefault(lane, CompletableFuture.completedFuture(null))
              .thenRunAsync(() -> playSteadyCases(lane), stage().threads));
    }
    return starts;
  }

  private void playSteadyCases(String lane) {
    Scenario.await(stage().lasting::isLeader);
    Stream.generate(() -> next(lane, Moment.STEADY))
        .takeWhile(Optional::isPresent)
        .forEach(scenario -> play(scenario.orElseThrow()));
  }

  private void playOutage() {
    List<Scenario> wave = List.copyOf(oneForEachLane(Moment.OUTAGE).values());
    assertThat(wave).as("the cases of an outage that found a lane").isNotEmpty();
    CompletableFuture<?> ended = playAll(wave);
    awaitAll(wave, each -> each.isReady);
    wave.forEach(each -> each.history.outageAt = System.nanoTime());
    stage().backend.goAway(true);
    boolean haveLapsed = awaitAll(wave, each -> !each.subjectMayWork());
    stage().backend.goAway(false);
    wave.forEach(each -> each.mayGoOn = true);
    ended.join();
    assertThat(haveLapsed).as("the outage ends each lease").isTrue();
  }

  private void playStop() {
    List<Scenario> wave = List.copyOf(oneForEachLane(Moment.STOP).values());
    CompletableFuture<?> ended = playAll(wave);
    awaitAll(wave, each -> each.isReady);
    assertThat(Scenario.await(stage().lasting::isLeader)).as("it leads before the stop").isTrue();
    wave.forEach(each -> each.history.stopAt = System.nanoTime());
    CompletableFuture<?> stopped =
        CompletableFuture.runAsync(
            () -> stop(() -> awaitAll(wave, each -> each.isServed)), stage().threads);
    boolean hasBegun = Scenario.await(() -> !stage().lasting.isLeader());
    wave.forEach(each -> each.mayGoOn = true);
    stopped.join();
    wave.forEach(each -> each.hasApplicationStopped = true);
    ended.join();
    assertThat(hasBegun).as("the first phase of the stop ends the campaigns").isTrue();
  }
}
