package io.election.etcd;

import io.election.api.internal.HostAddress;
import io.election.api.internal.HostAddress.BlockingResolver;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
  private final EtcdSilence silence;
  private final boolean needsIdentity;
  private volatile @Nullable Long clusterId;
  private volatile @Nullable Place lastGood;

  /** Where each member's name has led to another etcd since that member last served. */
  private final Map<URI, Place> reported = new ConcurrentHashMap<>();

  /** The members whose last connection has reached another etcd. */
  private final Set<URI> misled = ConcurrentHashMap.newKeySet();

  /**
   * A member at one address.
   *
   * @param address null for wherever its name leads
   */
  record Place(URI member, @Nullable InetAddress address) {

    @Override
    public String toString() {
      return address == null ? member.toString() : member + " (" + address.getHostAddress() + ")";
    }
  }

  /**
   * @param patience the longest wait for a look-up if an earlier one has succeeded
   */
  EtcdHosts(List<URI> members, BlockingResolver resolver, Duration patience, EtcdSilence silence) {
    this.silence = silence;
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
    if (host == null || (isPlainName(member) && !identity.isKnown())) {
      return null;
    }
    // gRPC would take the same wrong address again, although the name may still have the right one.
    Place last = lastGood;
    InetAddress good = last != null && last.member().equals(member) ? last.address() : null;
    return misled.remove(member) && good != null && host.addresses().contains(good)
        ? good
        : host.standIn(patience);
  }

  /** Returns where a member with a plain name has served requests last. */
  Optional<Place> lastGood() {
    return Optional.ofNullable(lastGood);
  }

  void served(Place place) {
    lastGood = place;
    reported.remove(place.member());
  }

  /** Notes that the known etcd has answered. */
  void heard() {
    silence.heard();
  }

  /**
   * Judges a server that lacks the known identity. A refusal is logged once.
   *
   * @param known where the known etcd answers; null if it is silent
   * @return whether the server takes the place of the known etcd
   */
  boolean adopts(Place reached, @Nullable Place known) {
    if (known != null) {
      silence.heardBesideAnother();
      warnOfRefusal(reached, known);
    } else if (silence.missed()) {
      warnOfAdoption(reached);
      return true;
    }
    misled.add(reached.member());
    return false;
  }

  /** The replica cannot know which of the two is right, so each case gets its remedy. */
  private void warnOfRefusal(Place reached, Place known) {
    if (!reached.equals(reported.put(reached.member(), reached))) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              reached
                  + " is another etcd, and counts as silent until the one that this replica has used, at "
                  + known
                  + ", has been silent for "
                  + silence.waitAfterTwo().toSeconds()
                  + " s; if the first address is wrong, correct DNS; if it is right, restart this replica");
    }
  }

  private void warnOfAdoption(Place reached) {
    QueuedLogger.create()
        .log(
            Level.WARNING,
            reached
                + " lacks the identity of the etcd that this replica has used"
                + lastGood().map(last -> " at " + last).orElse("")
                + ", which no longer answers; the replica takes it for an etcd that was created anew; if its address is wrong, two replicas may lead, so correct DNS and restart this replica");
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
