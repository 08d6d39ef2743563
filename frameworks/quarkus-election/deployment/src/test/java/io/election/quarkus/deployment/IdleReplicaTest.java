package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipAcquired;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.layers.JobBackend;
import io.quarkus.arc.Arc;
import io.quarkus.arc.profile.IfBuildProfile;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A replica whose scheduler is off campaigns only for its other work. */
class IdleReplicaTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(Work.class, OfWorkers.class, Refusals.class, JobBackend.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.application.name", "shop")
          .overrideConfigKey("election.dashboard", "true")
          .overrideConfigKey("election.etcd.endpoints[0]", "http://127.0.0.1:1")
          .overrideConfigKey("election.etcd.endpoints[1]", "http://127.0.0.1:2")
          .overrideConfigKey("quarkus.scheduler.enabled", "false")
          .overrideConfigKey("%test.election.engine", "own-jobs");

  @Inject Elections elections;
  @Inject JobBackend backend;

  @Singleton
  static class Work {
    @Inject
    @Named("injected")
    Instance<Election> injected;

    @Scheduled(every = "1s")
    @LeaderOnly
    void invoices() {}

    @Scheduled(every = "1s")
    @LeaderOnly("reports")
    void reports() {}

    @LeaderOnly(value = "called", onFollower = OnFollower.SKIP)
    void called() {}

    void acquired(@Observes @Named("observed") LeadershipAcquired event) {}
  }

  @Singleton
  @IfBuildProfile("worker")
  static class OfWorkers {
    @LeaderOnly(value = "absent", onFollower = OnFollower.SKIP)
    void work() {}
  }

  @Test
  void campaignsForOtherWorkAndWhenAskedForTheLeader() {
    RestAssured.get("/q/health/ready").then().statusCode(200);
    RestAssured.get("/election").then().statusCode(200);
    // The client asks for this name after all that it entered earlier.
    await().atMost(Duration.ofMinutes(1)).until(elections.election("last")::isLeader);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Stream.of("injected", "called", "observed").allMatch(backend::hasLease));
    assertThat(List.of("shop", "reports", "absent")).noneMatch(backend::hasLease);

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> RestAssured.get("/leader").statusCode() == 200);
    assertThat(backend.hasLease("shop")).isTrue();
    assertNamesAreHidden();
  }

  private void assertNamesAreHidden() {
    ElectionMonitor monitor = Arc.container().select(ElectionMonitor.class).get();
    String name = Objects.requireNonNull(monitor.status().leader()).id();
    for (String path : List.of("/election", "/leader", "/follower")) {
      var answer = RestAssured.get(path);
      assertThat(answer.headers() + answer.asString())
          .contains("\"leaderName\":\"a replica\"")
          .doesNotContain(name, monitor.engine().description());
    }
    assertThat(RestAssured.get("/election").asString()).contains("\"isLeader\":true");
  }

  @Path("/refused")
  public static class Refusals {
    @GET
    @Path("follower")
    public void follower() {
      Leader leader = new Leader("web-7/4711", "10.1.2.3:8080", 5, Instant.EPOCH);
      throw new NotLeaderException("web-7/4711 at 10.1.2.3:8080 leads", leader, Reason.FOLLOWER);
    }

    @GET
    @Path("outage")
    public void outage() {
      throw new NotLeaderException("the database at 10.1.2.3 is down", null, Reason.OUTAGE);
    }
  }

  @Test
  void refusalNamesNoHost() {
    for (String reason : List.of("follower", "outage")) {
      var answer = RestAssured.get("/refused/" + reason);
      assertThat(answer.statusCode()).isEqualTo(503);
      assertThat(answer.header("Retry-After")).isEqualTo("1");
      assertThat(answer.headers() + answer.asString())
          .containsIgnoringCase(reason)
          .doesNotContain("web-7", "10.1.2.3");
    }
  }

  @Test
  void itemsOfAListAreOneValue() {
    assertThat(ConfigProvider.getConfig().getValue("election.etcd.endpoints", String.class))
        .isEqualTo("http://127.0.0.1:1,http://127.0.0.1:2");
  }

  @Test
  void dashboardKeyAloneNeitherShowsNorChangesJobs() {
    RestAssured.get("/election/overview").then().statusCode(403);
    RestAssured.get("/election/index.html").then().statusCode(404);
    var answer =
        RestAssured.given()
            .contentType("application/json")
            .body("{\"action\":\"release\",\"name\":\"called\"}")
            .post("/election/actions");
    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.asString()).contains("election.control=write");
  }
}
