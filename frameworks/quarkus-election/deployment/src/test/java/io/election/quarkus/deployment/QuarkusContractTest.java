package io.election.quarkus.deployment;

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
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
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

  @Singleton
  @Alternative
  @Priority(1)
  @Unremovable
  static class Shown implements Instruments.Factory {

    final Map<String, LongSupplier> missed = new ConcurrentHashMap<>();

    @Override
    public Instruments measure(int nodeId, List<Member> peers) {
      return NONE.measure(nodeId, peers);
    }

    @Override
    public void showMissedFirings(String job, LongSupplier count) {
      missed.put(job, count);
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
