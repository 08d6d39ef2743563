package io.election.client;

import io.election.api.internal.HostAddress;
import io.election.api.internal.HostAddress.BlockingResolver;
import io.election.client.internal.http.StandIn;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last good addresses of a cluster's host names (rule K21). All members are looked up in
 * advance, because any of them may be the next leader. Safe for use by any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A look-up in advance only leaves its address.
final class KnownHosts {

  static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  /** Far more than a cluster has; a stranger on a node's port cannot use up the threads. */
  private static final int MOST_HOSTS = 64;

  private final Function<String, HostAddress> create;
  private final BlockingResolver resolver;
  private final Duration patience;

  // Guarded by this.
  private final Map<String, HostAddress> hosts = new HashMap<>();
  private final Map<String, StandIn> standIns = new HashMap<>();
  private final Map<URI, AnyAddress> routes = new HashMap<>();
  private long refreshAtNanos = Long.MIN_VALUE;

  /**
   * @param patience the longest wait for a look-up if an earlier one has succeeded
   */
  KnownHosts(Function<String, HostAddress> create, BlockingResolver resolver, Duration patience) {
    this.resolver = resolver;
    this.create = create;
    this.patience = patience;
  }

  /** Looks these up in the background, and forgets all others. */
  synchronized void follow(Collection<URI> urls) {
    List<String> names = urls.stream().map(URI::getHost).toList();
    hosts.keySet().retainAll(names);
    standIns.keySet().retainAll(names);
    routes.keySet().retainAll(urls);
    urls.forEach(this::lookUp);
  }

  /** Looks the host up in the background. */
  void lookUp(URI url) {
    HostAddress host = hostOf(url);
    if (host != null) {
      host.lookUp();
    }
  }

  /** Looks all up again now and then, since a member may move while no request goes to it. */
  synchronized void refreshIfDue(long nowNanos) {
    if (nowNanos >= refreshAtNanos) {
      refreshAtNanos = nowNanos + REFRESH_INTERVAL.toNanos();
      hosts.values().forEach(HostAddress::lookUp);
    }
  }

  /** Returns null if the URL is to be used as it is. Blocks for at most the patience. */
  @Nullable StandIn standInFor(URI url) {
    HostAddress host = hostOf(url);
    InetAddress address = host == null ? null : host.standIn(patience);
    return address == null ? null : standIn(url.getHost(), address);
  }

  private synchronized StandIn standIn(String host, InetAddress address) {
    return standIns.compute(
        host,
        (same, last) ->
            last != null && last.address().equals(address) ? last : new StandIn(host, address));
  }

  /** Returns the route to the present addresses of the URL's host. */
  synchronized Route routeByName(URI url) {
    if (!HostAddress.needsDns(url.getHost())) {
      return Route.BY_NAME;
    }
    if (routes.size() > MOST_HOSTS) {
      routes.clear();
    }
    return routes.computeIfAbsent(url, same -> new AnyAddress(url, resolver));
  }

  /** The same for a first attach, which a further address has to qualify for (rule K23). */
  Route checkedRouteByName(URI url, NodeAccess access, Duration timeout) {
    return new CheckedRoute(url, routeByName(url), access, timeout, resolver);
  }

  /** Returns the URL with the addresses of its latest look-up, in an order that does not vary. */
  synchronized String withAddresses(URI url) {
    HostAddress host = hosts.get(url.getHost());
    return host == null || !host.isKnown()
        ? url.toString()
        : host.addresses().stream()
            .map(InetAddress::getHostAddress)
            .sorted()
            .collect(Collectors.joining(" or ", url + " (", ")"));
  }

  /** Whether a new connection to this URL still waits for a name server. */
  synchronized boolean awaitsDns(URI url) {
    HostAddress host = hosts.get(url.getHost());
    return host != null && host.isAwaited();
  }

  private synchronized @Nullable HostAddress hostOf(URI url) {
    String host = url.getHost();
    return HostAddress.needsDns(host) && hosts.size() < MOST_HOSTS
        ? hosts.computeIfAbsent(host, create)
        : hosts.get(host);
  }
}
