package io.election.spring;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Decides whether the endpoint may change anything. Before Boot 3.4, Actuator offers all operations
 * of an exposed endpoint, so we read and enforce the key of later versions ourselves.
 */
record EndpointAccess(ApplicationContext context) {

  private static final String KEY = "management.endpoint.election.access";

  static final String HINT = "changes are off; allow them with " + KEY + "=unrestricted";

  boolean isEnforcedByActuator() {
    return ClassUtils.isPresent(
        "org.springframework.boot.actuate.endpoint.EndpointAccessResolver",
        EndpointId.class.getClassLoader());
  }

  boolean allowsChanges() {
    return isEnforcedByActuator()
        ? SinceBoot34.allowsChanges(context)
        : context.getEnvironment().getProperty(KEY, "").strip().equalsIgnoreCase("unrestricted");
  }

  /** Earlier versions cannot load this class. */
  private static final class SinceBoot34 {
    static boolean allowsChanges(ApplicationContext context) {
      var resolver = context.getBeanProvider(EndpointAccessResolver.class).getIfUnique();
      return resolver != null
          && resolver.accessFor(EndpointId.of("election"), Access.READ_ONLY) == Access.UNRESTRICTED;
    }
  }
}
