package io.election.node;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS 1.2 to Quarkus' default, which is TLS 1.3 alone. Load balancers, probes and OIDC
 * providers may speak nothing newer.
 */
final class TlsVersions implements ConfigSourceInterceptor {

  private static final long serialVersionUID = 1L;

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue found = context.proceed(name);
    return found != null
            && found.isDefault()
            && name.startsWith("quarkus.tls.")
            && name.endsWith(".protocols")
        ? found.withValue("TLSv1.3,TLSv1.2")
        : found;
  }
}
