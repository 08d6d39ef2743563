package io.election.spring;

import io.election.api.NotLeaderException;
import io.election.api.log.QueuedLogger;
import io.election.framework.internal.RefusedRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import reactor.core.publisher.Mono;

/** Answers 503 for a {@link NotLeaderException} that no handler of the application has taken. */
final class RefusalStatus {

  private RefusalStatus() {}

  /** Logs a refusal, and returns a text without its keys and hosts for the client. */
  private static String report(NotLeaderException refusal) {
    RefusedRequest request = new RefusedRequest(refusal);
    QueuedLogger.create().log(Level.WARNING, request.forLog());
    return request.forVisitor();
  }

  /** It has no order, so it comes after the resolvers of Spring MVC and of the application. */
  static final class InMvc implements HandlerExceptionResolver {
    @Override
    public @Nullable ModelAndView resolveException(
        HttpServletRequest request,
        HttpServletResponse response,
        @Nullable Object handler,
        Exception failure) {
      if (!(failure instanceof NotLeaderException refusal) || response.isCommitted()) {
        return null;
      }
      try {
        response.setHeader(HttpHeaders.RETRY_AFTER, RefusedRequest.RETRY_AFTER);
        response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE, report(refusal));
        return new ModelAndView();
      } catch (IOException unsent) {
        failure.addSuppressed(unsent);
        return null;
      }
    }
  }

  /** It gives the failure its status just before Spring Boot's handler writes the answer. */
  static final class InWebFlux implements WebExceptionHandler, Ordered {
    private final BeanFactory beans;

    InWebFlux(BeanFactory beans) {
      this.beans = beans;
    }

    /** Boot's handler has -1. An application's handler with -2 is registered before this one. */
    @Override
    public int getOrder() {
      return -2;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
      if (!(failure instanceof NotLeaderException refusal) || !isNextOfSpring()) {
        return Mono.error(failure);
      } else if (!exchange.getResponse().isCommitted()) {
        exchange
            .getResponse()
            .getHeaders()
            .set(HttpHeaders.RETRY_AFTER, RefusedRequest.RETRY_AFTER);
      }
      return Mono.error(
          new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, report(refusal), refusal));
    }

    /** A handler that has replaced Boot's must see the refusal itself. */
    private boolean isNextOfSpring() {
      return beans
          .getBeanProvider(WebExceptionHandler.class)
          .orderedStream()
          .dropWhile(handler -> !(handler instanceof InWebFlux))
          .skip(1)
          .limit(1)
          .allMatch(next -> next.getClass().getName().startsWith("org.springframework."));
    }
  }
}
