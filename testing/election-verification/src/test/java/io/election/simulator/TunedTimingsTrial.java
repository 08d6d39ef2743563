package io.election.simulator;

import io.election.api.transport.PromiseRequest;
import io.election.engine.Timings;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Chaos in a cluster whose leader has had the time to shorten its promises, and in which some
 * members have fixed timings. Whatever is chosen then is safe (rules A1, D3, L5).
 */
public final class TunedTimingsTrial implements Trial {

  private static final Duration TIME_TO_TUNE = Duration.ofSeconds(150);

  /** How many times as long as the configured timeout a tuned one may be, and as short. */
  private static final int RANGE = 3;

  @Override
  public Outcome run(SplittableRandom random, Onlookers onlookers) {
    SimulatedCluster cluster = new SimulatedCluster(drawn(random), random.split(), onlookers);
    startAndTune(cluster, random);
    Chaos chaos = new Chaos(cluster, random.split());
    return ChaosTrial.endure(
        cluster, chaos, random.split(), RANGE * ChaosTrial.TIMEOUTS_TO_CONVERGE);
  }

  static Setting drawn(SplittableRandom random) {
    return Stream.generate(() -> Setting.drawn(random))
        .filter(TunedTimingsTrial::leavesRoom)
        .findFirst()
        .orElseThrow();
  }

  /** Gives most nodes tuned timings, and runs the cluster until its leader has shortened them. */
  static void startAndTune(SimulatedCluster cluster, SplittableRandom random) {
    Setting setting = cluster.setting();
    Duration usual = setting.timings().timeoutMin();
    for (SimulatedNode node : cluster.nodes()) {
      if (random.nextInt(4) > 0) {
        node.retime(tuned(setting.timings(), usual.dividedBy(RANGE), usual.multipliedBy(RANGE)));
      }
    }
    cluster.start();
    cluster.run(TIME_TO_TUNE.toNanos());
  }

  /** The same timings to begin with, and then tuned between these bounds. */
  static Timings tuned(Timings first, Duration floor, Duration ceiling) {
    return new Timings(
        first.heartbeatInterval(),
        first.timeoutMin(),
        first.timeoutMax(),
        first.rpcTimeout(),
        first.maxClockDrift(),
        ceiling,
        floor,
        first.drainTimeout());
  }

  /** Minutes take few steps, and there are longer promises. */
  private static boolean leavesRoom(Setting setting) {
    return setting.timeoutMinNanos() >= 1_000_000_000
        && RANGE * setting.timeoutMinNanos() <= PromiseRequest.LONGEST.toNanos();
  }
}
