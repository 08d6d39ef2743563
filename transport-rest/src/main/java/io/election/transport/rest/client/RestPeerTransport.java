package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.api.transport.Bequest;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.TransportSettings;
import io.election.http.access.LoginDigest;
import io.election.transport.rest.lastwords.BequestKeeper;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests over HTTP. Peers share nothing but the event loop, and nothing here waits on it,
 * so a dead or slow peer delays no other (rule S3).
 *
 * <p>Names are resolved by Vert.x when a connection is made. It does so without blocking only under
 * {@code quarkus.vertx.use-async-dns=true}; otherwise a slow look-up holds up an event loop.
 */
final class RestPeerTransport implements PeerTransport {

  private static final String LAST_WORDS = "/raft/v1/last-words";

  private final Vertx vertx;
  private final TransportSettings settings;
  private final MemberTls tls;
  private final LoginDigest logins;
  private final Map<Place, CompletableFuture<Peer>> peers = new ConcurrentHashMap<>();

  /** By what they guard. Their measures are kept by that, too, so there is one of each. */
  private final Map<String, CallGuard> guards = new ConcurrentHashMap<>();

  private final Map<Integer, OutageBreaker> outages = new ConcurrentHashMap<>();
  private final OutageSettings outageSettings;
  private final BequestKeeper bequests;
  private volatile List<Member> members;
  private volatile boolean isPrepared;

  /**
   * Where a member is called. A silent one is called at two addresses in turn, so both are kept;
   * unused connections close by themselves.
   */
  private record Place(int member, String address) {

    static Place of(Member member) {
      return new Place(member.id(), member.address());
    }
  }

  /**
   * @param vertx has the event loop on which peers are called; it is closed with this
   */
  RestPeerTransport(
      Vertx vertx,
      TransportSettings settings,
      MemberTls tls,
      LoginDigest logins,
      OutageSettings outageSettings) {
    this.outageSettings = outageSettings;
    this.vertx = vertx;
    this.settings = settings;
    this.tls = tls;
    this.logins = logins;
    members = settings.peers();
    for (Member member : settings.peers()) {
      peers.put(Place.of(member), CompletableFuture.completedFuture(connect(member)));
    }
    boolean speakTls = settings.security().tlsConfiguration().isPresent();
    bequests =
        new BequestKeeper(
            settings.nodeId(), heir -> PeerClient.address(heir, speakTls) + LAST_WORDS);
    bequests.open(settings.lastWords());
  }

  private Peer connect(Member member) {
    return new Peer(
        vertx,
        member,
        settings,
        tls,
        guarded -> guards.computeIfAbsent(guarded, name -> new CallGuard(name, settings)),
        outages.computeIfAbsent(member.id(), this::outageBreaker));
  }

  private OutageBreaker outageBreaker(int member) {
    return new OutageBreaker(
        "peer " + member + " outage",
        outageSettings,
        settings.heartbeatInterval(),
        System::nanoTime);
  }

  /** Who sends is not held up by making the client of a member that is new, or has moved. */
  @Override
  public CompletionStage<PeerResponse> send(Member member, PeerRequest request) {
    return peer(member).thenCompose(peer -> peer.send(request));
  }

  @Override
  public CompletionStage<Optional<Boolean>> hasSameLogins(Member member) {
    return peer(member)
        .thenCompose(peer -> peer.hasLogins(logins.value(settings.security().sharedSecret())));
  }

  @Override
  public List<X509Certificate> certificates() {
    return settings
        .security()
        .tlsConfiguration()
        .map(name -> tls.chains(name, settings.nodeId()))
        .orElse(List.of());
  }

  private CompletableFuture<Peer> peer(Member member) {
    return peers.computeIfAbsent(
        Place.of(member), place -> CompletableFuture.supplyAsync(() -> connect(member)));
  }

  /** Blocks while Vert.x looks a name up, so both transports see an address change equally soon. */
  InetAddress[] resolve(String host) throws UnknownHostException {
    try {
      Promise<InetAddress> address = Promise.promise();
      ((VertxInternal) vertx).resolveAddress(host, address);
      return new InetAddress[] {address.future().toCompletionStage().toCompletableFuture().get()};
    } catch (ExecutionException unknown) {
      throw new UnknownHostException(
          host + ": " + Objects.requireNonNullElse(unknown.getCause(), unknown).getMessage());
    } catch (InterruptedException | RejectedExecutionException closed) {
      throw new UnknownHostException(host + ": the transport is closed");
    }
  }

  /** Makes connections with the certificates as they are now, without losing a call. */
  void reconnect() {
    forEach(Peer::reconnect);
  }

  @Override
  public void prepare() {
    isPrepared = true;
    keepMembersConnected();
  }

  @Override
  public void membersChanged(List<Member> changed) {
    members = changed.stream().filter(member -> member.id() != settings.nodeId()).toList();
    if (isPrepared) {
      keepMembersConnected();
    }
  }

  private void keepMembersConnected() {
    members.forEach(this::peer);
    peers.forEach((place, peer) -> peer.thenAccept(made -> made.keepConnected(isWanted(place))));
  }

  private boolean isWanted(Place place) {
    return isPrepared && members.stream().map(Place::of).anyMatch(place::equals);
  }

  @Override
  public CompletionStage<Void> bequeath(@Nullable Bequest bequest) {
    return bequests.keep(bequest);
  }

  @Override
  public void close() {
    isPrepared = false;
    bequests.close();
    forEach(Peer::close);
    vertx.close();
  }

  private void forEach(Consumer<Peer> action) {
    peers.values().forEach(peer -> peer.thenAccept(action));
  }
}
