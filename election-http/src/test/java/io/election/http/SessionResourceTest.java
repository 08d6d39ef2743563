package io.election.http;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest.Attach;
import io.election.api.named.NamedRequest.Detach;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Attached;
import io.election.api.named.NamedResponse.KeptAlive;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.NamedResponse.Refused;
import io.election.api.named.Numbered;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
class SessionResourceTest {

  private static final UUID SESSION = UUID.fromString("0b9f3c6e-58d2-4a27-9f41-d1c0a5e7b384");
  private static final long INCARNATION = Numbered.of(8, 1);
  private static final Hold HELD = new Hold("a", 4, Numbered.of(7, 3), "5ea1");
  private static final String HELD_IN_JSON =
      "{\"name\":\"a\",\"wish\":4,\"token\":\"30064771075\",\"ticket\":\"5ea1\"}";

  @Inject ScriptedNamedElections node;
  @Inject SettableMonitor monitor;

  @BeforeEach
  void leads() {
    monitor.set(SettableMonitor.LEADING);
    node.answerWith();
  }

  private static ValidatableResponse post(String what, String body) {
    return given()
        .contentType("application/json")
        .body(body)
        .post("/named/v1/sessions/" + SESSION + "/" + what)
        .then();
  }

  @Test
  void begins() {
    node.answerWith(new Attached(INCARNATION, 4_750, 0));

    post(
            "attach",
            "{\"op\":3,\"client\":{\"name\":\"worker\",\"address\":\"\",\"labels\":{\"zone\":\"b\"}}}")
        .statusCode(200)
        .body(
            equalTo(
                "{\"term\":8,\"incarnation\":\"34359738369\",\"leaseMs\":4750,"
                    + "\"phase\":\"SERVING\",\"inheritingMs\":0,"
                    + "\"kept\":[],\"refused\":[],\"event\":0}"));

    assertThat(node.requests())
        .containsExactly(new Attach(SESSION, 3, 5_000, new Client("worker", "")));
  }

  @Test
  void extendsTheLeaseOfPendingNames() {
    node.answerWith(new Attached(INCARNATION, 4_750, 2_000, null, 1_900));

    post("attach", "{\"op\":2,\"pendingNames\":-1}").statusCode(400);
    post("attach", "{\"op\":2,\"pendingNames\":3}")
        .statusCode(200)
        .body("extensionMs", equalTo(1_900));

    assertThat(node.requests())
        .containsExactly(new Attach(SESSION, 2, 5_000, new Client("", ""), 0, List.of(), 3));
  }

  /** What comes with an attach is its first keep-alive; a grant waits for the second one. */
  @Test
  void tellsWhatItLedAndWants() {
    node.answerWith(
        new Attached(
            INCARNATION,
            4_750,
            2_000,
            new KeptAlive(
                3,
                1,
                List.of(
                    new SessionEvent.Kept("a", 5),
                    new SessionEvent.Lost("b", 6),
                    new SessionEvent.Granted(new Hold("c", 9, 7, "f00"))))));

    String holds = HELD_IN_JSON + "," + HELD_IN_JSON.replace("\"a\"", "\"b\"");
    post(
            "attach",
            "{\"term\":8,\"op\":1,\"ttlMs\":6000,\"holds\":["
                + holds
                + "],\"wishes\":"
                + "[{\"wish\":9,\"name\":\"c\",\"priority\":-2,\"ageMs\":70}]}")
        .statusCode(200)
        .body("phase", equalTo("INHERITING"))
        .body("inheritingMs", equalTo(2_000))
        .body("kept", equalTo(List.of("a")))
        .body("refused", equalTo(List.of("b")))
        .body("event", equalTo(2));

    assertThat(node.requests())
        .containsExactly(
            new Attach(
                SESSION,
                1,
                6_000,
                new Client("", ""),
                8,
                List.of(
                    new Operation.Reassert(HELD),
                    new Operation.Reassert(new Hold("b", 4, HELD.token(), "5ea1")),
                    new Operation.Want(new Wish(9, "c", -2, 70)))));
  }

