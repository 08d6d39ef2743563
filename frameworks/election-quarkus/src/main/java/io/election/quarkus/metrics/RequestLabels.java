package io.election.quarkus.metrics;

import io.election.api.transport.RouteTemplates;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a caller's text out of the labels of the HTTP server's metrics, where each new value takes
 * memory for good. Quarkus copies the method as it was sent, and the path too if the request ends
 * before it reaches an endpoint.
 */
public final class RequestLabels implements MeterFilter {

  private static final String UNKNOWN = "UNKNOWN";

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

  /** The values that Quarkus puts in the place of a path. */
  private static final Set<String> PLACEHOLDERS =
      Set.of("NOT_FOUND", "REDIRECTION", "root", UNKNOWN, "/cors-preflight");

  private final RouteTemplates routes;
  private volatile boolean isDisabled;

  /**
   * Creates a filter.
   *
   * @param routes the labels of other paths stay as they are
   */
  public RequestLabels(RouteTemplates routes) {
    this.routes = routes;
  }

  /** Creates a filter for a server that has no other routes than these. */
  public static RequestLabels ofWholeServer(RouteTemplates routes) {
    return new RequestLabels(path -> routes.templateOf(path).or(() -> Optional.of(UNKNOWN)));
  }

  /**
   * Leaves all labels as they are from now on. A filter cannot be removed from Micrometer's global
   * registry, so after a live reload it is still called, and its routes are gone.
   */
  public void disable() {
    isDisabled = true;
  }

  @Override
  public Meter.Id map(Meter.Id id) {
    String uri = id.getTag("uri");
    if (isDisabled || uri == null || !id.getName().startsWith("http.server.")) {
      return id;
    }
    Optional<String> label = PLACEHOLDERS.contains(uri) ? Optional.of(uri) : routes.templateOf(uri);
    return label.map(known -> withKnownMethod(id.withTag(Tag.of("uri", known)))).orElse(id);
  }

  private static Meter.Id withKnownMethod(Meter.Id id) {
    String method = id.getTag("method");
    return method == null || METHODS.contains(method) ? id : id.withTag(Tag.of("method", UNKNOWN));
  }
}
