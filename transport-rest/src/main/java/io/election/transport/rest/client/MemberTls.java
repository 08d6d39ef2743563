package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.api.file.Pem;
import io.election.api.internal.CertificateChoice;
import io.election.api.internal.CertificateChoice.Candidate;
import io.election.api.internal.LibraryMismatch;
import io.election.api.internal.MemberTrust;
import io.election.api.internal.PemTls;
import io.election.api.log.QueuedLogger;
import io.election.api.transport.MemberCertificate;
import io.election.api.transport.TransportSettings;
import io.election.http.access.TlsFiles;
import io.election.transport.rest.security.PeerIdentities;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.runtime.CertificateRecorder;
import io.quarkus.tls.runtime.VertxCertificateHolder;
import io.quarkus.tls.runtime.config.TlsBucketConfig;
import io.quarkus.tls.runtime.config.TlsConfigUtils;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.TrustOptions;
import jakarta.inject.Singleton;
import java.io.ByteArrayInputStream;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.CRL;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/** The TLS configuration by which this node calls its peers, if there is one. */
@Singleton
class MemberTls {

  static final String KEY = "election.security.tls-configuration";

  private static final System.Logger LOG = QueuedLogger.create();

  private final TlsConfigurationRegistry registry;
  private final Vertx vertx;

  /** The latest state of each configuration that has passed the checks. */
  private final Map<String, TlsConfiguration> inUse = new ConcurrentHashMap<>();

  private final PeerIdentities identities;

  private volatile List<String> warnings = List.of();

  MemberTls(TlsConfigurationRegistry registry, Vertx vertx, PeerIdentities identities) {
    this.registry = registry;
    this.vertx = vertx;
    this.identities = identities;
  }

  /**
   * How to call a peer, by the certificates that are in use; empty if members do not use TLS.
   *
   * @throws IllegalArgumentException if the configuration cannot be used; one line for the operator
   */
  Optional<TlsConfiguration> to(Member peer, TransportSettings settings) {
    return settings
        .security()
        .tlsConfiguration()
        .map(
            name ->
                new PeerTlsConfiguration(
                    usable(name, settings.nodeId()), peer.id(), identities.members(), vertx));
  }

  /** The configuration for sockets of the JDK; it follows the certificates that are in use. */
  Supplier<SSLContext> context(String name, int nodeId) {
    return new RegistryTlsContext(this, name, nodeId, vertx);
  }

  /** What is in use, to be compared: this node's chains, the authorities and the revocations. */
  List<?> content(String name, int nodeId) {
    TlsConfiguration tls = usable(name, nodeId);
    return List.of(
        own(tls).stream().map(leaf -> chainOf(tls, leaf)).collect(Collectors.toSet()),
        certificates(tls.getTrustStore()),
        tls.getSSLOptions().getCrlValues());
  }

  /**
   * Uses from now on the trust that the registry holds, and its keys if the choice takes them.
   *
   * @throws IllegalArgumentException if that cannot be used; nothing has changed then
   */
  void adopt(String name, int nodeId, TlsFiles files, CertificateChoice<TlsConfiguration> choice) {
    String file = files.nameOfCertificates();
    TlsConfiguration offered = checked(name, nodeId, file);
    TlsConfiguration keys =
        choice.choose(
            new Candidate<>(file, chainOf(offered, ownLeaf(offered, nodeId)), offered),
            trustOf(offered));
    inUse.put(name, new TlsSnapshot(keys, offered));
    List<String> logged = warnings;
    warnings = SecondKeys.warnings(file, keys.getKeyStore(), ownLeaves(keys, nodeId));
    warnings.stream()
        .filter(warning -> !logged.contains(warning))
        .forEach(warning -> LOG.log(Level.WARNING, warning));
  }

