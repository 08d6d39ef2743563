package io.election.quarkus.deployment;

import static io.restassured.RestAssured.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.test.FakeElection;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.Response;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What only the leader may do, asked of another. The application brings an election of its own, and
 * stands below a path.
 */
class FollowingApplicationTest {

  private static final int HANG_GUARD_SECONDS = 30;

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      OwnElection.class,
                      Counter.class,
                      Sweeper.class,
                      Archive.class,
                      LeadersJob.class))
          .overrideConfigKey("quarkus.http.root-path", "/shop")
          .overrideConfigKey("quarkus.rest.path", "/api")
          .overrideConfigKey("election.dashboard", "true")
          .overrideConfigKey("quarkus.http.test-port", "0");

  @Inject OwnElection election;
  @Inject Sweeper sweeper;

  @Singleton
  static class OwnElection extends FakeElection {}

  @Path("/count")
  public static class Counter {

    @GET
    @LeaderOnly(onFollower = OnFollower.THROW)
    public String count() {
      return "1";
    }
  }

  @ApplicationScoped
  @LeaderOnly(onFollower = OnFollower.SKIP)
  @Stereotype
  @Retention(RetentionPolicy.RUNTIME)
  @interface LeadersJob {}

  @LeadersJob
  static class Archive {

    @Scheduled(every = "1s")
    @Scheduled(every = "2s")
    void archive() {}
  }

  @ApplicationScoped
  static class Sweeper {

    final BlockingQueue<Class<?>> turns = new LinkedBlockingQueue<>();

    @Scheduled(every = "1s")
    @LeaderOnly
    void sweep() {}

    void done(@Observes SuccessfulExecution turn) {
      turns.add(SuccessfulExecution.class);
    }

    void skipped(@Observes SkippedExecution turn) {
      turns.add(SkippedExecution.class);
    }

    BlockingQueue<Class<?>> turns() {
      return turns;
    }
  }

  /** In so many, each of the three schedules has its turn. */
  private static final int TURNS_OF_ALL = 6;

  @Test
  void requestIsToldWhoLeads() {
    election.leaderIs(2);

    Response refusal = get("/api/count");

    assertThat(refusal.statusCode()).isEqualTo(503);
    assertThat(refusal.contentType()).startsWith("application/problem+json");
    assertThat(refusal.header("X-Election-Leader")).isEqualTo("2");
    assertThat(refusal.jsonPath().getString("detail"))
        .contains("Counter.count() is for the leader only", "node 2 does")
        .doesNotContain("127.0.0.1");

    election.nobodyLeads();
    election.grant();
    assertThat(get("/api/count").asString()).isEqualTo("1");
  }

  @Test
  void dashboardStandsBesideWhatItAsks() {
    assertThat(get("/api/election.html").asString()).contains("src=\"dashboard/start.js\"");
    assertThat(get("/api/dashboard/main.js").statusCode()).isEqualTo(200);
    assertThat(get("/api/election").statusCode()).isEqualTo(200);
  }

  /** So nobody who counts what was done counts it. */
  @Test
  void turnThatIsSkippedIsToldAsSkipped() throws Exception {
    election.nobodyLeads();
    sweeper.turns().clear();
    for (int turn = 0; turn < TURNS_OF_ALL; turn++) {
      assertThat(next()).isEqualTo(SkippedExecution.class);
    }

    election.grant();
    while (next() != SuccessfulExecution.class) {
      // One that began before.
    }
  }

  private Class<?> next() throws InterruptedException {
    Class<?> turn = sweeper.turns().poll(HANG_GUARD_SECONDS, SECONDS);
    assertThat(turn).as("awaited").isNotNull();
    return turn;
  }
}
