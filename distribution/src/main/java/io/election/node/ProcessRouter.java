package io.election.node;

import io.election.http.ProblemPages;
import io.election.http.connections.RequestWatch;
import io.election.quarkus.internal.Dashboard;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/**
 * What a node makes of the whole HTTP server when the process is its own: the dashboard is at its
 * root, every error is an {@code application/problem+json}, and no client takes for ever.
 */
@Singleton
class ProcessRouter {

  void install(@Observes Router router) {
    Dashboard.install(router);
    ProblemPages.install(router);
    RequestWatch.install(router);
  }
}
