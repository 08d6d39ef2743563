package io.election.client;

import io.election.api.internal.HostAddress.BlockingResolver;
import io.election.api.internal.HostNames;
import io.election.api.internal.OtherAddresses.NotServed;
import io.election.client.NodeHttp.Answer;
import io.election.client.internal.http.NodeJson;
import io.election.client.internal.http.StandIn;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a first attach from another cluster at a forgotten address of a host name (rule K23).
 *
 * @param addresses chooses the address
 */
record CheckedRoute(
    URI url, Route addresses, NodeAccess access, Duration patience, BlockingResolver resolver)
    implements Route {

  @Override
  public Answer send(Duration connectTimeout, Request request) throws IOException {
    return addresses.send(
        connectTimeout,
        (standIn, timeout) -> {
          if (standIn != null) {
            check(standIn, timeout);
          }
          return request.send(standIn, timeout);
        });
  }

  private void check(StandIn standIn, Duration connectTimeout) throws NotServed {
    NodeStatus status = statusAt(standIn, connectTimeout);
    if (status != null && !belongsToName(status, standIn.address())) {
      throw new NotServed(
          new NodeException(
              url,
              NodeException.Problem.NO_ANSWER,
              "the node at "
                  + standIn.address().getHostAddress()
                  + " lists no member "
                  + url.getHost()
                  + ", and may belong to another cluster; if it does, remove its address from DNS; otherwise remove the dead address"
                  + lookUp(url.getHost()).stream()
                      .findFirst()
                      .map(first -> " " + first.getHostAddress() + orPreferIpv6(first, standIn))
                      .orElse("")
                  + ", use the member's own name, or give the cluster and this client a cluster id of their own"));
    }
  }

  /**
   * On a network without IPv4, the first address of a dual-stack name is right, but never answers.
   */
  private static String orPreferIpv6(InetAddress first, StandIn asked) {
    return first instanceof Inet4Address && asked.address() instanceof Inet6Address
        ? ", start Java with -Djava.net.preferIPv6Addresses=true if this network has only IPv6"
        : "";
  }

  /** Returns null if the server shows this client no status, which says nothing against it. */
  private @Nullable NodeStatus statusAt(StandIn standIn, Duration connectTimeout) throws NotServed {
    try {
      Answer answer =
          new NodeHttp(url, access, false, addresses).statusAt(standIn, connectTimeout, patience);
      return answer.isDone() ? NodeStatus.read(NodeJson.object(answer.body())) : null;
    } catch (IllegalArgumentException _) {
      return null;
    } catch (NotServed unreachable) {
      throw unreachable;
    } catch (IOException unanswered) {
      throw new NotServed(unanswered);
    }
  }

  private boolean belongsToName(NodeStatus status, InetAddress asked) {
    List<String> hosts =
        status.members().stream()
            .map(NodeStatus.Member::address)
            .filter(Objects::nonNull)
            .flatMap(address -> Survey.urlOfMember(address, url).stream())
            .map(URI::getHost)
            .toList();
    if (hosts.stream().anyMatch(host -> HostNames.areSame(host, url.getHost()))) {
      return true;
    }
    List<InetAddress> ofName = lookUp(url.getHost());
    List<InetAddress> withMember =
        hosts.stream().flatMap(host -> lookUp(host).stream()).filter(ofName::contains).toList();
    boolean isService = withMember.stream().anyMatch(address -> !address.equals(asked));
    boolean isBalancer = withMember.isEmpty() && hosts.size() > 1;
    return isService || isBalancer;
  }

  private List<InetAddress> lookUp(String host) {
    try {
      return List.of(resolver.resolve(host));
    } catch (UnknownHostException _) {
      return List.of();
    }
  }
}
