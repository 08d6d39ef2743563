package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Checks the operator's routes of a Spring Boot application that has one recorded job. */
record ActuatorRoutes(int port) {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String JSON = "application/json";
  private static final String TYPE = "Content-Type";
  private static final String OTHER_SITE = "https://other.example";

  /** A read-only endpoint has no route for changes. */
  private static final int REFUSAL = 405;

  void check(boolean mayChange) throws Exception {
    checkPage();
    assertThat(overview().get("mayChange").scalar()).isEqualTo(mayChange);
    checkOtherSite();
    // It changes nothing, and renews the overview.
    assertThat(post("{}")).isEqualTo(mayChange ? 400 : REFUSAL);
    assertThat(job().get("paused").scalar()).isEqualTo(false);
    assertThat(post(action("pause"))).isEqualTo(mayChange ? 200 : REFUSAL);
    assertThat(job().get("paused").scalar()).isEqualTo(mayChange);
    assertThat(post(action("resume"))).isEqualTo(mayChange ? 200 : REFUSAL);
  }

  private void checkPage() throws Exception {
    HttpResponse<String> page = send("GET", "index.html", "", "Accept", "text/html");
    assertThat(page.headers().firstValue(TYPE).orElseThrow()).startsWith("text/html");
    assertThat(page.body()).contains("data-source=\"application\"", "Content-Security-Policy");
    assertThat(
            send("GET", "dashboard/main.js", "", "Accept", "*/*")
                .headers()
                .firstValue(TYPE)
                .orElseThrow())
        .startsWith("text/javascript");
    assertThat(send("GET", "dashboard/none.js", "", "Accept", "*/*").statusCode()).isEqualTo(404);
  }

  /** Sends each kind of request that a browser lets another site's page make. */
  private void checkOtherSite() throws Exception {
    String path =
        "actions?action=pause&name="
            + URLEncoder.encode(job().get("id").text(), StandardCharsets.UTF_8);
    for (String body : List.of("", action("pause"))) {
      assertThat(send("POST", path, body, "Origin", OTHER_SITE).statusCode()).isIn(405, 415);
      for (String type :
          List.of(
              "text/plain",
              "application/x-www-form-urlencoded",
              "multipart/form-data; boundary=x")) {
        assertThat(send("POST", path, body, "Origin", OTHER_SITE, TYPE, type).statusCode())
            .as(type)
            .isIn(405, 415);
      }
    }
    assertThat(send("GET", path, "", "Origin", OTHER_SITE).statusCode()).isEqualTo(404);
    HttpResponse<String> preflight =
        send("OPTIONS", path, "", "Origin", OTHER_SITE, "Access-Control-Request-Method", "POST");
    assertThat(preflight.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
  }

  private JsonValue overview() throws Exception {
    return JsonValue.parse(send("GET", "overview", "", "Accept", JSON).body());
  }

  private JsonValue job() throws Exception {
    return overview().get("jobs").elements().get(0);
  }

  private String action(String action) throws Exception {
    return JsonValue.object("action", action, "name", job().get("id")).toString();
  }

  private int post(String body) throws Exception {
    return send("POST", "actions", body, TYPE, JSON, "Accept", JSON).statusCode();
  }

  private HttpResponse<String> send(String method, String path, String body, String... headers)
      throws Exception {
    return HTTP.send(
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + port + "/actuator/election/" + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .headers(headers)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
