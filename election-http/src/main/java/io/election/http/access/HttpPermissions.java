package io.election.http.access;

import io.election.http.json.Problem;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.ManagementInterface;
import io.quarkus.vertx.http.runtime.security.HttpSecurityPolicy;
import io.quarkus.vertx.http.security.HttpSecurity;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * What Quarkus has to know of who may do what, beside what the endpoints say: that it may let peers
 * through, and that metrics and the API's description are for readers.
 */
@Singleton
class HttpPermissions {

  private final Config config;
  private final Endpoints endpoints;
  private final NodePresence node;
  private final Instance<AccessPolicy> policy;

  HttpPermissions(
      Config config, Endpoints endpoints, NodePresence node, Instance<AccessPolicy> policy) {
    this.node = node;
    this.config = config;
    this.endpoints = endpoints;
    this.policy = policy;
  }

  void add(@Observes HttpSecurity security) {
    if (!node.isHere()) {
      return;
    }
    // Of several paths the most exact one counts, so what an application asks of everybody (/*) is
    // not asked of its own replicas, which prove themselves in another way.
    List<String> ofPeers = new ArrayList<>(endpoints.ofPeers());
    // These have a guard that also takes a login of the application.
    ofPeers.add(Endpoints.prefix() + "/named/v1/*");
    security.path(ofPeers.toArray(String[]::new)).permit();
    // Shared: this is asked for beside whatever the application asks for.
    security.path(ofOperations().toArray(String[]::new)).shared().policy(this::mayRead);
  }

  /**
   * The same where metrics and the description have a port of their own, which knows no {@link
   * HttpSecurity}.
   *
   * @throws IllegalStateException if they are to be protected and nobody can log in there
   */
  void add(@Observes ManagementInterface management, RouteGuard guard) {
    if (!node.isHere() || !isOn(AccessPolicy.PROTECT_READS)) {
      return;
    }
    if (!isOn("quarkus.management.auth.enabled")) {
      throw new IllegalStateException(
          AccessPolicy.PROTECT_READS
              + "=true cannot protect metrics on the port of quarkus.management.enabled=true, since"
              + " nobody can log in there; build the application with"
              + " quarkus.management.auth.enabled=true");
    }
    URI root = URI.create("/").resolve(directory(value("quarkus.management.root-path", "q")));
    for (String path : below(root)) {
      // After those that find out who asks, and before what answers.
      management
          .router()
          .route(path)
          .order(-1)
          .handler(request -> guard.checkLogin(Demand.READ, request));
    }
  }

  /** Health stays open: what restarts a node has no password for it. */
  private List<String> ofOperations() {
    return below(
        operationsPath(
            value("quarkus.http.root-path", "/"),
            value("quarkus.http.non-application-root-path", "q"),
            isOn(AccessPolicy.PROTECT_READS) && !isOn("quarkus.management.enabled")));
  }

  private List<String> below(URI operations) {
    String metrics = value("quarkus.micrometer.export.prometheus.path", "metrics");
    String description = value("quarkus.smallrye-openapi.path", "openapi");
    return Stream.of(
            metrics + "/*",
            description + "/*",
            description + ".json",
            description + ".yaml",
            description + ".yml")
        .map(path -> operations.resolve(path).getPath())
        .toList();
  }

  /**
   * Where metrics and the description stand.
   *
   * @throws IllegalStateException if they are to be protected and can't be
   */
  static URI operationsPath(String rootPath, String operationsPath, boolean protectReads) {
    URI root = URI.create(directory(rootPath));
    URI operations = root.resolve(directory(operationsPath));
    if (protectReads && !operations.getPath().startsWith(root.getPath())) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "%s=true cannot protect metrics at quarkus.http.non-application-root-path=%s, since Quarkus does not authenticate requests outside quarkus.http.root-path=%s; put them below it with a path that has no leading slash",
              AccessPolicy.PROTECT_READS,
              operationsPath,
              rootPath));
    }
    return operations;
  }

  private boolean isOn(String key) {
    return config.getOptionalValue(key, Boolean.class).orElse(false);
  }

  private String value(String key, String otherwise) {
    return config.getOptionalValue(key, String.class).orElse(otherwise);
  }

  private static String directory(String path) {
    return path.endsWith("/") ? path : path + "/";
  }

  private Uni<HttpSecurityPolicy.CheckResult> mayRead(
      RoutingContext request,
      Uni<SecurityIdentity> identity,
      HttpSecurityPolicy.AuthorizationRequestContext context) {
    return policy
        .get()
        .refuse(Demand.READ, request)
        .flatMap(
            refused ->
                refused
                    .map(problem -> answer(request, problem))
                    .orElseGet(HttpSecurityPolicy.CheckResult::permit));
  }

  /** Answers, and never says whether the request may go on: it is at its end. */
  private static Uni<HttpSecurityPolicy.CheckResult> answer(
      RoutingContext request, Problem problem) {
    RouteGuard.end(request, problem);
    return Uni.createFrom().nothing();
  }
}
