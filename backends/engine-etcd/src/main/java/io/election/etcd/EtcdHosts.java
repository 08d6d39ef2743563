package io.election.etcd;

import io.election.api.internal.HostAddress;
import io.election.api.internal.HostAddress.BlockingResolver;
import io.election.api.thread.DaemonThreads;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The last good addresses of etcd's members (rule K21). One late answer costs the connection, and
 * the next one must not depend on DNS. Safe for use by any thread.
 */
final class EtcdHosts {

  private final Map<String, HostAddress> hosts = new HashMap<>();
  private final Duration patience;
  private final EtcdIdentity identity = new EtcdIdentity();
  private final boolean needsIdentity;
  private volatile @Nullable Long clusterId;

  /**
   * @param patience the longest wait for a look-up if an earlier one has succeeded
   */
  EtcdHosts(List<URI> members, BlockingResolver resolver, Duration patience) {
    this.patience = patience;
    this.needsIdentity =
        members.stream().anyMatch(member -> member.getHost() != null && isPlainName(member));
    Executor threads = task -> DaemonThreads.named("election-etcd-look-up", task).start();
    members.stream()
        .map(EtcdHosts::nameOf)
        .filter(HostAddress::needsDns)
        .forEach(host -> hosts.put(host, HostAddress.of(host, resolver, threads)));
  }

  private static String nameOf(URI member) {
    return member.getHost() == null
        ? EtcdCluster.withUnderscore(member).getHostString()
        : member.getHost();
  }

  /** Whether only DNS says which server this member is. */
  static boolean isPlainName(URI member) {
    return member.getScheme().equals("http") && HostAddress.needsDns(nameOf(member));
  }

  /** Returns null if the member has no host name. */
  @Nullable HostAddress hostOf(URI member) {
    return hosts.get(nameOf(member));
  }

  EtcdIdentity identity() {
    return identity;
  }

  /** Whether any member may have to show the identity. */
  boolean needsIdentity() {
    return needsIdentity;
  }

  /** Returns null if the name is to be used. Looks all members up, since any may be the next. */
  @SuppressWarnings("FutureReturnValueIgnored") // A look-up in advance only leaves its address.
  @Nullable InetAddress standInFor(URI member) {
    hosts.values().forEach(HostAddress::lookUp);
    HostAddress host = hosts.get(member.getHost());
    return host == null || (isPlainName(member) && !identity.isKnown())
        ? null
        : host.standIn(patience);
  }

  /** Refuses another cluster that has taken over an old address: it would grant the same names. */
  void answered(long cluster, boolean isAtStandIn) {
    Long known = clusterId;
    if (!isAtStandIn || known == null) {
      clusterId = cluster;
    } else if (known != cluster) {
      throw EtcdFailure.ofStranger();
    }
  }
}
