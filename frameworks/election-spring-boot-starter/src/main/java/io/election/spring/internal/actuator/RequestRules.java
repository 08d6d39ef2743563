package io.election.spring.internal.actuator;

import io.election.spring.internal.LibraryObjects;
import io.election.spring.internal.actuator.LoginRules.Guarded;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.web.FilterChainProxy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.debug.DebugFilter;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.util.UriUtils;

/**
 * Applies the {@link LoginRules} to a servlet's request. The simulated request of Spring Security's
 * own evaluator would lack the address, the headers and the dispatcher type.
 */
public final class RequestRules implements ElectionWebEndpoint.CallerCheck {

  private static final String FILTER = "springSecurityFilterChain";

  /** A real request, the endpoint's path within its servlet, and the chain that it has passed. */
  private record Inquiry(
      HttpServletRequest real,
      String endpoint,
      FilterChainProxy chains,
      Optional<SecurityFilterChain> passed) {}

  private final Authentication visitor =
      new AnonymousAuthenticationToken(
          "election", "anonymousUser", AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS"));
  private final LoginRules rules;
  private final boolean isOn;

  public RequestRules(LoginRules rules) {
    this.rules = rules;
    this.isOn = rules.areChecked() && rules.context().containsBean(FILTER);
  }

  @Override
  public Optional<String> refusal(Guarded kind) {
    if (!isOn) {
      return Optional.empty();
    }
    Object bean = rules.context().getBean(FILTER);
    Object filter = bean instanceof DebugFilter debug ? debug.getFilterChainProxy() : bean;
    if (!(filter instanceof FilterChainProxy chains)
        || !(RequestContextHolder.getRequestAttributes()
            instanceof ServletRequestAttributes call)) {
      return Optional.of(rules.doubt());
    }
    HttpServletRequest real = call.getRequest();
    String path = Objects.requireNonNullElse(real.getPathInfo(), real.getServletPath());
    int start = (path + "/").indexOf(rules.path() + "/");
    if (start < 0) {
      return Optional.of(rules.doubt());
    }
    String endpoint = path.substring(0, start) + rules.path();
    Inquiry inquiry =
        new Inquiry(
            real, endpoint, chains, chainOf(new Question(real, real.getMethod(), path), chains));
    Optional<String> refusal = refusal(inquiry, kind, real.getMethod(), caller());
    if (refusal.isPresent() || kind != Guarded.CHANGE) {
      return refusal;
    }
    return refusal(inquiry, Guarded.JOBS, "GET", caller())
        .filter(line -> anyLoginMayChange(inquiry));
  }

  private Optional<String> refusal(
      Inquiry inquiry, Guarded kind, String method, Authentication login) {
    for (String below : kind.paths) {
      Question question = new Question(inquiry.real(), method, inquiry.endpoint() + below);
      Optional<SecurityFilterChain> chain = chainOf(question, inquiry.chains());
      Optional<String> refusal =
          chain.flatMap(
              found -> refusal(found, chain.equals(inquiry.passed()), question, below, login));
      if (refusal.isPresent()) {
        return refusal;
      }
    }
    return Optional.empty();
  }

  private Optional<String> refusal(
      SecurityFilterChain chain,
      boolean isPassed,
      Question question,
      String below,
      Authentication login) {
    List<Filter> filters = chain.getFilters();
    List<AuthorizationFilter> asked =
        filters.stream()
            .filter(AuthorizationFilter.class::isInstance)
            .map(AuthorizationFilter.class::cast)
            .toList();
    // The filter of spring-security-access, or the unknown filters of another chain, may decide.
    if (filters.stream().anyMatch(each -> LibraryObjects.isA(each, "FilterSecurityInterceptor"))
        || (asked.isEmpty() && !filters.isEmpty() && !isPassed)) {
      return Optional.of(rules.doubt());
    }
    // Another chain may have other users, so the login does not count there.
    Authentication caller = isPassed ? login : visitor;
    return asked.stream().allMatch(each -> allow(each, question, caller))
        ? Optional.empty()
        : Optional.of(rules.denial(question.getMethod(), below));
  }

  private boolean anyLoginMayChange(Inquiry inquiry) {
    try {
      return refusal(inquiry, Guarded.CHANGE, "POST", LoginRules.anyLogin()).isEmpty();
    } catch (RuntimeException needsOwnPrincipal) {
      // A rule that reads the application's own type of principal does not admit any login.
      return false;
    }
  }

  private static Optional<SecurityFilterChain> chainOf(Question question, FilterChainProxy chains) {
    return chains.getFilterChains().stream().filter(chain -> chain.matches(question)).findFirst();
  }

  private Authentication caller() {
    return Objects.requireNonNullElse(
        rules
            .context()
            .getBeanProvider(SecurityContextHolderStrategy.class)
            .getIfUnique(SecurityContextHolder::getContextHolderStrategy)
            .getContext()
            .getAuthentication(),
        visitor);
  }

  private static boolean allow(
      AuthorizationFilter rules, HttpServletRequest request, Authentication caller) {
    try {
      rules.getAuthorizationManager().verify(() -> caller, request);
      return true;
    } catch (AccessDeniedException denied) {
      return false;
    }
  }

  /**
   * The request with another method or path. It has its own attributes, because Spring caches the
   * parsed path in them.
   */
  private static final class Question extends HttpServletRequestWrapper {
    private final Map<String, Object> attributes = new HashMap<>();

    private final String method;

    /** The decoded path within the servlet. */
    private final String path;

    Question(HttpServletRequest real, String method, String path) {
      super(real);
      this.method = method;
      this.path = path;
      for (String name : Collections.list(real.getAttributeNames())) {
        if (!name.startsWith("org.springframework.web.")) {
          attributes.put(name, real.getAttribute(name));
        }
      }
    }

    @Override
    public String getMethod() {
      return method;
    }

    @Override
    public String getRequestURI() {
      String servlet = super.getPathInfo() == null ? "" : super.getServletPath();
      return getContextPath() + UriUtils.encodePath(servlet + path, StandardCharsets.UTF_8);
    }

    @Override
    @SuppressWarnings("JdkObsolete") // The API returns one.
    public StringBuffer getRequestURL() {
      String origin = super.getRequestURL().toString().replaceFirst("^(\\w+://[^/]*).*", "$1");
      return new StringBuffer(origin + getRequestURI());
    }

    @Override
    public String getServletPath() {
      return super.getPathInfo() == null ? path : super.getServletPath();
    }

    @Override
    public @Nullable String getPathInfo() {
      return super.getPathInfo() == null ? null : path;
    }

    @Override
    public @Nullable Object getAttribute(String name) {
      return attributes.get(name);
    }

    @Override
    public Enumeration<String> getAttributeNames() {
      return Collections.enumeration(attributes.keySet());
    }

    @Override
    public void setAttribute(String name, Object value) {
      attributes.put(name, value);
    }

    @Override
    public void removeAttribute(String name) {
      attributes.remove(name);
    }
  }
}
