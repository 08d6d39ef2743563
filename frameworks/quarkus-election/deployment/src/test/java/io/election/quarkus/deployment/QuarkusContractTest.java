package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.ElectionEvent;
import io.election.api.LeaderOnly;
import io.election.api.Member;
import io.election.layers.ContractWork;
import io.election.layers.FrameworkContract;
import io.election.layers.IntervalJobContract;
import io.election.layers.WholeClassWork;
import io.election.member.metrics.Instruments;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.quarkus.arc.Arc;
import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.vertx.ConsumeEvent;
import io.restassured.RestAssured;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.Router;
import io.vertx.mutiny.core.eventbus.EventBus;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of all frameworks, with the real scheduler. */
class QuarkusContractTest extends IntervalJobContract {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      FrameworkContract.class,
                      IntervalJobContract.class,
                      ContractWork.class,
                      WholeClassWork.class,
                      Work.class,
                      Caller.class,
                      Cache.class,
                      TestElection.class,
                      TestElections.class,
                      Shown.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("region", "us");

  /** Keeps Quarkus from removing the bean as unused. */
  @Inject WholeClassWork wholeClass;

  @Singleton
  static class TestElection extends FakeElection {}

  @Singleton
  static class TestElections extends FakeElections {}

  @Singleton
  static class Work extends ContractWork {

    void hear(@Observes ElectionEvent event) {
      onEvent(event);
    }

    @LeaderOnly
    void book(@Observes Sale sale) {
      onSale();
    }

    @Scheduled(cron = "* * * * * ?")
    @LeaderOnly(CRON)
    void cron() {
      onCron();
    }

    @Scheduled(cron = "* * * * * ?")
    void tick() {
      onTick();
    }

    @Scheduled(every = "24h")
    @LeaderOnly(DAILY)
    void daily() {
      onDaily();
    }
  }

  /** The first request makes this bean. */
  @ApplicationScoped
  static class Cache {
    @Inject Work work;

    @PostConstruct
    void fill() {
      work.cron();
    }

    void read() {}
  }

  @Singleton
  @Path("/call")
  public static class Caller {
    @Inject Work work;
    @Inject Cache cache;
    @Inject Event<ContractWork.Sale> sales;
    @Inject EventBus bus;

    /** An observer has a request scope. An exception would fail the start of this follower. */
    void atStart(@Observes StartupEvent event) {
      assertThat(Arc.container().requestContext().isActive()).isTrue();
      work.cron();
    }

    void addRoute(@Observes Router router) {
      router
          .get("/route")
          .blockingHandler(
              request -> {
                work.cron();
                request.response().end();
              });
    }

    @ConsumeEvent(value = "shared", local = false, blocking = true)
    String shared(String text) {
      sales.fire(new ContractWork.Sale());
      return text;
    }

    @ConsumeEvent(value = "local", blocking = true)
    String local(String text) {
      sales.fire(new ContractWork.Sale());
      return text;
    }

    @GET
    @Path("job")
    public void job() {
      work.cron();
    }

    @GET
    @Path("job-after-delay")
    public Uni<Void> afterDelay() {
      return Uni.createFrom()
          .voidItem()
          .onItem()
          .delayIt()
          .by(Duration.ofMillis(1))
          .invoke(work::cron);
    }

    @GET
    @Path("event")
    public void event() {
      sales.fire(new ContractWork.Sale());
    }

    @GET
    @Path("first-use")
    public void firstUse() {
      cache.read();
    }

    @GET
    @Path("optional")
    public void optional() {
      work.plain();
    }
  }

  @Test
  void followerRefusesAMessageThatNoOtherReplicaGets() {
    bean(FakeElection.class).leaderIs(2);
    EventBus bus = bean(Caller.class).bus;

    assertThatThrownBy(() -> bus.requestAndAwait("shared", "sale"))
        .hasMessageContaining("would lose the message");
    assertThat(bus.<String>requestAndAwait("local", "sale").body()).isEqualTo("sale");
  }

  @Test
  void followerRefusesARequestUnlessTheMethodSaysSkip() {
    bean(FakeElection.class).leaderIs(2);
    bean(FakeElections.class).election(ContractWork.CRON).leaderIs(2);

    for (String path : List.of("job", "job-after-delay", "event")) {
      assertThat(RestAssured.get("/call/" + path).statusCode()).as(path).isEqualTo(503);
    }
    assertThat(RestAssured.get("/route").statusCode()).isEqualTo(500);
    assertThat(RestAssured.get("/call/optional").statusCode()).isEqualTo(204);
    assertThat(RestAssured.get("/call/first-use").statusCode()).isEqualTo(204);
  }

  @Singleton
  @Alternative
  @Priority(1)
  @Unremovable
  static class Shown implements Instruments.Factory {

    final Map<String, LongSupplier> missed = new ConcurrentHashMap<>();
    final Map<String, Runs> runs = new ConcurrentHashMap<>();

    @Override
    public Instruments measure(int nodeId, List<Member> peers) {
      return NONE.measure(nodeId, peers);
    }

    @Override
    public void showMissedFirings(String job, LongSupplier count) {
      missed.put(job, count);
    }

    @Override
    public void showRuns(String job, Runs figures) {
      runs.put(job, figures);
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Override
  protected void publish(ContractWork.Sale sale) {
    Arc.container().beanManager().getEvent().fire(sale);
  }

  @Override
  protected boolean isHealthy() {
    return "UP"
        .equals(
            RestAssured.get("/q/health/ready")
                .jsonPath()
                .getString("checks.find { it.name == 'election' }.status"));
  }

  @Override
  protected long missedFirings() {
    return bean(Shown.class).missed.get(Work.class.getName() + "#cron").getAsLong();
  }
}
