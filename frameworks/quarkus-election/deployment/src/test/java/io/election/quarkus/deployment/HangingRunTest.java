package io.election.quarkus.deployment;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.layers.HangingRunContract;
import io.election.layers.JobBackend;
import io.election.layers.JobContract;
import io.election.layers.JobWork;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The part of the job contract that needs a short ttl. */
@Timeout(120)
class HangingRunTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      HangingRunContract.class, JobBackend.class, JobWork.class, Work.class))
          .overrideConfigKey("quarkus.http.test-port", "0");

  static {
    JobContract.KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
  }

  @Singleton
  static class Work extends JobWork {
    @Scheduled(cron = "* * * * * ?")
    @LeaderOnly(SECOND)
    @JobOptions(id = ID)
    void second() {
      onRun(SECOND);
    }
  }

  @Inject JobBackend backend;
  @Inject Work work;

  @Test
  void hangingRunOutlastsAnOutageIsReportedAndHasNoRunBesideIt() throws Exception {
    HangingRunContract.check(backend, work, HangingRunTest::overdueJobs);
  }

  private static String overdueJobs() {
    return Objects.toString(
        RestAssured.get("/q/health/ready")
            .jsonPath()
            .getString("checks.find { it.name == 'election' }.data?.overdueJobs"),
        "");
  }
}
