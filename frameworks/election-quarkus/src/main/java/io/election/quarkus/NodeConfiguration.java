package io.election.quarkus;

import static io.election.quarkus.KeyValues.look;
import static io.election.quarkus.KeyValues.optional;
import static io.election.quarkus.KeyValues.value;

import io.election.api.DurationFormat;
import io.election.api.Member;
import io.election.api.store.StoreLocation;
import io.election.api.transport.LastWords;
import io.election.api.transport.Loopback;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TransportSettings;
import io.election.engine.Founding;
import io.election.engine.Timings;
import io.election.engine.named.NamedSettings;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Everything a node is told from outside, checked: what {@code node.id} and {@link ElectionKeys}
 * mean.
 *
 * @param members by ascending id; a node that has a record takes only addresses from here, see
 *     {@link NodeRecord}
 * @param join where members of a running cluster listen; empty if none is known
 * @param founding when the node may found a cluster
 * @param isDoorOpen strangers can upset the election, and {@code election.security.insecure} says
 *     that they may
 * @param directory {@code node-ID} below {@code election.data-dir}
 */
record NodeConfiguration(
    String clusterId,
    int nodeId,
    List<Member> members,
    List<String> join,
    Founding founding,
    Timings timings,
    int priority,
    boolean releaseOnShutdown,
    boolean resignWhenUnhealthy,
    String storage,
    String transport,
    PeerSecurity security,
    boolean isDoorOpen,
    LastWords lastWords,
    Path directory,
    Duration longestTtl) {

  /** What the node is bound to; {@link ListenAddress} gives it a value. */
  private static final String LISTENS_AT = "quarkus.http.host";

  /** Fixed when an application is built. */
  private static final String ASKS_FOR_CERTIFICATES = "quarkus.http.ssl.client-auth";

  /** Set by the test kit, for a node of its own in an application that lists members. */
  private static final String ALONE = "io.election.alone";

  /** A test's machine may stand still for seconds, and nobody waits for this node's timeouts. */
  private static final Timings PATIENT =
      new Timings(
          Timings.DEFAULT.heartbeatInterval(),
          Duration.ofSeconds(10),
          Duration.ofSeconds(20),
          Duration.ofSeconds(5),
          Timings.DEFAULT.maxClockDrift());

  /**
   * Reads and checks the configuration. In dev mode this node is the only member, whatever else is
   * written: dev mode reloads on any request, and a peer's heartbeat is one. So it is in a test
   * that asks for it, and in one that gives no {@code node.id}, where it also keeps its record in
   * memory.
   *
   * @throws StartRefused if a key is unknown, missing or has a value that cannot be used, or if
   *     strangers could upset the election and nobody said that they may
   */
  static NodeConfiguration read(SmallRyeConfig config) {
    ElectionKeys keys = KeyValues.keys(config);
    Optional<String> otherEngine = KeyValues.otherEngine(config);
    if (otherEngine.isPresent()) {
      throw new StartRefused(
          "election.engine='%s' works without nodes, and this is one, or an application that injects ElectionControl or MembersControl; write raft, or leave them out",
          otherEngine.get());
    }
    Optional<Integer> givenId = givenId(config);
    boolean isTest = LaunchMode.current() == LaunchMode.TEST && givenId.isEmpty();
    boolean isAlone =
        isTest || isDevMode() || optional(look(config, ALONE), KeyFormat::flag).orElse(false);
    if (givenId.isEmpty() && !isAlone) {
      throw new StartRefused(StartRefused.NO_NODE_ID);
    }
    List<Member> configured = MemberAddresses.read(keys.members());
    Member self =
        givenId.isPresent()
            ? self(configured, givenId.get())
            : whereTheApplicationListens(config, configured.get(0).id());
    List<Member> members = isAlone ? List.of(self) : configured;
    PeerSecurity security = isAlone ? PeerSecurity.NONE : security(config, keys.security());
    if (!isAlone && security.tlsConfiguration().isEmpty()) {
      refuseHttps(keys);
    }
    if (!isTest) {
      MovedDataDirectory.refuse(config, directory(keys, self.id()));
    }
    // Looked at where requests come in; checked here, before anything else starts.
    value(keys.security().protectReads(), KeyFormat::flag);
    value(keys.security().openSteering(), KeyFormat::flag);
    value(keys.dashboard(), KeyFormat::flag);
    return new NodeConfiguration(
        value(keys.clusterId(), KeyFormat::clusterId),
        self.id(),
        members,
        isAlone ? List.of() : optional(keys.join(), KeyFormat::addresses).orElse(List.of()),
        founding(keys, isAlone),
        (isTest ? PATIENT : timings(keys)).withDrainTimeout(KeyValues.drainTimeout(keys)),
        isAlone ? 1 : value(keys.priority(), KeyFormat::priority),
        value(keys.releaseOnShutdown(), KeyFormat::flag),
        value(keys.resignWhenUnhealthy(), KeyFormat::flag),
        isTest ? MemoryStoreFactory.NAME : storage(keys),
        value(keys.transport(), KeyFormat::name),
        security,
        !isAlone && isDoorOpen(config, keys.security(), security, members),
        isAlone ? LastWords.OFF : value(keys.lastWords(), KeyFormat::lastWords),
        directory(keys, self.id()),
        value(keys.named().maxTtl(), KeyFormat::longestTtl));
  }

  /**
   * Where a node keeps its record, without a look at what it needs only while it runs.
   *
   * @throws StartRefused if a key is unknown, or one of those that matter cannot be used
   */
  static StoreLocation storeLocation(SmallRyeConfig config) {
    ElectionKeys keys = KeyValues.keys(config);
    int id = givenId(config).orElseThrow(() -> new StartRefused(StartRefused.NO_NODE_ID));
    MovedDataDirectory.refuse(config, directory(keys, id));
    return new StoreLocation(
        value(keys.clusterId(), KeyFormat::clusterId), id, directory(keys, id));
  }

  /** Which member this is, if anybody has said so. */
  static Optional<Integer> givenId(Config config) {
    return optional(look(config.unwrap(SmallRyeConfig.class), "node.id"), KeyFormat::nodeId);
  }

  /** The name of the store that a node keeps its record in. */
  static String storage(ElectionKeys keys) {
    return value(keys.storage(), KeyFormat::name);
  }

  /** The scheme of an address chooses nothing, so https must not promise what is not there. */
  private static void refuseHttps(ElectionKeys keys) {
    for (ConfigValue written :
        Stream.concat(keys.members().values().stream(), Stream.of(keys.join())).toList()) {
      if (String.valueOf(written.getValue()).matches("(?is)(.*,)?\\s*https://.*")) {
        throw new StartRefused(
            "%s='%s' cannot be used: members speak https only with %s",
            written.getName(), written.getValue(), keys.security().tlsConfiguration().getName());
      }
    }
  }

  private static Founding founding(ElectionKeys keys, boolean isAlone) {
    boolean mayFound = value(keys.bootstrap(), KeyFormat::flag);
    if (isAlone) {
      return Founding.AT_ONCE;
    }
    return mayFound ? Founding.AFTER_LISTENING : Founding.ON_INIT;
  }

  private static Path directory(ElectionKeys keys, int nodeId) {
    return value(keys.dataDir(), KeyFormat::path).resolve("node-" + nodeId);
  }

  /** Whether it waits until a cluster adds it. Nobody can join himself: he begins the cluster. */
  boolean joins() {
    return !join.isEmpty()
        && members.stream()
            .noneMatch(member -> member.id() == nodeId && join.contains(member.address()));
  }

  /** Where this node keeps its record. */
  StoreLocation storeLocation() {
    return new StoreLocation(clusterId, nodeId, directory);
  }

  /** What the transport is told. */
  TransportSettings transportSettings() {
    return new TransportSettings(
        nodeId,
        members.stream().filter(member -> member.id() != nodeId).toList(),
        timings.rpcTimeout(),
        timings.heartbeatInterval(),
        security,
        lastWords);
  }

  /** How named elections are held. */
  NamedSettings named() {
    return new NamedSettings(
            longestTtl,
            timings.maxClockDrift(),
            security.sharedSecret().map(SharedSecret::bytes).orElse(List.of()),
            NamedSettings.Limits.ofHeap(Runtime.getRuntime().maxMemory()))
        .signedWith(security.sharedSecret().orElse(null));
  }

  static boolean isDevMode() {
    return LaunchMode.current() == LaunchMode.DEVELOPMENT;
  }

  /** Nobody gave this node an address: it has what the application has. */
  private static Member whereTheApplicationListens(SmallRyeConfig config, int nodeId) {
    int port = config.getOptionalValue("quarkus.http.port", Integer.class).orElse(0);
    return new Member(nodeId, "localhost", port == 0 ? 8080 : port);
  }

  private static Member self(List<Member> members, int nodeId) {
    return members.stream()
        .filter(member -> member.id() == nodeId)
        .findFirst()
        .orElseThrow(
            () ->
                new StartRefused(
                    "node.id=%d is not a member: the members are %s; choose one of them or add election.members.%d=host:port on every node",
                    nodeId,
                    members.stream()
                        .map(member -> member.id() + " at " + member.address())
                        .collect(Collectors.joining(", ")),
                    nodeId));
  }

  private static PeerSecurity security(SmallRyeConfig config, ElectionKeys.Security keys) {
    Optional<String> tls = optional(keys.tlsConfiguration(), Function.identity());
    if (tls.isPresent()
        && optional(look(config, ASKS_FOR_CERTIFICATES), Function.identity())
            .filter(Set.of("request", "required")::contains)
            .isEmpty()) {
      throw new StartRefused(
          "%s needs %s=request in the application.properties that the application is built with, or members could not show their certificates",
          keys.tlsConfiguration().getName(), ASKS_FOR_CERTIFICATES);
    }
    return new PeerSecurity(tls, KeyValues.sharedSecret(keys));
  }

  private static Timings timings(ElectionKeys keys) {
    Duration timeoutMin = value(keys.timeout().min(), KeyFormat::shortestTimeout);
    Duration floor = value(keys.timeout().floor(), KeyFormat::shortestTimeout);
    try {
      return new Timings(
          value(keys.heartbeatInterval(), DurationFormat::parse),
          timeoutMin,
          value(keys.timeout().max(), DurationFormat::parse),
          optional(keys.rpcTimeout(), DurationFormat::parse).orElse(timeoutMin.dividedBy(2)),
          value(keys.maxClockDrift(), KeyFormat::drift),
          value(keys.timeout().ceiling(), DurationFormat::parse),
          value(keys.timings(), KeyFormat::isTuned) ? floor : null);
    } catch (IllegalArgumentException broken) {
      throw new StartRefused(broken, "%s", broken.getMessage());
    }
  }

  private static boolean isDoorOpen(
      SmallRyeConfig config,
      ElectionKeys.Security keys,
      PeerSecurity security,
      List<Member> members) {
    boolean insecure = value(keys.insecure(), KeyFormat::flag);
    Optional<String> openDoor = security.isNone() ? openDoor(config, members) : Optional.empty();
    if (openDoor.isPresent() && !insecure) {
      throw new StartRefused(
          "%s is not on the loopback interface, so strangers could upset the election; set %s to one secret for all members, or %s to a certificate for each, or %s=true on a network that only members reach",
          openDoor.get(),
          keys.sharedSecretFile().getName(),
          keys.tlsConfiguration().getName(),
          keys.insecure().getName());
    }
    return openDoor.isPresent();
  }

  /** The setting by which others than this machine's own users reach the cluster. */
  private static Optional<String> openDoor(SmallRyeConfig config, List<Member> members) {
    return members.stream()
        .filter(member -> !ListenAddress.isOnLoopback(config, member.host()))
        .map(member -> MemberAddresses.PREFIX + member.id() + "=" + member.address())
        .findFirst()
        .or(
            () ->
                optional(look(config, LISTENS_AT), Function.identity())
                    .filter(host -> Loopback.addressOf(host).isEmpty())
                    .map(host -> LISTENS_AT + "=" + host));
  }
}