  /** N15: it may have lost everything between the word of one leader and that of the next. */
  @Test
  void whatItLedIsToldOnlyToTheLeaderThatItIsAddressedTo() {
    node.answerWith(new Refused(Reason.WRONG_TERM, "this is the leader of term 8", 8, 0));

    post("attach", "{\"term\":7,\"op\":1,\"holds\":[" + HELD_IN_JSON + "]}")
        .statusCode(409)
        .body("reason", equalTo("WRONG_TERM"))
        .body("term", equalTo(8));

    assertThat(node.requests()).singleElement().hasFieldOrPropertyWithValue("term", 7L);
  }

  @Test
  void nameWithALoneSurrogateIsRefused() {
    String start = "{\"incarnation\":\"1\",\"op\":1,\"ops\":[{\"name\":\"a\\ud800\",";

    post("keep-alive", start + "\"op\":\"WISH\",\"wish\":1}]}")
        .statusCode(400)
        .body("detail", containsString("lone surrogate"));
    post("keep-alive", start + "\"op\":\"RELEASE\",\"token\":\"1\"}]}").statusCode(400);
  }

  @Test
  void overlongUtf8IsRefused() {
    byte[] body =
        "{\"op\":1,\"wishes\":[{\"wish\":1,\"name\":\"??\"}]}".getBytes(StandardCharsets.UTF_8);
    body[body.length - 6] = (byte) 0xC1;
    body[body.length - 5] = (byte) 0xA1;

    given()
        .contentType("application/json")
        .body(body)
        .post("/named/v1/sessions/" + SESSION + "/attach")
        .then()
        .statusCode(400)
        .body(containsString("UTF-8"));
  }

  @Test
  void detachNamesItsIncarnation() {
    node.answerWith(new NamedResponse.Ended());

    given().delete("/named/v1/sessions/" + SESSION + "?incarnation=7").then().statusCode(200);

    assertThat(node.requests()).containsExactly(new Detach(SESSION, 7));
  }

  @Test
  void isRenewedAndToldWhatIsNew() {
    node.answerWith(
        new KeptAlive(
            14,
            6,
            List.of(
                new SessionEvent.Granted(HELD),
                new SessionEvent.Kept("b", 5),
                new SessionEvent.Lost("c", 6))));

    post(
            "keep-alive",
            "{\"incarnation\":\"34359738369\",\"op\":11,\"ops\":["
                + "{\"op\":\"WISH\",\"wish\":9,\"name\":\"c\"},"
                + "{\"op\":\"WITHDRAW\",\"wish\":8},"
                + HELD_IN_JSON.replace("{", "{\"op\":\"REASSERT\",")
                + ",{\"op\":\"RELEASE\",\"name\":\"d\",\"token\":\"5\"}],"
                + "\"ackEvent\":5,\"waitMs\":1500,\"laterVersion\":true}")
        .statusCode(200)
        .body(
            equalTo(
                "{\"op\":14,\"event\":6,\"events\":["
                    + "{\"event\":\"GRANTED\",\"name\":\"a\",\"token\":\"30064771075\","
                    + "\"wish\":4,\"ticket\":\"5ea1\"},"
                    + "{\"event\":\"KEPT\",\"name\":\"b\",\"token\":\"5\"},"
                    + "{\"event\":\"LOST\",\"name\":\"c\",\"token\":\"6\"}],"
                    + "\"members\":\"0.0\"}"));

    assertThat(node.requests())
        .containsExactly(
            new KeepAlive(
                SESSION,
                INCARNATION,
                11,
                List.of(
                    new Operation.Want(new Wish(9, "c", 0, 0)),
                    new Operation.Withdraw(8),
                    new Operation.Reassert(HELD),
                    new Operation.Release("d", 5)),
                5,
                1_500));
  }

  @Test
  void ends() {
    node.answerWith(
        new Refused(Reason.SESSION_ENDED, "this session is over; attach again", 0, 0),
        new NamedResponse.Ended());

    post("keep-alive", "{\"incarnation\":\"1\"}")
        .statusCode(409)
        .body("reason", equalTo("SESSION_ENDED"));
    given().delete("/named/v1/sessions/" + SESSION).then().statusCode(200);

    assertThat(node.requests())
        .containsExactly(new KeepAlive(SESSION, 1, 1, List.of(), 0, 0), new Detach(SESSION));
  }

