package io.election.http;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two different paths never mean one name. */
@QuarkusTest
class NamesInPathsTest {

  @Inject ScriptedNamedElections node;
  @Inject SettableMonitor monitor;

  @BeforeEach
  void leads() {
    monitor.set(SettableMonitor.LEADING);
    node.answerWith(new NamedResponse.Ended());
  }

  @Test
  void semicolonIsACharacterLikeAnyOther() {
    given()
        .urlEncodingEnabled(false)
        .delete("/elections/a;b+%C3%BC/candidates/c;d?instance=e;f&seq=4")
        .then()
        .statusCode(200);

    assertThat(node.requests())
        .containsExactly(new NamedRequest.Resignation("a;b+ü", "c;d", "e;f", 4));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/b%FCro",
        "/a%ED%A0%80",
        "/%C1%A1",
        "?prefix=%FC",
        "/events?prefix=%FC",
        "/events;a"
      })
  void ambiguousTargetIsRefused(String target) {
    given().urlEncodingEnabled(false).get("/elections" + target).then().statusCode(400);

    assertThat(node.requests()).isEmpty();
  }
}
