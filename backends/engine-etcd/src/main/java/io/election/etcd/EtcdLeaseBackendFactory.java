package io.election.etcd;

import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import org.eclipse.microprofile.config.Config;

/** The engine {@code etcd}. */
@Singleton
class EtcdLeaseBackendFactory implements LeaseBackendFactory {

  private static final String TLS = EtcdBackendProvider.TLS;

  private final Config config;
  private final TlsConfigurationRegistry certificates;

  EtcdLeaseBackendFactory(Config config, TlsConfigurationRegistry certificates) {
    this.config = config;
    this.certificates = certificates;
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public LeaseBackend open(LongSupplier clock, Duration ttl) {
    EtcdCluster cluster = EtcdBackendProvider.cluster(this::written);
    Optional<String> tls = written(TLS);
    // A configuration that cannot be used fails the start.
    tls.ifPresent(this::context);
    // Each connection asks the registry again, which may have reloaded a renewed certificate.
    return new EtcdLeases(cluster, () -> tls.map(this::context).orElse(null), clock, ttl);
  }

  private Optional<String> written(String key) {
    return config.getOptionalValue(key, String.class);
  }

  private SSLContext context(String name) {
    TlsConfiguration found =
        certificates
            .get(name)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        TLS
                            + "='"
                            + name
                            + "' names no TLS configuration; set quarkus.tls."
                            + name
                            + ".trust-store.pem.certs"));
    try {
      return found.createSSLContext();
    } catch (Exception unusable) {
      throw new IllegalArgumentException(
          TLS + "='" + name + "' cannot be used: " + unusable.getMessage(), unusable);
    }
  }
}