  @Test
  void aBodyMayHave256KiB() {
    String body = "{\"incarnation\":\"1\"}";
    node.answerWith(new KeptAlive(0, 1, List.of()));

    post("keep-alive", body + " ".repeat(256 * 1024 - body.length())).statusCode(200);
    post("keep-alive", body + " ".repeat(256 * 1024 - body.length() + 1))
        .statusCode(413)
        .body("detail", equalTo("the body is longer than 262144 bytes (256 KiB)"));

    assertThat(node.requests()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "attach | {} | \\\"op\\\" is missing",
        "attach | {\"op\":1,\"ttlMs\":10} | at least 1000 ms",
        "attach | {\"op\":1,\"holds\":{}} | \\\"holds\\\" must be an array of objects",
        "attach | {\"op\":1,\"wishes\":[{\"name\":\"a\"}]} | \\\"wishes[0].wish\\\" is missing",
        "attach | {\"op\":1,\"wishes\":[{\"wish\":1,\"name\":\"..\"}]} | which a URL path cannot hold",
        "keep-alive | {\"incarnation\":1} | in quotes",
        "keep-alive | {\"incarnation\":\"01\"} | in quotes",
        "keep-alive | {\"incarnation\":\"+1\"} | in quotes",
        "keep-alive | {\"incarnation\":\"9223372036854775808\"} | in quotes",
        "keep-alive | {\"incarnation\":\"1\",\"ops\":[{\"op\":\"GRAB\"}]} | an operation must be WISH",
        "keep-alive | {\"incarnation\":\"1\",\"ops\":[{\"op\":\"WITHDRAW\",\"wish\":1}]} | \\\"op\\\" is missing",
        "keep-alive | {\"incarnation\":\"1\",\"ackEvent\":-1} | \\\"ackEvent\\\" must be",
      })
  void aWrongRequestChangesNothing(String what, String body, String words) {
    post(what, body).statusCode(400).body(containsString(words));

    assertThat(node.requests()).isEmpty();
  }

  private ValidatableResponse refusedKeepAlive(long waitMillis) {
    node.answerWith(new Refused(Reason.NOT_LEADING, "this node does not lead", 0, 0));
    return post("keep-alive", "{\"incarnation\":\"1\",\"waitMs\":" + waitMillis + "}");
  }

  /** The first look after the refusal still finds no leader. */
  private void hearSuccessorAfterTheRefusal() {
    monitor.set(SettableMonitor.ALONE);
    monitor.afterLook(
        () -> {
          if (!node.asked().isEmpty()) {
            monitor.set(SettableMonitor.FOLLOWING);
          }
        });
  }

  @Test
  void refusalOfAWaitingKeepAliveNamesTheSuccessor() {
    hearSuccessorAfterTheRefusal();

    refusedKeepAlive(30_000).statusCode(421).body("leaderAddress", equalTo("127.0.0.1:7102"));
  }

  @Test
  void keepAliveWithoutAWaitIsRefusedAtOnce() {
    hearSuccessorAfterTheRefusal();

    refusedKeepAlive(0).statusCode(503);
  }

  @Test
  void waitForASuccessorEnds() {
    monitor.set(SettableMonitor.ALONE);

    refusedKeepAlive(30_000).statusCode(503).body("reason", equalTo("NOT_LEADING"));

    assertThat(monitor.looks.get())
        .as("the guard's looks, and one in 20 ms for 250 ms")
        .isLessThan(20);
  }

  @Test
  void anAttachHasAThousandNamesAtMost() {
    String wish = "{\"wish\":1,\"name\":\"a\"}";

    post("attach", "{\"op\":1,\"wishes\":[" + (wish + ",").repeat(1_000) + wish + "]}")
        .statusCode(400)
        .body(containsString("at most 1000"));

    assertThat(node.requests()).isEmpty();
  }
}
