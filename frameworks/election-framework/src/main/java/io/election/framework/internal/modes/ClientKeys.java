package io.election.framework.internal.modes;

import io.election.api.Member;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.TokenFloor;
import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.transport.internal.ClearText;
import io.election.client.ClientInternals;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.client.NodeAccess;
import io.election.client.internal.elections.ClientOptions;
import io.election.engine.loop.Container;
import io.election.framework.jobs.JobStoreChoice;
import io.election.member.keys.KeyFormat;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.schedule.JobRunner;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the keys {@code election.client.*}, and opens the clients that they describe. Each method
 * refuses an unusable value with a {@link StartRefusedException}.
 */
public final class ClientKeys {

  private static final String URLS = "election.client.urls";
  private static final String USER = "election.client.user";
  private static final String PASSWORD = "election.client.password";
  private static final String PASSWORD_FILE = "election.client.password-file";
  private static final String TOKEN_FILE = "election.client.token-file";
  private static final String CERTIFICATE = "election.client.certificate";
  private static final String PRIVATE_KEY = "election.client.private-key";

  /** Logs in nowhere, and names the keys if a node asks for more. */
  public static final NodeAccess ANONYMOUS =
      NodeAccess.ANONYMOUS.withAdvice(
          "log in with election.client.user and election.client.password",
          "name the certificate of the cluster's own authority with"
              + " election.client.certificate-authority");

  private final Settings settings;
  private final Duration ttl;
  private final Optional<String> name;
  private final Optional<String> address;
  private final double maxClockDrift;
  private final Duration drainTimeout;
  private final long tokenFloor;
  private final JobStoreChoice jobStore;

  /** Checks the keys that count in every mode. */
  public ClientKeys(Settings settings) {
    this.settings = settings;
    this.ttl = settings.value("election.client.ttl", KeyFormat::clientTtl);
    this.name = settings.optional("election.client.name", given -> new Client(given, "").name());
    this.address = settings.optional("election.client.address", KeyFormat::clientAddress);
    this.maxClockDrift = settings.maxClockDrift();
    this.drainTimeout = settings.drainTimeout();
    this.jobStore = JobStoreChoice.of(settings);
    this.tokenFloor =
        Math.max(
            settings.value("election.token-floor", TokenFloor::parse),
            settings.value("election.named.token-floor", TokenFloor::parse));
  }

  /**
   * Returns the name of the election between the replicas of an application that has no members.
   * Several applications may share the server.
   */
  public static String electionOf(String application) {
    try {
      return ElectionName.check(application);
    } catch (IllegalArgumentException reserved) {
      // No election may be called "events", for example, but an application may.
      return application + "/replicas";
    }
  }

  /** Returns the refusal of an engine that is set together with the URLs of a cluster. */
  public static StartRefusedException engineBesideUrls(String engine) {
    return new StartRefusedException(
        "election.engine='%s' and %s cannot be used together; remove one of them", engine, URLS);
  }

  /** Refuses the keys that a client of {@code election.client.urls} cannot follow. */
  public void checkForClient() {
    if (tokenFloor != TokenFloor.NONE) {
      throw new StartRefusedException(
          "a client of election.client.urls cannot raise the floor for tokens; set election.token-floor or election.named.token-floor on the nodes, and not here");
    }
  }

  /** Describes a client of the nodes in {@code election.client.urls}, if that is set. */
  public Optional<ElectionClient.Builder> cluster() {
    return settings
        .optional(URLS, ElectionClient::connect)
        .map(builder -> settings.writtenClusterId().map(builder::clusterId).orElse(builder));
  }

  /** Opens a client of a cluster. */
  public ElectionClient open(
      ElectionClient.Builder builder, NodeAccess access, Container container) {
    name.ifPresent(builder::name);
    address.ifPresent(builder::address);
    return builder.access(access).ttl(ttl).drainTimeout(drainTimeout).container(container).open();
  }

  /** Opens a client of a backend, which gets the clock and the ttl. */
  public LeasedElections open(
      BiFunction<LongSupplier, Duration, LeaseBackend> backend, Container container) {
    return open(backend, container, true);
  }

  LeasedElections open(
      BiFunction<LongSupplier, Duration, LeaseBackend> backend,
      Container container,
      boolean mayKeepJobs) {
    LeasedElections.Builder builder =
        LeasedElections.using(backend)
            .ttl(ttl)
            .maxClockDrift(maxClockDrift)
            .drainTimeout(drainTimeout)
            .tokenFloor(tokenFloor)
            .container(container);
    name.ifPresent(builder::name);
    address.ifPresent(builder::address);
    if (!mayKeepJobs || jobStore == JobStoreChoice.NONE) {
      builder.withoutJobStore();
    }
    return refusing("", builder::open);
  }

