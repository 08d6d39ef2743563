package io.election.spring.internal.actuator;

import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import io.election.spring.internal.EnvironmentKeys;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;

/**
 * Lets a rule of Spring Security for one path of the endpoint protect the other paths too. {@link
 * RequestRules} and {@link ExchangeRules} ask the rules for those paths, each time with the method
 * of the real request, so that reads and changes may have different roles. A change that the rules
 * leave to {@link #anyLogin} must also pass the rules for reading jobs.
 */
public record LoginRules(ConfigurableApplicationContext context, AtomicBoolean hasWarned) {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final String KEY = "election.security.check-login-rules";

  /** The kinds of request, each with the paths from the endpoint on whose rules it must pass. */
  public enum Guarded {
    /** The dashboard's files and the caller's CSRF token. */
    FILE(""),
    JOBS("", "/", "/index.html", "/overview"),
    CHANGE("", "/", "/index.html", "/overview", "/actions");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<String> paths;

    Guarded(String... paths) {
      this.paths = List.of(paths);
    }
  }

  public LoginRules(ConfigurableApplicationContext context) {
    this(context, new AtomicBoolean());
  }

  boolean areChecked() {
    return Settings.unchecked(new EnvironmentKeys(context.getEnvironment())).flag(KEY);
  }

  /** Returns the endpoint's path, without that of the context or the servlet. */
  String path() {
    return Optional.ofNullable(context.getBeanProvider(PathMappedEndpoints.class).getIfUnique())
        .map(endpoints -> endpoints.getPath(EndpointId.of("election")))
        .orElse("/actuator/election");
  }

  /** Returns a login without a role. Rules that admit it do not single out who may act. */
  static Authentication anyLogin() {
    return UsernamePasswordAuthenticationToken.authenticated("election-any-login", "", List.of());
  }

  /** Returns the line for a caller whom the rule for another path or method denies. */
  String denial(String method, String below) {
    return String.format(
        Locale.ROOT,
        "this request must also pass the login rule for %s %s; send a login that it admits, give %s/** one rule, or set %s=false if the rules differ on purpose",
        method,
        path() + below,
        path(),
        KEY);
  }

  /** Returns the line for rules that cannot be asked, and logs it once, since a 403 may hide it. */
  String doubt() {
    String line =
        String.format(
            Locale.ROOT,
            "Election refuses requests to %s/**, because it cannot ask login rules that come from a FilterSecurityInterceptor or from other filters; write them with authorizeHttpRequests (authorizeExchange on WebFlux), or make sure that they cover these paths and then set %s=false",
            path(),
            KEY);
    if (!hasWarned.getAndSet(true)) {
      LOG.log(Level.WARNING, line);
    }
    return line;
  }
}
