package io.election.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.lang.reflect.Proxy;

/** A request without a login or an address, for the resources that log who gave an order. */
final class AnonymousRequest {

  static final RoutingContext CONTEXT = empty(RoutingContext.class);

  private AnonymousRequest() {}

  private static <T> T empty(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getName().equals("request") ? empty(HttpServerRequest.class) : null));
  }
}
