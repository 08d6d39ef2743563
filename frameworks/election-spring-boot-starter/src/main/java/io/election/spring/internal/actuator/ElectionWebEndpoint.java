package io.election.spring.internal.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.admin.ElectionAdmin;
import io.election.api.json.JsonValue;
import io.election.framework.admin.AdminRoutes;
import io.election.framework.dashboard.DashboardFile;
import io.election.spring.internal.actuator.LoginRules.Guarded;
import java.security.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.http.HttpStatus;
import org.springframework.util.MimeType;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.server.ResponseStatusException;

/**
 * Adds the overview, the actions and the dashboard below the endpoint. It answers with bytes, which
 * the application's JSON settings cannot change.
 */
@EndpointWebExtension(endpoint = ElectionEndpoint.class)
public class ElectionWebEndpoint {

  private static final String ANY = "*/*";
  private static final String PATH_VARIABLES =
      "org.springframework.web.servlet.HandlerMapping.uriTemplateVariables";

  /** Checks the caller of a request that the application's own rules have admitted. */
  public interface CallerCheck {
    Optional<String> refusal(Guarded kind);
  }

  /** An application without spring-web cannot load this class. */
  private static final class Forbidden {
    static RuntimeException because(String line) {
      return new ResponseStatusException(HttpStatus.FORBIDDEN, line);
    }
  }

  private final ElectionEndpoint endpoint;
  private final CallerCheck callers;
  private final AdminRoutes routes;
  private final boolean isOnJersey;
  private final boolean isInsecure;

  public ElectionWebEndpoint(
      ElectionEndpoint endpoint,
      ElectionAdmin admin,
      CallerCheck callers,
      boolean mayChange,
      boolean isOnJersey,
      boolean isInsecure) {
    this.endpoint = endpoint;
    this.callers = callers;
    this.isOnJersey = isOnJersey;
    this.isInsecure = isInsecure;
    String hint = null;
    if (isOnJersey) {
      // It also takes the arguments from a query without a body, which any site's page can send.
      hint = "changes need Spring MVC or WebFlux, and Jersey serves this Actuator";
    } else if (!mayChange) {
      hint = "changes are off; allow them with management.endpoint.election.access=unrestricted";
    }
    this.routes = new AdminRoutes(admin, hint);
  }

  @ReadOperation(produces = ANY)
  public WebEndpointResponse<?> read(@Selector String page, @Nullable String history) {
    if (!isInPath(page)) {
      return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
    } else if (page.equals("csrf")) {
      return ifAdmitted(
          Guarded.FILE,
          () ->
              new WebEndpointResponse<>(
                  CsrfTokens.ofCaller(), MimeType.valueOf("application/json")));
    } else if (page.equals("overview")) {
      return ifAdmitted(
          Guarded.JOBS,
          () -> answer(history == null ? routes.overview() : routes.history(history)));
    }
    return ifAdmitted(Guarded.FILE, () -> serve(page));
  }

  /** Also matches the endpoint's path with a final slash. Jersey prefers it to {@link #read}. */
  @ReadOperation(produces = ANY)
  public WebEndpointResponse<?> file(
      @Selector(match = Selector.Match.ALL_REMAINING) String[] file, @Nullable String history) {
    String path = file.length == 0 ? "index.html" : String.join("/", file);
    return isOnJersey ? read(path, history) : ifAdmitted(Guarded.FILE, () -> serve(path));
  }

  /** Actuator requires a JSON content type. */
  @WriteOperation(produces = ANY)
  public WebEndpointResponse<?> act(
      @Selector String page,
      @Nullable String action,
      @Nullable String name,
      @Nullable String to,
      @Nullable String run,
      @Nullable String token,
      SecurityContext caller) {
    String login = Optional.ofNullable(caller.getPrincipal()).map(Principal::getName).orElse(null);
    JsonValue request =
        JsonValue.object("action", action, "name", name, "to", to, "run", run, "token", token);
    return page.equals("actions") && isInPath(page)
        ? ifAdmitted(Guarded.CHANGE, () -> answer(routes.act(request, login)))
        : new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
  }

  /** Replaces the endpoint's own operation, and so must have no result. */
  @WriteOperation
  public void transfer(String to) {
    callers
        .refusal(Guarded.CHANGE)
        .ifPresent(
            line -> {
              throw Forbidden.because(line);
            });
    endpoint.transfer(to);
  }

  /**
   * Actuator lets the query or the body replace a selector, which would evade a login rule for one
   * path. Only Spring MVC shows an operation the original; see also {@link ExchangeRules}.
   */
  private static boolean isInPath(String page) {
    RequestAttributes request = RequestContextHolder.getRequestAttributes();
    return request == null
        || !(request.getAttribute(PATH_VARIABLES, RequestAttributes.SCOPE_REQUEST)
            instanceof Map<?, ?> variables)
        || page.equals(variables.get("page"));
  }

  private WebEndpointResponse<?> ifAdmitted(Guarded kind, Supplier<WebEndpointResponse<?>> work) {
    Optional<String> refusal = callers.refusal(kind);
    return refusal.isPresent() ? answer(AdminRoutes.Answer.forbidden(refusal.get())) : work.get();
  }

  private WebEndpointResponse<byte[]> serve(String path) {
    return DashboardFile.ofApplication(path)
        .map(file -> file.trustingNetwork(isInsecure))
        .map(file -> answer(new AdminRoutes.Answer(200, file.mediaType(), file.text())))
        .orElseGet(() -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND));
  }

  private static WebEndpointResponse<byte[]> answer(AdminRoutes.Answer answer) {
    return new WebEndpointResponse<>(
        answer.body().getBytes(UTF_8), answer.status(), MimeType.valueOf(answer.mediaType()));
  }
}
