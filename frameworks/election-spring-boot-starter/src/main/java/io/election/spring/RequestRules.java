package io.election.spring;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.FilterChainProxy;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.debug.DebugFilter;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Asks Spring Security's rules about the present request. The simulated request of its own
 * evaluator lacks the address, the headers and the dispatcher type. Loaded only for servlets.
 */
final class RequestRules {

  private RequestRules() {}

  /**
   * Returns whether the rules admit the caller; empty if no {@link AuthorizationFilter} decides.
   *
   * @param atEndpoint leaves out the last segment of the request's path
   */
  static Optional<Boolean> allow(Object security, boolean atEndpoint, Authentication caller) {
    Object filter = security instanceof DebugFilter debug ? debug.getFilterChainProxy() : security;
    if (!(filter instanceof FilterChainProxy chains)
        || !(RequestContextHolder.getRequestAttributes()
            instanceof ServletRequestAttributes call)) {
      return Optional.empty();
    }
    HttpServletRequest request = new Question(call.getRequest(), atEndpoint);
    return chains.getFilterChains().stream()
        .filter(chain -> chain.matches(request))
        .findFirst()
        .stream()
        .flatMap(chain -> chain.getFilters().stream())
        .filter(AuthorizationFilter.class::isInstance)
        .map(rules -> allow((AuthorizationFilter) rules, request, caller))
        .reduce(Boolean::logicalAnd);
  }

  private static boolean allow(
      AuthorizationFilter rules, HttpServletRequest request, Authentication caller) {
    try {
      // Only this method exists in all supported versions.
      rules.getAuthorizationManager().verify(() -> caller, request);
      return true;
    } catch (AccessDeniedException denied) {
      return false;
    }
  }

  /** Has its own attributes, because Spring caches the parsed path in them. */
  private static final class Question extends HttpServletRequestWrapper {
    private final Map<String, Object> attributes = new HashMap<>();
    private final boolean atEndpoint;

    Question(HttpServletRequest real, boolean atEndpoint) {
      super(real);
      this.atEndpoint = atEndpoint;
      for (String name : Collections.list(real.getAttributeNames())) {
        if (!name.startsWith("org.springframework.web.")) {
          attributes.put(name, real.getAttribute(name));
        }
      }
    }

    private String moved(String path) {
      return atEndpoint ? path.replaceFirst("/[^/]+/?$", "") : path;
    }

    @Override
    public String getRequestURI() {
      return moved(super.getRequestURI());
    }

    @Override
    @SuppressWarnings("JdkObsolete") // The API returns one.
    public StringBuffer getRequestURL() {
      return new StringBuffer(moved(super.getRequestURL().toString()));
    }

    @Override
    public String getServletPath() {
      return super.getPathInfo() == null ? moved(super.getServletPath()) : super.getServletPath();
    }

    @Override
    public @Nullable String getPathInfo() {
      return super.getPathInfo() == null ? null : moved(super.getPathInfo());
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
