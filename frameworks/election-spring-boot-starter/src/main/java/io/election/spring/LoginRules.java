package io.election.spring;

import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.web.access.WebInvocationPrivilegeEvaluator;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Detects Spring Security rules that protect the endpoint, but not the paths below it. Such rules
 * were complete in version 0.2.0. Loaded only where Spring Security is.
 */
final class LoginRules
    implements ElectionWebEndpoint.CallerCheck, ApplicationListener<ApplicationReadyEvent> {

  private static final String KEY = "election.security.check-login-rules";
  private static final String FILTER = "springSecurityFilterChain";

  /** The answers of Spring Security for the endpoint and one path below it. */
  private enum Verdict {
    ENDPOINT_ALLOWED,
    ONLY_ENDPOINT_DENIED,
    /** The evaluator also answers this if its simulated request matches no filter chain. */
    BOTH_DENIED,
    UNKNOWN
  }

  private final Authentication anonymous =
      new AnonymousAuthenticationToken(
          "election", "anonymousUser", AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS"));
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final ConfigurableApplicationContext context;
  private final boolean isOn;

  LoginRules(ConfigurableApplicationContext context) {
    this.context = context;
    this.isOn =
        Settings.unchecked(new EnvironmentKeys(context.getEnvironment())).flag(KEY)
            && (context.containsBean(FILTER)
                || context.containsBean(
                    "org.springframework.security.config.annotation.web.reactive.WebFluxSecurityConfiguration.WebFilterChainFilter"));
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    if (!isOn || !event.getApplicationContext().equals(context)) {
      return;
    }
    Verdict read = verdict("GET", "overview", anonymous);
    Verdict change = verdict("POST", "actions", anonymous);
    if (read == Verdict.ONLY_ENDPOINT_DENIED || change == Verdict.ONLY_ENDPOINT_DENIED) {
      warn(gap());
    } else if (read == Verdict.UNKNOWN || change == Verdict.UNKNOWN || hasOwnPort()) {
      warn(doubt());
    }
  }

  @Override
  public Optional<String> refusal(String method, String page) {
    // Version 0.3.0 has shown the overview under such rules, but no history with its logins.
    boolean needsLogin = method.equals("POST") || page.equals(HISTORY);
    if (!isOn || (!needsLogin && !warnings.isEmpty())) {
      return Optional.empty();
    }
    Authentication known =
        context
            .getBeanProvider(SecurityContextHolderStrategy.class)
            .getIfUnique(SecurityContextHolder::getContextHolderStrategy)
            .getContext()
            .getAuthentication();
    Authentication caller = known == null ? anonymous : known;
    boolean isAnonymous = caller instanceof AnonymousAuthenticationToken;
    Verdict verdict = verdict(method, page.equals(HISTORY) ? "overview" : page, caller);
    if (verdict == Verdict.ONLY_ENDPOINT_DENIED) {
      warn(gap());
      return needsLogin && isAnonymous ? Optional.of(gap()) : Optional.empty();
    }
    if (isAnonymous && verdict != Verdict.ENDPOINT_ALLOWED) {
      // The request has passed the real rules, so the evaluator does not reflect them.
      warn(doubt());
    }
    return Optional.empty();
  }

  private Verdict verdict(String method, String page, Authentication caller) {
    try {
      if (isAllowed(method, "", caller)) {
        return Verdict.ENDPOINT_ALLOWED;
      }
      return isAllowed(method, "/" + page, caller)
          ? Verdict.ONLY_ENDPOINT_DENIED
          : Verdict.BOTH_DENIED;
    } catch (RuntimeException unknown) {
      // WebFlux has no evaluator, and at the start a rule such as hasIpAddress has no request.
      return Verdict.UNKNOWN;
    }
  }

  /** Asks with the real request if there is one, and otherwise with a simulated one. */
  private boolean isAllowed(String method, String below, Authentication caller) {
    Optional<Boolean> real =
        RequestContextHolder.getRequestAttributes() == null
            ? Optional.empty()
            : RequestRules.allow(context.getBean(FILTER), below.isEmpty(), caller);
    return real.orElseGet(
        () ->
            context
                .getBean(WebInvocationPrivilegeEvaluator.class)
                .isAllowed("", path() + below, method, caller));
  }

  private boolean hasOwnPort() {
    return ManagementPortType.get(context.getEnvironment()) == ManagementPortType.DIFFERENT;
  }

  private String path() {
    String servlet =
        hasOwnPort() ? "" : context.getEnvironment().getProperty("spring.mvc.servlet.path", "");
    return servlet.replaceFirst("/$", "")
        + Optional.ofNullable(context.getBeanProvider(PathMappedEndpoints.class).getIfUnique())
            .map(endpoints -> endpoints.getPath(EndpointId.of("election")))
            .orElse("/actuator/election");
  }

  private String gap() {
    return String.format(
        Locale.ROOT,
        "the login rule for %s does not cover the paths below it, which show the errors of jobs and can control them; extend it to %s/**, or set %s=false if that is intended",
        path(),
        path(),
        KEY);
  }

  private String doubt() {
    return String.format(
        Locale.ROOT,
        "Election cannot tell whether the login rules cover %s/**, which shows the errors of jobs and can control them; make sure that they do, and then set %s=false",
        path(),
        KEY);
  }

  private void warn(String line) {
    if (!warnings.contains(gap()) && warnings.add(line)) {
      QueuedLogger.create().log(Level.WARNING, line);
    }
  }
}
