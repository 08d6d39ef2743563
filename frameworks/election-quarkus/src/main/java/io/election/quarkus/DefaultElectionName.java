package io.election.quarkus;

import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.internal.ReservedNames;
import io.election.member.runtime.MemberRuntime;
import io.election.quarkus.internal.ElectionBeans;
import io.election.quarkus.internal.ExtensionSupport;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;

/**
 * Keeps a client of the same application from leading beside a member. A client's default election
 * is the named one with the application's name, while a member's is the cluster's own.
 */
@Singleton
class DefaultElectionName implements ReservedNames {

  private final Optional<String> application;
  private final ElectionBeans beans;
  private final Instance<ExtensionSupport> extension;
  private final Instance<MemberRuntime> node;

  DefaultElectionName(
      Config config,
      ElectionBeans beans,
      Instance<ExtensionSupport> extension,
      Instance<MemberRuntime> node) {
    this.application =
        extension.isResolvable() && KeyValues.haveNode(config) && !beans.hasOwnElection()
            ? Optional.of(KeyValues.applicationName(config))
            : Optional.empty();
    this.beans = beans;
    this.extension = extension;
    this.node = node;
  }

  @Override
  public Optional<String> refusal(String name) {
    // Members ask for their named elections as clients do, so a name that they use stays open.
    return application
        .filter(name::equals)
        .filter(own -> usesDefaultElection() && !beans.usesNamedElection(own))
        .map(
            own ->
                String.format(
                    Locale.ROOT,
                    "%s is the default election of the members at %s, so a client would be a second leader; name the election in both, or give another application its own election.application-name",
                    own,
                    node.get().monitor().status().members().stream()
                        .map(MemberStatus::address)
                        .collect(Collectors.joining(", "))));
  }

  private boolean usesDefaultElection() {
    return extension.get().usesDefaultElection() || beans.hasDefaultJobInCode();
  }
}
