package io.election.member.runtime;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.transport.KnownMembers;
import io.election.api.transport.MemberCertificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Matches certificates with the hosts in this node's own configuration and list of members. */
final class MemberIdentities implements KnownMembers {

  private final String clusterId;
  private final List<Member> configured;
  private final List<String> joinHosts;
  private final boolean hasSecret;
  private volatile Supplier<Configuration> listed;

  /**
   * Whether this node's first certificate has {@code node-ID}. Then all must have that, because the
   * authority may issue host names to other services.
   */
  private volatile @Nullable Boolean requiresIds;

  MemberIdentities(
      String clusterId, List<Member> configured, List<String> join, boolean hasSecret) {
    this.clusterId = clusterId;
    this.configured = configured;
    this.joinHosts =
        join.stream().map(address -> address.replaceAll("^\\[|]?:[0-9]+$", "")).toList();
    this.hasSecret = hasSecret;
    this.listed = () -> Configuration.first(configured);
  }

  void follow(Supplier<Configuration> current) {
    listed = current;
  }

  @Override
  public Optional<String> clusterId() {
    return Optional.of(clusterId);
  }

  @Override
  public boolean isListed(int nodeId) {
    return listed.get().member(nodeId).isPresent();
  }

  @Override
  public boolean identifies(MemberCertificate certificate, int nodeId) {
    if (certificate.names(nodeId)) {
      return true;
    }
    List<Member> members = listed.get().members();
    Stream<String> hosts =
        Stream.concat(configured.stream(), members.stream())
            .filter(member -> member.id() == nodeId)
            .map(Member::host);
    // A node that waits to be added knows hosts, but not their ids.
    return Objects.equals(requiresIds, false)
        && !certificate.namesMember()
        && Stream.concat(hosts, members.isEmpty() ? joinHosts.stream() : Stream.empty())
            .anyMatch(host -> certificate.covers(host, hasSecret));
  }

  @Override
  public synchronized boolean acceptOwn(MemberCertificate certificate, int nodeId) {
    boolean hasId = certificate.namesMember();
    boolean fits =
        hasId
            ? certificate.names(nodeId)
            : !Objects.equals(requiresIds, true)
                && configured.stream()
                    .allMatch(
                        member ->
                            member.id() == nodeId
                                ? member.hasWildcardAddress()
                                    || certificate.covers(member.host(), hasSecret)
                                : hasSecret || !certificate.covers(member.host(), true));
    if (fits && requiresIds == null) {
      requiresIds = hasId;
    }
    return fits;
  }
}
