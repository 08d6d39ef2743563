package io.election.quarkus.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.RouteTemplates;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No label of a node's routes takes a caller's text; an application keeps its own labels. */
class RequestLabelsTest {

  private static final RouteTemplates ROUTES =
      path -> Optional.of("/elections/{name}").filter(template -> path.startsWith("/elections/"));

  @ParameterizedTest
  @CsvSource({
    "GET, /elections/billing, GET /elections/{name}, GET /elections/{name}",
    "MADE-UP, /elections/{name}, UNKNOWN /elections/{name}, UNKNOWN /elections/{name}",
    "MADE-UP, NOT_FOUND, UNKNOWN NOT_FOUND, UNKNOWN NOT_FOUND",
    "PROPFIND, /files/{id}, PROPFIND /files/{id}, UNKNOWN UNKNOWN"
  })
  void labels(String method, String uri, String inApplication, String inNode) {
    Tags tags = Tags.of("method", method, "uri", uri);
    Meter.Id id = new Meter.Id("http.server.requests", tags, null, null, Meter.Type.TIMER);

    assertThat(labelsOf(new RequestLabels(ROUTES).map(id))).isEqualTo(inApplication);
    assertThat(labelsOf(RequestLabels.ofWholeServer(ROUTES).map(id))).isEqualTo(inNode);
  }

  @Test
  void disabledFilterLeavesTheLabelsToItsSuccessor() {
    Tags tags = Tags.of("method", "GET", "uri", "/leader");
    Meter.Id id = new Meter.Id("http.server.requests", tags, null, null, Meter.Type.TIMER);
    RequestLabels filter =
        RequestLabels.ofWholeServer(
            path -> {
              throw new IllegalStateException("the application has stopped");
            });

    filter.disable();

    assertThat(labelsOf(filter.map(id))).isEqualTo("GET /leader");
  }

  private static String labelsOf(Meter.Id id) {
    return id.getTag("method") + " " + id.getTag("uri");
  }
}
