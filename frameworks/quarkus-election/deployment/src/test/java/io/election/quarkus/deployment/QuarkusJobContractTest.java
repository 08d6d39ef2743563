package io.election.quarkus.deployment;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.layers.DemandedJobContract;
import io.election.layers.JobBackend;
import io.election.layers.JobContract;
import io.election.layers.JobWork;
import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import jakarta.inject.Singleton;
import java.util.Objects;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The job contract of all frameworks, with the real scheduler. */
class QuarkusJobContractTest extends DemandedJobContract {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      JobContract.class,
                      DemandedJobContract.class,
                      JobBackend.class,
                      JobWork.class,
                      Work.class,
                      QuarkusContractTest.Shown.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.scheduler.cron-type", "spring53");

  static {
    KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
  }

  @Singleton
  static class Work extends JobWork {
    @Scheduled(cron = "* * * * * *")
    @LeaderOnly(SECOND)
    @JobOptions(id = ID)
    void second() {
      onRun(SECOND);
    }

    @Scheduled(cron = "0 0 0 1 1 *", timeZone = "UTC")
    @LeaderOnly(YEARLY)
    @JobOptions(id = ID, catchUp = "always")
    void yearly() {
      onRun(YEARLY);
    }

    @Scheduled(every = "24h")
    @LeaderOnly(DAILY)
    @JobOptions(id = ID, retries = 1)
    void daily() {
      onRun(DAILY);
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Override
  protected String overdueJobs() {
    return Objects.toString(
        RestAssured.get("/q/health/ready")
            .jsonPath()
            .getString("checks.find { it.name == 'election' }.data?.overdueJobs"),
        "");
  }

  @Override
  protected long missedFirings(String method) {
    return bean(QuarkusContractTest.Shown.class)
        .missed
        .get(Work.class.getName() + "#" + method)
        .getAsLong();
  }
}
