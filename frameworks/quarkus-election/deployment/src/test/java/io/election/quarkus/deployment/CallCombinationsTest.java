package io.election.quarkus.deployment;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.fixtures.servers.SqlServer;
import io.election.layers.JobBackend;
import io.election.layers.calls.Call;
import io.election.layers.calls.Combination;
import io.election.layers.calls.Combination.Inside;
import io.election.layers.calls.Combination.Shape;
import io.election.layers.calls.CombinationContract;
import io.election.layers.calls.Lane;
import io.election.layers.calls.LeftOut;
import io.election.layers.calls.ThreadTransactions;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.event.Event;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The combinations of calls, with the real scheduler and Mutiny. */
class CallCombinationsTest extends CombinationContract {
  private static final String RARELY = "0 0 0 29 2 ?";

  /** Quarkus does not inherit {@code @Scheduled}, so only these lanes have a job. */
  private static final Map<Shape, Set<String>> JOBS =
      Map.of(
          Shape.BLOCKING, Set.of("lane-a", "lane-d"),
          Shape.FUTURE, Set.of("lane-b", "lane-e"),
          Shape.UNI, Set.of("lane-c", "lane-f"));

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes -> classes.addPackage(Lane.class.getPackage()).addClass(JobBackend.class))
          .overrideConfigKey("quarkus.arc.remove-unused-beans", "none")
          .overrideConfigKey("quarkus.http.test-port", "0");

  static {
    KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
  }

  @Singleton
  static class Transactions extends ThreadTransactions {}

  abstract static class QuarkusLane extends Lane {
    public Uni<Void> uni(Call call) {
      return Uni.createFrom().completionStage(call.start());
    }

    public Uni<Void> around(Uni<Void> inner) {
      return inner.runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
    }
  }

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

  @Override
  protected SqlServer.Kind database() {
    return SqlServer.Kind.POSTGRESQL;
  }

  @Override
  protected List<LeftOut> leftOut() {
    return List.of(
        new LeftOut(
            "Mono, Flux and @Async belong to Spring",
            it ->
                Set.of(Shape.MONO, Shape.FLUX, Shape.ASYNC, Shape.VOID_ASYNC).contains(it.shape())),
        new LeftOut(
            "these tests have no data source; FenceFreezeIT has the fence of Quarkus",
            it -> it.inside() == Inside.FENCE));
  }

  /** Quarkus opens its port when it has started, which is just before this test. */
  @Override
  protected void start(Runnable whenServing) {
    whenServing.run();
  }

  /** The test lives in the application, so it only sends the events of a stop. */
  @Override
  protected void stop(Runnable serving) {
    Event<Object> events = Arc.container().beanManager().getEvent();
    events.fire(new ShutdownDelayInitiatedEvent());
    serving.run();
    events.fire(new ShutdownEvent());
  }

  @Override
  protected boolean servesDuringStop() {
    return true;
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Override
  protected boolean hasJob(String lane, Shape shape) {
    return JOBS.get(shape).contains(lane);
  }

  /** The calls of a case share a context, as merged or chained ones do. */
  @Override
  protected Function<Call, CompletableFuture<?>> caller(Lane lane, Combination combination) {
    QuarkusLane bean = (QuarkusLane) lane;
    Context shared = Context.empty();
    return call -> {
      Uni<Void> work = bean.uni(call);
      return (combination.inside() == Inside.CHAIN_OF_NAME ? bean.around(work) : work)
          .subscribeAsCompletionStage(shared);
    };
  }
}
