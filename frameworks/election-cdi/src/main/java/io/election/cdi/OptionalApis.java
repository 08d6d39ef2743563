package io.election.cdi;

import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Says which APIs the server has. A class that names one of them is loaded only if it does. */
final class OptionalApis {

  static final boolean CONFIG = has("org.eclipse.microprofile.config.ConfigProvider");
  static final boolean HEALTH = has("org.eclipse.microprofile.health.HealthCheck");
  static final boolean MICROMETER = has("io.micrometer.core.instrument.MeterRegistry");
  static final boolean CONCURRENCY = has("jakarta.enterprise.concurrent.ContextService");
  static final boolean EJB = has("jakarta.ejb.Timer");
  static final boolean TRANSACTIONS = has("jakarta.transaction.Synchronization");

  private OptionalApis() {}

  private static boolean has(String name) {
    try {
      Class.forName(name, false, OptionalApis.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException missing) {
      return false;
    }
  }

  /** Looks a name up in JNDI; empty if it is not bound, or if there is no JNDI, as in Java SE. */
  @SuppressWarnings("BanJNDI") // Names come from this jar and from the application's keys.
  static <T> Optional<T> lookUp(String name, Class<T> type) {
    try {
      Object bound = InitialContext.doLookup(name);
      return Optional.ofNullable(bound).filter(type::isInstance).map(type::cast);
    } catch (NamingException unbound) {
      return Optional.empty();
    }
  }
}
