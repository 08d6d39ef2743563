package io.election.quarkus;

import io.election.api.Member;
import io.election.api.transport.Loopback;
import io.election.member.keys.KeySource;
import io.election.member.keys.MemberAddresses;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.runtime.NodeConfiguration;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Makes the node listen where the other members expect it, unless {@code quarkus.http.port} says
 * otherwise. A node whose address is on the loopback interface listens there alone, and so does one
 * that is called by a name for it where all members are; any other listens on every interface,
 * since what the members call it by need not be an address of the machine. If members use TLS, that
 * is all that is spoken there.
 */
@Priority(Priorities.APPLICATION)
public final class ListenAddress implements ConfigSourceInterceptor {

  private static final long serialVersionUID = 1L;

  private static final String HOST = "quarkus.http.host";
  private static final String PORT = "quarkus.http.port";
  private static final String SSL_PORT = "quarkus.http.ssl-port";

  /** Below every source that a person writes. */
  private static final int ORDINAL = 50;

  /** Names are looked up once, here; this key tells {@link QuarkusHosting} which are ours. */
  private static final String NAMES_ON_LOOPBACK = "io.election.names-on-loopback";

  /** Nobody has translated the names of the environment at this time. */
  private static final Pattern MEMBER =
      Pattern.compile("(?:election\\.members\\.|ELECTION_MEMBERS_)(\\d+)");

  private static final Set<String> KEYS =
      Set.of(
          NAMES_ON_LOOPBACK,
          HOST,
          PORT,
          SSL_PORT,
          "quarkus.http.tls-configuration-name",
          "quarkus.http.insecure-requests");

  private @Nullable Map<String, String> settings;

  /** An interceptor knows of every source, also of one whose place is itself configured. */
  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue written = context.proceed(name);
    if (!KEYS.contains(name) || written != null && written.getConfigSourceOrdinal() >= ORDINAL) {
      return written;
    }
    String own = settings(context).get(name);
    return own == null
        ? written
        : ConfigValue.builder()
            .withName(name)
            .withValue(own)
            .withRawValue(own)
            .withConfigSourceName("the node's own member address")
            .withConfigSourceOrdinal(ORDINAL)
            .build();
  }

  private synchronized Map<String, String> settings(ConfigSourceInterceptorContext context) {
    Map<String, String> known = settings;
    if (known == null) {
      known = read(context);
      settings = known;
    }
    return known;
  }

  private static Map<String, String> read(ConfigSourceInterceptorContext context) {
    try {
      List<Member> members =
          MemberAddresses.orDefault(Settings.unchecked(KeySource.of(addresses(context))).members());
      String nodeId = value(context, "node.id");
      String tls = value(context, "election.security.tls-configuration");
      return members.stream()
          .filter(member -> nodeId.equals(String.valueOf(member.id())))
          .findFirst()
          .map(self -> settings(self, members, tls, Loopback::addressOf))
          .orElse(Map.of());
    } catch (StartRefusedException | IllegalArgumentException unusable) {
      // Told when the node reads its configuration, before it listens.
      return Map.of();
    }
  }

  private static Map<String, String> addresses(ConfigSourceInterceptorContext context) {
    Map<String, String> addresses = new HashMap<>();
    context
        .iterateNames()
        .forEachRemaining(
            name -> {
              Matcher member = MEMBER.matcher(name);
              if (member.matches()) {
                String key = MemberAddresses.PREFIX + member.group(1);
                addresses.put(key, value(context, key));
              }
            });
    return addresses;
  }

  private static String value(ConfigSourceInterceptorContext context, String key) {
    ConfigValue value = context.proceed(key);
    return value == null || value.getValue() == null ? "" : value.getValue().strip();
  }

  /**
   * @param tls the name of the members' TLS configuration, or nothing
   * @param loopbackAddress as {@link Loopback#addressOf}
   */
  static Map<String, String> settings(
      Member self,
      List<Member> members,
      String tls,
      Function<String, Optional<String>> loopbackAddress) {
    Map<String, String> onLoopback = onLoopback(members, loopbackAddress);
    // A machine's own name is often on its loopback interface for itself alone (127.0.1.1 in
    // Debian); members on other machines find it elsewhere.
    boolean alone =
        Loopback.isCalled(self.host())
            || members.stream().allMatch(member -> onLoopback.containsKey(member.host()));
    String port = String.valueOf(self.port());
    Map<String, String> settings = new HashMap<>();
    settings.put(NAMES_ON_LOOPBACK, String.join(",", onLoopback.keySet()));
    settings.put(
        HOST,
        alone
            ? onLoopback.getOrDefault(self.host(), self.host().toLowerCase(Locale.ROOT))
            : "0.0.0.0");
    settings.put(PORT, port);
    if (!tls.isEmpty()) {
      settings.put("quarkus.http.tls-configuration-name", tls);
      settings.put("quarkus.http.insecure-requests", "disabled");
      settings.put(SSL_PORT, port);
    }
    return settings;
  }

  /** Hosts with their addresses there. Who comes after the first that is elsewhere is not asked. */
  private static Map<String, String> onLoopback(
      List<Member> members, Function<String, Optional<String>> loopbackAddress) {
    Map<String, String> addresses = new HashMap<>();
    for (String host : members.stream().map(Member::host).distinct().toList()) {
      Optional<String> address = loopbackAddress.apply(host);
      if (address.isEmpty()) {
        break;
      }
      addresses.put(host, address.get());
    }
    return addresses;
  }

  /** Whether a member's host is on the loopback interface. */
  static boolean isOnLoopback(Config config, String host) {
    return Loopback.isCalled(host)
        || config
            .getOptionalValue(NAMES_ON_LOOPBACK, String.class)
            .filter(names -> Set.of(names.split(",")).contains(host))
            .isPresent();
  }

  /**
   * Binds the port and gives it back, before the node opens its store: HTTP starts last, and a node
   * that turned out to be deaf then has voted already. Dev mode keeps its port over a reload, and
   * tests have one of their own.
   *
   * @throws StartRefused if it cannot be bound, or would be another at each start
   */
  static void requireFree(Config config, NodeConfiguration node) {
    if (LaunchMode.current() != LaunchMode.NORMAL) {
      return;
    }
    String portKey = node.security().tlsConfiguration().isPresent() ? SSL_PORT : PORT;
    String host = config.getOptionalValue(HOST, String.class).orElse("0.0.0.0");
    int port = config.getOptionalValue(portKey, Integer.class).orElse(8080);
    if (port == 0 && node.members().size() > 1) {
      throw new StartRefused(
          "%s=0 cannot be used: the other members look for this node at one port; leave the key out to listen where %s%d says",
          portKey, MemberAddresses.PREFIX, node.nodeId());
    }
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, port));
    } catch (IOException | IllegalArgumentException inUse) {
      throw new StartRefused(inUse, "%s", inUse(host, port));
    }
  }

  public static String inUse(String host, int port) {
    return host
        + ":"
        + port
        + " is in use or not an address of this machine; stop what listens there or choose another quarkus.http.port";
  }
}