  /**
   * Reads only the trust store and the revocation lists, and uses them with the present keys. The
   * registry would load nothing while the key is unusable.
   *
   * @return the new state; empty if those files cannot be loaded either
   */
  Optional<TlsConfiguration> adoptTrust(String name, int nodeId) {
    if (!(registry.get(name).orElseThrow() instanceof VertxCertificateHolder holder)) {
      return Optional.empty();
    }
    try {
      // No API loads the trust alone, and the package of this result depends on the version.
      Object store =
          CertificateRecorder.class
              .getMethod("getTrustStore", TlsBucketConfig.class, Vertx.class, String.class)
              .invoke(null, holder.config(), vertx, name);
      List<Buffer> lists =
          holder.config().certificateRevocationList().orElse(List.of()).stream()
              .map(path -> Buffer.buffer(TlsConfigUtils.read(path)))
              .toList();
      TlsConfiguration next =
          new TlsSnapshot(
              usable(name, nodeId),
              (KeyStore) store.getClass().getField("trustStore").get(store),
              (TrustOptions) store.getClass().getField("options").get(store),
              lists);
      // It throws for a list that cannot be parsed.
      revocations(next);
      inUse.put(name, next);
      return Optional.of(next);
    } catch (InvocationTargetException | RuntimeException unusable) {
      return Optional.empty();
    } catch (ReflectiveOperationException | LinkageError moved) {
      LibraryMismatch.warn(
          "Quarkus",
          moved.toString(),
          "a revocation takes effect only while the node's key is usable");
      return Optional.empty();
    }
  }

  /** Returns the trust in use. */
  MemberTrust trust(String name, int nodeId) {
    return trustOf(usable(name, nodeId));
  }

  private static MemberTrust trustOf(TlsConfiguration tls) {
    return new MemberTrust(x509(certificates(tls.getTrustStore())), revocations(tls));
  }

  /** Returns what is wrong with the keys that were adopted last. */
  List<String> warnings() {
    return warnings;
  }

  /** Returns the trial for a server that uses BoringSSL, or else the JDK. */
  CertificateChoice.Trial<TlsConfiguration> trial(boolean isNative) {
    return new ServerTrial(vertx, isNative);
  }

  static List<CRL> revocations(TlsConfiguration tls) {
    List<CRL> lists = new ArrayList<>();
    try {
      for (Buffer list : tls.getSSLOptions().getCrlValues()) {
        lists.addAll(
            CertificateFactory.getInstance("X.509")
                .generateCRLs(new ByteArrayInputStream(list.getBytes())));
      }
    } catch (GeneralSecurityException unusable) {
      throw new IllegalArgumentException(
          "quarkus.tls." + tls.getName() + " cannot be used: " + unusable.getMessage(), unusable);
    }
    return lists;
  }

  /** Returns the state in use if the given one is another load of the files. */
  Optional<TlsConfiguration> inUseInsteadOf(String name, TlsConfiguration other) {
    return Optional.ofNullable(inUse.get(name))
        .filter(
            checked ->
                checked.getKeyStore() != other.getKeyStore()
                    || checked.getTrustStore() != other.getTrustStore());
  }

  /**
   * Lets the registry read the files of a configuration again.
   *
   * @throws IllegalArgumentException if it could not
   */
  TlsConfiguration reload(String name, TlsFiles files) {
    TlsConfiguration tls = registry.get(name).orElseThrow();
    if (!tls.reload()) {
      throw new IllegalArgumentException(
          files
              .causeOfFailedLoad()
              .orElseGet(
                  () ->
                      "Quarkus cannot load one of "
                          + files.watchedPaths()
                          + "; check their formats and passwords"));
    }
    return tls;
  }

  /** Each certificate that says who this node is, followed by its issuers. TLS may show any. */
  List<X509Certificate> chains(String name, int nodeId) {
    TlsConfiguration tls = usable(name, nodeId);
    List<X509Certificate> authorities = x509(certificates(tls.getTrustStore()));
    return Stream.concat(Stream.of(ownLeaf(tls, nodeId)), ownLeaves(tls, nodeId).stream())
        .flatMap(leaf -> PemTls.withIssuer(chainOf(tls, leaf), authorities).stream())
        .distinct()
        .toList();
  }

  private X509Certificate ownLeaf(TlsConfiguration tls, int nodeId) {
    return ownLeaves(tls, nodeId).stream().findFirst().orElseGet(() -> own(tls).get(0));
  }

  private static List<X509Certificate> chainOf(TlsConfiguration tls, X509Certificate leaf) {
    try {
      KeyStore keys = tls.getKeyStore();
      Certificate[] chain = keys.getCertificateChain(keys.getCertificateAlias(leaf));
      return chain == null ? List.of(leaf) : x509(List.of(chain));
    } catch (KeyStoreException unloaded) {
      throw new IllegalStateException(unloaded);
    }
  }