  public JobRunner jobRunner() {
    return new JobRunner(
        name.orElseGet(ClientOptions::nameOfProcess),
        ttl,
        maxClockDrift,
        () -> UUID.randomUUID().toString());
  }

  /**
   * Reads the login and the certificates for the nodes of a cluster.
   *
   * @param isClient false in a member, which also asks its own node
   */
  public NodeAccess access(boolean isClient) {
    NodeAccess access = withCertificates(login(isClient));
    if (settings.flag(ClearText.KEY)) {
      return ClientInternals.trustingNetwork(access);
    }
    boolean logsIn = settings.text(USER).or(() -> settings.text(TOKEN_FILE)).isPresent();
    return logsIn && settings.otherEngine().isEmpty()
        ? refusing("", () -> ClientInternals.checkedFor(access, nodesToAsk(isClient)))
        : access;
  }

  private List<URI> nodesToAsk(boolean isClient) {
    String scheme =
        settings.text("election.security.tls-configuration").isPresent() ? "https://" : "http://";
    Stream<String> urls =
        isClient
            ? settings.text(URLS).stream().flatMap(list -> Arrays.stream(list.split(",")))
            : Stream.concat(
                    settings.members().stream().map(Member::address), settings.join().stream())
                .map(address -> scheme + address);
    return urls.map(url -> URI.create(url.strip())).toList();
  }

  /** An application that has the secret of the members needs no other login. */
  private NodeAccess login(boolean isClient) {
    Optional<String> user = settings.text(USER);
    Optional<String> password = settings.text(PASSWORD);
    Optional<Path> passwordFile = settings.file(PASSWORD_FILE);
    Optional<Path> tokenFile = settings.file(TOKEN_FILE);
    refuseBoth(PASSWORD, PASSWORD_FILE);
    refuseBoth(USER, TOKEN_FILE);
    if ((password.isPresent() || passwordFile.isPresent()) != user.isPresent()) {
      throw belongTogether(USER, passwordFile.isPresent() ? PASSWORD_FILE : PASSWORD);
    }
    if (tokenFile.isPresent()) {
      // A member asks its own node as the same principal, and cannot tell that of a token.
      if (!isClient) {
        throw new StartRefusedException(
            "%s is for a client of election.client.urls; a member logs in with a user, a certificate or the shared secret",
            TOKEN_FILE);
      }
      return refusing(TOKEN_FILE + ": ", () -> ANONYMOUS.withTokenFile(tokenFile.get()));
    }
    if (passwordFile.isPresent()) {
      return refusing(
          PASSWORD_FILE + ": ",
          () -> ANONYMOUS.withPasswordFile(user.orElseThrow(), passwordFile.get()));
    }
    return settings
        .optional(USER, given -> ANONYMOUS.withPassword(given, password.orElseThrow()))
        .or(() -> settings.sharedSecret().map(ANONYMOUS::withSharedSecret))
        .orElse(ANONYMOUS);
  }

  private void refuseBoth(String one, String other) {
    if (settings.text(one).isPresent() && settings.text(other).isPresent()) {
      throw new StartRefusedException("%s and %s are two ways to log in; choose one", one, other);
    }
  }

  private NodeAccess withCertificates(NodeAccess access) {
    Path authority = settings.file("election.client.certificate-authority").orElse(null);
    Path certificate = settings.file(CERTIFICATE).orElse(null);
    Path privateKey = settings.file(PRIVATE_KEY).orElse(null);
    if ((certificate == null) != (privateKey == null)) {
      throw belongTogether(CERTIFICATE, PRIVATE_KEY);
    }
    // The message begins with the name of the unusable file, with which its key ends.
    return authority == null && certificate == null
        ? access
        : refusing(
            "election.client.",
            () -> access.withCertificateFiles(authority, certificate, privateKey));
  }

  private static StartRefusedException belongTogether(String one, String other) {
    return new StartRefusedException("%s and %s belong together; set both, or none", one, other);
  }

  static <T> T refusing(String prefix, Supplier<T> step) {
    try {
      return step.get();
    } catch (IllegalArgumentException unusable) {
      throw new StartRefusedException(unusable, "%s%s", prefix, unusable.getMessage());
    }
  }

  /** Returns {@code election.application-name}, or else the name that the framework gives. */
  public static String applicationName(Settings settings, String ofFramework) {
    return settings
        .optional("election.application-name", name -> ElectionName.check(electionOf(name)))
        .orElse(ofFramework);
  }
}
