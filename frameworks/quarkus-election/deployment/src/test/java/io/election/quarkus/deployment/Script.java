package io.election.quarkus.deployment;

import static io.restassured.RestAssured.given;

/** A client without a library, which asks the application's own node. */
final class Script {

  private Script() {}

  /** Campaigns for a name, and returns the status of the answer. */
  static int standFor(String name) {
    return given()
        .contentType("application/json")
        .body("{\"instance\":\"x\",\"seq\":1,\"ttlMs\":5000}")
        .put("/elections/" + name + "/candidates/script")
        .statusCode();
  }
}
