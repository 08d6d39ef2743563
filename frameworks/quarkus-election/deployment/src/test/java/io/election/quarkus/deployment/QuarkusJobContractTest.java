package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionMonitor;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.json.JsonValue;
import io.election.layers.DemandedJobContract;
import io.election.layers.JobBackend;
import io.election.layers.JobContract;
import io.election.layers.JobWork;
import io.election.member.metrics.JobMetrics;
import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Singleton;
import java.util.List;
import org.junit.jupiter.api.Test;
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
          .overrideConfigKey("quarkus.scheduler.cron-type", "spring53")
          .overrideConfigKey("election.control", "write")
          .overrideConfigKey("election.dashboard", "true")
          .overrideConfigKey("quarkus.http.cors.enabled", "true")
          .overrideConfigKey("quarkus.http.cors.origins", "*");

  static {
    KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
    // No stall of the machine ends a lease.
    APPLICATION.overrideConfigKey("%test.election.client.ttl", "1m");
  }

  @Test
  void statusNamesTheEngineWhereReadingIsAllowed() {
    assertThat(RestAssured.get("/election").jsonPath().getString("engineDescription"))
        .isEqualTo(Arc.container().select(ElectionMonitor.class).get().engine().description());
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

    @Scheduled(cron = "0 0 0 1 1 *", timeZone = "UTC")
    @LeaderOnly(LIMITED)
    @JobOptions(id = ID, retries = 1, timeout = "${limit:300ms}")
    void limited() {
      onRun(LIMITED);
    }

    @Scheduled(cron = "0 0 0 1 1 *", timeZone = "UTC")
    @LeaderOnly(CALLED)
    @JobOptions(id = ID)
    @Override
    public void called() {
      onRun(CALLED);
    }

    @Scheduled(every = "24h")
    @LeaderOnly(DAILY)
    @JobOptions(id = ID, retries = 1, retryDelay = "100ms")
    void daily() {
      onRun(DAILY);
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Override
  protected double meterOfSecond(String name) {
    JobMetrics.Runs runs =
        bean(QuarkusContractTest.Shown.class).runs.get(Work.class.getName() + "#" + JobWork.SECOND);
    return name.equals("skipped") ? runs.skipped() : runs.oldestRun().toNanos() / 1e9;
  }

  @Override
  protected long missedFirings(String method) {
    return bean(QuarkusContractTest.Shown.class)
        .missed
        .get(Work.class.getName() + "#" + method)
        .getAsLong();
  }

  private int send(String action, RequestSpecification request) {
    String body =
        JsonValue.object("action", action, "name", record(JobWork.YEARLY).id()).toString();
    return request.body(body).post("/election/actions").statusCode();
  }

  private static RequestSpecification json() {
    return RestAssured.given().contentType("application/json");
  }

  private static List<String> pausedJobs() {
    return RestAssured.get("/election/overview")
        .jsonPath()
        .getList("jobs.findAll { it.paused }.id");
  }

  @Test
  void onlyAPermittedCallerChangesAJobOverHttp() {
    assertThat(send("pause", json().header("Origin", "https://other.example"))).isEqualTo(403);
    assertThat(send("pause", json().header("Origin", "null"))).isEqualTo(403);
    assertThat(
            send(
                "pause",
                json()
                    .header("Origin", "http://rebound.example")
                    .header("Host", "rebound.example")))
        .isEqualTo(403);
    assertThat(send("pause", json().header("X-Forwarded-For", "192.0.2.1"))).isEqualTo(403);
    assertThat(send("pause", RestAssured.given().contentType("text/plain"))).isEqualTo(415);
    json().body("{").post("/election/actions").then().statusCode(400);
    assertThat(pausedJobs()).isEmpty();

    assertThat(send("pause", json().header("Origin", "http://localhost:" + RestAssured.port)))
        .isEqualTo(200);
    assertThat(pausedJobs()).containsExactly("yearly/job");
    assertThat(send("resume", json())).isEqualTo(200);
    assertThat(
            RestAssured.get("/election/overview?history=yearly/job")
                .jsonPath()
                .getList("events.kind"))
        .containsSubsequence("RESUMED", "PAUSED");
  }

  @Test
  void dashboardShowsTheApplication() {
    assertThat(RestAssured.get("/election.html").asString())
        .contains("data-source=\"application\"");
    RestAssured.get("/election/dashboard/main.js").then().statusCode(200);
  }
}