  private static List<X509Certificate> x509(Collection<Certificate> certificates) {
    return certificates.stream()
        .filter(X509Certificate.class::isInstance)
        .map(X509Certificate.class::cast)
        .toList();
  }

  TlsConfiguration usable(String name, int nodeId) {
    return inUse.computeIfAbsent(name, first -> checked(name, nodeId, "quarkus.tls." + name));
  }

  private TlsConfiguration checked(String name, int nodeId, String file) {
    TlsConfiguration tls =
        registry
            .get(name)
            .map(changing -> new TlsSnapshot(name, changing))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        String.format(
                            Locale.ROOT,
                            "%s='%s' names no TLS configuration; set quarkus.tls.%s.key-store.pem.0.cert and .key, and quarkus.tls.%s.trust-store.pem.certs",
                            KEY,
                            name,
                            name,
                            name)));
    if (tls.isTrustAll() || tls.getTrustStore() == null) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "quarkus.tls.%s trusts everybody; set quarkus.tls.%s.trust-store.pem.certs to the CA of the members",
              name,
              name));
    }
    if (tls.getKeyStore() == null) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "quarkus.tls.%s has no certificate; set quarkus.tls.%s.key-store.pem.0.cert and .key to this node's",
              name,
              name));
    }
    if (ownLeaves(tls, nodeId).isEmpty()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the certificate in %s names %s and not %s; give this node one with the DNS name %s or its host name; one that covers other members too needs a shared secret",
              file,
              own(tls).stream().map(MemberTls::description).findFirst().orElse("nobody"),
              MemberCertificate.nameOf(nodeId),
              MemberCertificate.nameOf(nodeId)));
    }
    if (hasMismatchedKey(tls)) {
      throw new IllegalArgumentException(
          "the private key of quarkus.tls."
              + name
              + " is not the key of the certificate in "
              + file);
    }
    return tls;
  }

  private boolean hasMismatchedKey(TlsConfiguration tls) {
    try {
      for (KeyManager manager :
          tls.getKeyStoreOptions().getKeyManagerFactory(vertx).getKeyManagers()) {
        if (manager instanceof X509KeyManager keys && hasMismatchedKey(keys)) {
          return true;
        }
      }
      return false;
    } catch (Exception unusable) {
      throw new IllegalArgumentException(
          "the key store of " + tls.getName() + " cannot be used: " + unusable.getMessage(),
          unusable);
    }
  }

  private static boolean hasMismatchedKey(X509KeyManager keys) {
    for (String algorithm : List.of("EC", "RSA", "EdDSA")) {
      String[] aliases = keys.getServerAliases(algorithm, null);
      for (String alias : aliases == null ? new String[0] : aliases) {
        PrivateKey key = keys.getPrivateKey(alias);
        if (key != null && Pem.areMismatched(keys.getCertificateChain(alias)[0], key)) {
          return true;
        }
      }
    }
    return false;
  }

  private static String description(X509Certificate certificate) {
    return new MemberCertificate(certificate).description();
  }

  private List<X509Certificate> ownLeaves(TlsConfiguration tls, int nodeId) {
    return own(tls).stream()
        .sorted(Comparator.comparing(leaf -> !new MemberCertificate(leaf).names(nodeId)))
        .filter(leaf -> identities.members().acceptOwn(new MemberCertificate(leaf), nodeId))
        .distinct()
        .toList();
  }

  static List<X509Certificate> own(TlsConfiguration tls) {
    KeyStore keys = tls.getKeyStore();
    List<X509Certificate> own = new ArrayList<>();
    try {
      for (String alias : Collections.list(keys.aliases())) {
        if (keys.isKeyEntry(alias) && keys.getCertificate(alias) instanceof X509Certificate leaf) {
          own.add(leaf);
        }
      }
    } catch (KeyStoreException unloaded) {
      throw new IllegalStateException(unloaded);
    }
    return own;
  }

  private static Set<Certificate> certificates(@Nullable KeyStore store) {
    Set<Certificate> certificates = new HashSet<>();
    try {
      if (store != null) {
        for (String alias : Collections.list(store.aliases())) {
          certificates.add(store.getCertificate(alias));
        }
      }
    } catch (KeyStoreException unloaded) {
      throw new IllegalStateException(unloaded);
    }
    return certificates;
  }
}
