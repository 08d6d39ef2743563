package io.election.quarkus.deployment;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.layers.calls.Call;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The combinations with {@code @LeaderOnly} and the key. */
class CallCombinationsTest extends QuarkusCombinations {

  @RegisterExtension static final QuarkusUnitTest APPLICATION = application(KEYS);

  @Singleton
  @LeaderOnly("lane-a")
  static class LaneA extends QuarkusLane {
    @Scheduled(cron = RARELY)
    @JobOptions(id = "BLOCKING")
    void job() {
      Call.ofThisRun().block();
    }
  }

  @Singleton
  @LeaderOnly("lane-b")
  static class LaneB extends QuarkusLane {
    @Scheduled(cron = RARELY)
    @JobOptions(id = "FUTURE")
    CompletionStage<Void> job() {
      return Call.ofThisRun().start();
    }
  }

  @Singleton
  @LeaderOnly("lane-c")
  static class LaneC extends QuarkusLane {
    @Scheduled(cron = RARELY)
    @JobOptions(id = "UNI")
    Uni<Void> job() {
      return Uni.createFrom().completionStage(Call.ofThisRun().start());
    }
  }

  @Singleton
  @LeaderOnly("lane-d")
  static class LaneD extends QuarkusLane {
    @Scheduled(cron = RARELY)
    @JobOptions(id = "BLOCKING")
    void job() {
      Call.ofThisRun().block();
    }
  }

  @Singleton
  @LeaderOnly("lane-e")
  static class LaneE extends QuarkusLane {
    @Scheduled(cron = RARELY)
    @JobOptions(id = "FUTURE")
    CompletionStage<Void> job() {
      return Call.ofThisRun().start();
    }
  }

  @Singleton
  @LeaderOnly("lane-f")
  static class LaneF extends QuarkusLane {
    @Scheduled(cron = RARELY)
    @JobOptions(id = "UNI")
    Uni<Void> job() {
      return Uni.createFrom().completionStage(Call.ofThisRun().start());
    }
  }

  @Singleton
  @LeaderOnly("lane-g")
  static class LaneG extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-h")
  static class LaneH extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-i")
  static class LaneI extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-j")
  static class LaneJ extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-k")
  static class LaneK extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-l")
  static class LaneL extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-m")
  static class LaneM extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-n")
  static class LaneN extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-o")
  static class LaneO extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-p")
  static class LaneP extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-q")
  static class LaneQ extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-r")
  static class LaneR extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-s")
  static class LaneS extends QuarkusLane {}

  @Singleton
  @LeaderOnly("lane-t")
  static class LaneT extends QuarkusLane {}
}
