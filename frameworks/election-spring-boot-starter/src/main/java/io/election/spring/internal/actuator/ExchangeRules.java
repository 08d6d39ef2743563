package io.election.spring.internal.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.framework.admin.AdminRoutes;
import io.election.spring.internal.actuator.LoginRules.Guarded;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.authorization.AuthorizationWebFilter;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Applies the {@link LoginRules} on WebFlux, where an operation of Actuator cannot see its request.
 * It has no order, so it comes after Spring Security's filter.
 */
public final class ExchangeRules implements WebFilter {

  private final LoginRules rules;
  private final List<SecurityWebFilterChain> chains;
  private final boolean isOn;
  private final boolean hasOwnPort;
  private final String endpoint;
  private final PathPattern paths;

  public ExchangeRules(LoginRules rules) {
    ApplicationContext context = rules.context();
    this.rules = rules;
    this.chains = context.getBeanProvider(SecurityWebFilterChain.class).orderedStream().toList();
    this.isOn = rules.areChecked();
    this.hasOwnPort =
        ManagementPortType.get(context.getEnvironment()) == ManagementPortType.DIFFERENT;
    this.endpoint = rules.path();
    PathPatternParser parser = new PathPatternParser();
    parser.setCaseSensitive(false);
    this.paths = parser.parse(endpoint + "/{*below}");
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain next) {
    ServerHttpRequest request = exchange.getRequest();
    PathContainer path = request.getPath().pathWithinApplication();
    PathPattern.PathMatchInfo match = paths.matchAndExtract(path);
    if (match == null || (hasOwnPort && rules.context().equals(exchange.getApplicationContext()))) {
      return next.filter(exchange);
    }
    String below = match.getUriVariables().getOrDefault("below", "");
    boolean isChange = request.getMethod().equals(HttpMethod.POST);
    // Actuator lets the query or the body replace a selector, which would evade a rule for one
    // path.
    if (request.getQueryParams().containsKey("page")
        || (isChange && !List.of("", "/", "/actions").contains(below))) {
      exchange.getResponse().setStatusCode(HttpStatus.NOT_FOUND);
      return Mono.empty();
    }
    if (!isOn || (below.isEmpty() && !isChange)) {
      return next.filter(exchange);
    }
    Guarded read = below.startsWith("/overview") ? Guarded.JOBS : Guarded.FILE;
    return (isChange ? refusalOfChange(exchange) : refusal(read, request.getMethod(), exchange))
        .map(line -> forbid(exchange.getResponse(), line))
        .defaultIfEmpty(Mono.defer(() -> next.filter(exchange)))
        .flatMap(answer -> answer);
  }

  private Mono<String> refusalOfChange(ServerWebExchange real) {
    Mono<String> change = refusal(Guarded.CHANGE, HttpMethod.POST, real);
    Mono<Boolean> anyLoginMayChange =
        change
            .contextWrite(ReactiveSecurityContextHolder.withAuthentication(LoginRules.anyLogin()))
            .hasElement()
            .map(isRefused -> !isRefused)
            // A rule that reads the application's own type of principal does not admit any login.
            .onErrorReturn(false);
    return change.switchIfEmpty(
        refusal(Guarded.JOBS, HttpMethod.GET, real).filterWhen(line -> anyLoginMayChange));
  }

  private Mono<String> refusal(Guarded kind, HttpMethod method, ServerWebExchange real) {
    return chainOf(real)
        .map(Optional::of)
        .defaultIfEmpty(Optional.empty())
        .flatMapMany(
            passed ->
                Flux.fromIterable(kind.paths)
                    .concatMap(below -> refusal(real, passed, method, below)))
        .next();
  }

  private Mono<String> refusal(
      ServerWebExchange real,
      Optional<SecurityWebFilterChain> passed,
      HttpMethod method,
      String below) {
    String path = real.getRequest().getPath().contextPath().value() + endpoint + below;
    ServerWebExchange question =
        real.mutate().request(request -> request.method(method).path(path)).build();
    return chainOf(question)
        .flatMap(chain -> ask(chain, passed.equals(Optional.of(chain)), question))
        .onErrorReturn(AccessDeniedException.class, rules.denial(method.name(), below));
  }

  /** Fails if the rules deny the caller, and returns a line if they cannot be asked. */
  private Mono<String> ask(
      SecurityWebFilterChain chain, boolean isPassed, ServerWebExchange question) {
    Flux<AuthorizationWebFilter> asked = chain.getWebFilters().ofType(AuthorizationWebFilter.class);
    Mono<String> verdict =
        asked.concatMap(each -> each.filter(question, admitted -> Mono.empty())).then(Mono.empty());
    if (isPassed) {
      return verdict;
    }
    // Another chain may have other users, so the login does not count there.
    return asked
        .hasElements()
        .flatMap(canBeAsked -> canBeAsked ? verdict : Mono.just(rules.doubt()))
        .contextWrite(ReactiveSecurityContextHolder.clearContext());
  }

  private Mono<SecurityWebFilterChain> chainOf(ServerWebExchange exchange) {
    return Flux.fromIterable(chains).filterWhen(chain -> chain.matches(exchange)).next();
  }

  private static Mono<Void> forbid(ServerHttpResponse response, String line) {
    AdminRoutes.Answer answer = AdminRoutes.Answer.forbidden(line);
    response.setStatusCode(HttpStatus.FORBIDDEN);
    response.getHeaders().setContentType(MediaType.valueOf(answer.mediaType()));
    return response.writeWith(
        Mono.just(response.bufferFactory().wrap(answer.body().getBytes(UTF_8))));
  }
}
