package io.election.http;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.Member.Kind;
import io.election.api.MembersChange;
import io.election.api.MembersResult;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@QuarkusTest
class MembersResourceTest {

  @Inject RecordingMembersControl control;
  @Inject SettableMonitor monitor;

  @BeforeEach
  void reset() {
    control.answerWith(new MembersResult.Changed(Configuration.NONE));
    monitor.set(SettableMonitor.LEADING);
  }

  @Test
  void tellsWhoTheMembersAre() {
    given()
        .get("/election/members")
        .then()
        .statusCode(200)
        .body("committed", equalTo(false))
        .body("members.id", equalTo(List.of(1, 2, 3)))
        .body("members.kind", equalTo(List.of("VOTER", "VOTER", "VOTER")));
  }

  static List<Arguments> changes() {
    Member added = Member.of(4, "10.0.0.4:7101");
    return List.of(
        arguments(
            "POST", "", "{\"id\":4,\"address\":\"10.0.0.4:7101\"}", new MembersChange.Add(added)),
        arguments(
            "POST",
            "",
            "{\"id\":4,\"address\":\"10.0.0.4:7101\",\"learner\":true}",
            new MembersChange.Add(added.as(Kind.LEARNER))),
        arguments(
            "POST",
            "",
            "{\"id\":4,\"address\":\"10.0.0.4:7101\",\"witness\":true}",
            new MembersChange.Add(added.as(Kind.WITNESS))),
        arguments("POST", "/3/promote", "", new MembersChange.Become(3, Kind.VOTER)),
        arguments(
            "PUT", "/3", "{\"address\":\"[::1]:7109\"}", new MembersChange.Move(3, "::1", 7109)),
        arguments("DELETE", "/3", "", new MembersChange.Remove(3)));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void changesThem(String method, String path, String body, MembersChange wished) {
    given()
        .contentType("application/json")
        .body(body)
        .request(method, "/election/members" + path)
        .then()
        .statusCode(200)
        .body("members.size()", equalTo(3));

    assertThat(control.wishes()).containsExactly(wished);
  }

  static List<Arguments> refusals() {
    return List.of(
        arguments(new MembersResult.NotLeading(), 409, "does not lead"),
        arguments(new MembersResult.ChangeInProgress(), 409, "CHANGE_IN_PROGRESS"),
        arguments(new MembersResult.WouldLoseMajority(1, 3), 412, "only 1 of the 3 voters"),
        arguments(new MembersResult.Impossible("node 4 is a member already"), 409, "already"),
        arguments(new MembersResult.Unknown(), 504, "ceased to lead"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void saysWhyTheyStay(MembersResult result, int status, String words) {
    control.answerWith(result);

    given()
        .delete("/election/members/3")
        .then()
        .statusCode(status)
        .contentType("application/problem+json")
        .body(containsString(words));
  }

  static List<Arguments> wrongOrders() {
    return List.of(
        arguments("POST", "", "{\"id\":4}", 400, "\\\"address\\\" is missing"),
        arguments("POST", "", "{\"id\":0,\"address\":\"a:1\"}", 400, "\\\"id\\\" must be"),
        arguments("POST", "", "{\"id\":4,\"address\":\"a\"}", 400, "host:port"),
        arguments("POST", "", "{\"id\":4,\"address\":\"a:1\",\"voter\":true}", 400, "not known"),
        arguments(
            "POST",
            "",
            "{\"id\":4,\"address\":\"a:1\",\"learner\":true,\"witness\":true}",
            400,
            "not both"),
        arguments("PUT", "/3", "{\"address\":\"a:99999\"}", 400, "port"),
        arguments("PUT", "/9", "{\"address\":\"a:1\"}", 404, "the members are 1, 2, 3"),
        arguments("DELETE", "/9", "", 404, "the members are 1, 2, 3"));
  }

  @ParameterizedTest
  @MethodSource("wrongOrders")
  void aWrongOrderChangesNothing(
      String method, String path, String body, int status, String words) {
    given()
        .contentType("application/json")
        .body(body)
        .request(method, "/election/members" + path)
        .then()
        .statusCode(status)
        .body(containsString(words));

    assertThat(control.wishes()).isEmpty();
  }
}
