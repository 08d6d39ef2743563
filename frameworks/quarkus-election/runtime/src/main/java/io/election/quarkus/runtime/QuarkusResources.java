package io.election.quarkus.runtime;

import io.election.api.internal.MigrationState;
import io.election.api.internal.ResourceRemedies;
import io.election.api.lease.ApplicationResources;
import io.election.framework.internal.ApplicationBeans;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import java.lang.annotation.Annotation;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Offers beans to a backend. The name of an {@link SSLContext} is that of a TLS configuration. */
final class QuarkusResources
    implements ApplicationResources, ApplicationBeans, MigrationState, ResourceRemedies {

  private volatile boolean hasStarted;

  void started() {
    hasStarted = true;
  }

  @Override
  public boolean hasMigrated() {
    return hasStarted;
  }

  @Override
  public Optional<String> remedyForCleaning() {
    return LaunchMode.current() == LaunchMode.TEST
        ? Optional.of("set %test.election.engine=raft")
        : Optional.empty();
  }

  @Override
  public Optional<String> remedy(Class<?> type, Optional<String> name) {
    String part = name.map(given -> given + ".").orElse("");
    return switch (type.getSimpleName()) {
      case "DataSource" ->
          Optional.of(
              "set quarkus.datasource." + part + "jdbc.url, with the extension quarkus-agroal");
      case "SSLContext" -> Optional.of("set quarkus.tls." + part + "trust-store.pem.certs");
      case "KubernetesClient" ->
          Optional.of("add the extension io.quarkus:quarkus-kubernetes-client");
      default -> Optional.empty();
    };
  }

  @Override
  public <T> Stream<T> all(Class<T> type) {
    return Arc.container().select(type, Any.Literal.INSTANCE).stream();
  }

  @Override
  public <T> Optional<T> find(Class<T> type, Optional<String> name) {
    if (type == SSLContext.class) {
      TlsConfigurationRegistry registry =
          Arc.container().select(TlsConfigurationRegistry.class).get();
      return name.flatMap(
          given -> registry.get(given).map(found -> type.cast(context(given, found))));
    }
    Instance<T> beans =
        Arc.container()
            .select(type, name.<Annotation>map(NamedLiteral::of).orElse(Default.Literal.INSTANCE));
    return beans.isUnsatisfied() ? Optional.empty() : Optional.of(beans.get());
  }

  private static SSLContext context(String name, TlsConfiguration configuration) {
    try {
      return configuration.createSSLContext();
    } catch (Exception unusable) {
      throw new IllegalArgumentException(
          "the TLS configuration '" + name + "' cannot be used: " + unusable.getMessage(),
          unusable);
    }
  }
}
