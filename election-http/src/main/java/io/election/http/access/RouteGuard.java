package io.election.http.access;

import io.election.http.json.Problem;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;

/** Applies the rules of our endpoints to a plain route, as on the management interface. */
@Singleton
public class RouteGuard {

  private final Instance<AccessPolicy> policy;

  RouteGuard(Instance<AccessPolicy> policy) {
    this.policy = policy;
  }

  /** Refuses the request, or passes it to the next handler. */
  public void check(Demand demand, RoutingContext request) {
    policy
        .get()
        .refusePage(demand, request)
        .ifPresentOrElse(problem -> end(request, problem), () -> checkLogin(demand, request));
  }

  void checkLogin(Demand demand, RoutingContext request) {
    policy
        .get()
        .refuse(demand, request)
        .subscribe()
        .with(
            refused -> refused.ifPresentOrElse(problem -> end(request, problem), request::next),
            request::fail);
  }

  static void end(RoutingContext request, Problem problem) {
    request.request().resume();
    problem.end(request);
  }
}
