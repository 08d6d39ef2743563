package io.election.quarkus.runtime;

import io.election.api.ElectionStatus;
import io.election.api.file.TextFile;
import io.election.api.internal.ClusterIdentity;
import io.election.api.lease.ApplicationResources;
import io.election.api.transport.TransportSettings;
import io.election.client.ClientInternals;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.client.finder.ExpectedCluster;
import io.election.engine.loop.GrantedCall;
import io.election.framework.fence.JtaTransactionEnd;
import io.election.framework.internal.modes.ClientKeys;
import io.election.http.access.Endpoints;
import io.election.http.access.MemberPrincipal;
import io.election.member.keys.CampaignChoice;
import io.election.member.keys.Settings;
import io.election.member.runtime.MemberRuntime;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.ExtensionSupport;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.LaunchMode;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;

/** Lets the runtime take part in named elections, over HTTP or on a backend. */
record ClientSupport(
    Config config,
    boolean usesDefaultElection,
    JobElections jobElections,
    Supplier<TransportSettings> transport,
    ApplicationResources resources,
    AgroalIsolation isolation)
    implements ExtensionSupport {

  /** Dev mode and tests ask only their own node, so the keys for others may be unusable there. */
  static boolean asksOthers() {
    return LaunchMode.current() == LaunchMode.NORMAL;
  }

  @Override
  public boolean isOnlyForJobs(String written) {
    // A test on its own node has no other replica, and often calls its jobs with scheduling off.
    return jobElections.names().contains(written)
        && (asksOthers() || KeyValues.otherEngine(config).isPresent())
        && StartRefused.translate(() -> CampaignChoice.of(KeyValues.settings(config)))
            != CampaignChoice.ALWAYS;
  }

  @Override
  public Executor callersContext() {
    Context context = Vertx.currentContext();
    return context != null && Context.isOnEventLoopThread()
        ? work -> context.runOnContext(begun -> work.run())
        : Arc.container().getExecutorService();
  }

  @Override
  public boolean admitsLock() {
    return PlainFirings.admitsLock();
  }

  @Override
  public void checkSnapshots(GrantedCall grant) {
    isolation.check(grant);
  }

  @Override
  public Optional<CompletionStage<Void>> transactionEnd() {
    return JtaTransactionEnd.ofThisThread(resources());
  }

  @Override
  public ElectionClient.Builder route(MemberRuntime node) {
    Settings keys = KeyValues.settings(config);
    NodeAccess access = asksOthers() ? new ClientKeys(keys).access(false) : ClientKeys.ANONYMOUS;
    String principal = principal(keys);
    String scheme = transport.get().security().tlsConfiguration().isPresent() ? "https" : "http";
    ExpectedCluster own =
        ExpectedCluster.ofMember(
            node.monitor().status().clusterId(),
            () -> ClusterIdentity.of(node.monitor().status().configuration()));
    return ElectionClient.beside(
            request -> node.named().handle(principal, request),
            () -> otherLeader(scheme, node.monitor().status()))
        .access(ClientInternals.expecting(access, own));
  }

  /** A member asks its own node as the principal that its login gives it at the others. */
  private static String principal(Settings keys) {
    MemberPrincipal principals = Arc.container().instance(MemberPrincipal.class).get();
    if (!asksOthers()) {
      return principals.of("", false, null);
    }
    Optional<String> user = keys.text("election.client.user");
    return principals.of(
        user.orElse(""),
        user.isEmpty() && keys.file("election.security.shared-secret-file").isPresent(),
        keys.file("election.client.certificate")
            .map(file -> String.join("\n", TextFile.read(file).lines(line -> true)))
            .orElse(null));
  }

  /** All members have their endpoints at the same path, since they are the same application. */
  private static Optional<URI> otherLeader(String scheme, ElectionStatus status) {
    return Optional.ofNullable(status.leader())
        .filter(leader -> !leader.id().equals(String.valueOf(status.nodeId())))
        .map(leader -> URI.create(scheme + "://" + leader.address() + Endpoints.prefix()));
  }
}
