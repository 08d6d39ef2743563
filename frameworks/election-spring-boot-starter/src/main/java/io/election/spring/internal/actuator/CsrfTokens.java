package io.election.spring.internal.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.json.JsonValue;
import java.util.Map;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Gives callers their own CSRF token of Spring Security. The token is valid for the whole
 * application, so a request from another origin gets none, even if Actuator's CORS settings admit
 * it. A browser sends no {@code Origin} with a GET to the page's own origin.
 */
final class CsrfTokens {

  private static final String NONE = "{}";

  private CsrfTokens() {}

  /** Returns the body of the answer to the present request: bytes, or a publisher on WebFlux. */
  static Object ofCaller() {
    if (has("org.springframework.security.web.csrf.CsrfToken")) {
      if (OnServlet.hasRequest()) {
        return OnServlet.token().getBytes(UTF_8);
      } else if (has("org.springframework.web.reactive.DispatcherHandler")) {
        return OnWebFlux.token();
      }
    }
    return NONE.getBytes(UTF_8);
  }

  private static boolean has(String type) {
    return ClassUtils.isPresent(type, CsrfTokens.class.getClassLoader());
  }

  private static final class OnServlet {
    static boolean hasRequest() {
      return RequestContextHolder.getRequestAttributes() != null;
    }

    static String token() {
      return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes call
              && call.getRequest().getHeader("Origin") == null
              && call.getRequest().getAttribute(CsrfToken.class.getName()) instanceof CsrfToken own
          ? JsonValue.object("header", own.getHeaderName(), "token", own.getToken()).toString()
          : NONE;
    }
  }

  private static final class OnWebFlux {
    /** Spring Security puts the exchange into the subscriber's context. */
    static Object token() {
      var type = org.springframework.security.web.server.csrf.CsrfToken.class;
      return Mono.deferContextual(
              context ->
                  Mono.justOrEmpty(context.<ServerWebExchange>getOrEmpty(ServerWebExchange.class)))
          .filter(exchange -> exchange.getRequest().getHeaders().getOrigin() == null)
          .flatMap(exchange -> exchange.getAttributeOrDefault(type.getName(), Mono.empty()))
          .cast(type)
          .map(own -> Map.of("header", own.getHeaderName(), "token", own.getToken()))
          .defaultIfEmpty(Map.of());
    }
  }
}
