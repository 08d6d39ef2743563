package io.election.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.admin.ElectionAdmin;
import io.election.api.internal.DashboardFile;
import io.election.api.json.JsonValue;
import io.election.framework.admin.AdminRoutes;
import java.security.Principal;
import java.util.Optional;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.lang.Nullable;
import org.springframework.util.MimeType;

/**
 * Adds the overview, the actions and the dashboard below the endpoint. It answers with bytes, which
 * the application's JSON settings cannot change.
 */
@EndpointWebExtension(endpoint = ElectionEndpoint.class)
class ElectionWebEndpoint {

  private static final String ANY = "*/*";

  /** Checks the caller of a request that the application's own rules have admitted. */
  interface CallerCheck {
    /** Stands for the overview with the parameter {@code history}. */
    String HISTORY = "history";

    Optional<String> refusal(String method, String page);
  }

  private final ElectionAdmin admin;
  private final CallerCheck callers;
  private final AdminRoutes routes;

  ElectionWebEndpoint(
      ElectionAdmin admin, CallerCheck callers, boolean mayChange, boolean isOnJersey) {
    this.admin = admin;
    this.callers = callers;
    String hint = null;
    if (isOnJersey) {
      // It also takes the arguments from a query without a body, which any site's page can send.
      hint = "changes need Spring MVC or WebFlux, and Jersey serves this Actuator";
    } else if (!mayChange) {
      hint = EndpointAccess.HINT;
    }
    this.routes = new AdminRoutes(admin, hint);
  }

  @ReadOperation(produces = ANY)
  public WebEndpointResponse<byte[]> read(@Selector String page, @Nullable String history) {
    if (page.equals("overview") && history != null) {
      return answer(
          callers
              .refusal("GET", CallerCheck.HISTORY)
              .map(AdminRoutes.Answer::forbidden)
              .orElseGet(() -> routes.history(history)));
    }
    return page.equals("overview") ? answer(routes("GET", page).overview()) : serve(page);
  }

  @ReadOperation(produces = ANY)
  public WebEndpointResponse<byte[]> file(@Selector String page, @Selector String file) {
    return serve(page + "/" + file);
  }

  /** Actuator requires a JSON content type. Boot 3 knows only Spring's own {@code Nullable}. */
  @WriteOperation(produces = ANY)
  public WebEndpointResponse<byte[]> act(
      @Selector String page,
      @Nullable String action,
      @Nullable String name,
      @Nullable String to,
      @Nullable String run,
      SecurityContext caller) {
    String login = Optional.ofNullable(caller.getPrincipal()).map(Principal::getName).orElse(null);
    return page.equals("actions")
        ? answer(
            routes("POST", page)
                .act(JsonValue.object("action", action, "name", name, "to", to, "run", run), login))
        : new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
  }

  private AdminRoutes routes(String method, String page) {
    return callers.refusal(method, page).map(line -> new AdminRoutes(admin, line)).orElse(routes);
  }

  private static WebEndpointResponse<byte[]> serve(String path) {
    return DashboardFile.ofApplication(path)
        .map(file -> answer(new AdminRoutes.Answer(200, file.mediaType(), file.text())))
        .orElseGet(() -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND));
  }

  private static WebEndpointResponse<byte[]> answer(AdminRoutes.Answer answer) {
    return new WebEndpointResponse<>(
        answer.body().getBytes(UTF_8), answer.status(), MimeType.valueOf(answer.mediaType()));
  }
}
