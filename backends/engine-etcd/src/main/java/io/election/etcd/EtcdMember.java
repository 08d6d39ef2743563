package io.election.etcd;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.Message;
import io.election.etcd.EtcdHosts.Place;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.internal.DnsNameResolverProvider;
import io.grpc.internal.PickFirstLoadBalancerProvider;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one member of etcd. It connects, logs in and asks for the version in the
 * background, since these steps together may take longer than one call may wait.
 */
final class EtcdMember {

  /** The list of the keys on a lease grows with the number of names. */
  private static final int LONGEST_ANSWER_BYTES = 64 << 20;

  /** A user who may only read waits for another one to write the identity. */
  private static final long RELEARN_NANOS = SECONDS.toNanos(5);

  private final URI member;
  private final Purpose purpose;
  private final Duration stepTimeout;
  private final boolean isPlainName;
  private final EtcdSockets sockets;
  private final EtcdHosts hosts;
  private final CompletableFuture<ManagedChannel> channel;
  private final CompletableFuture<Channel> ready;
  private final AtomicBoolean isWatching = new AtomicBoolean();
  private volatile @Nullable EtcdVersion version;
  private volatile @Nullable Long clusterId;
  private volatile boolean hasServed;
  private volatile boolean hasShownCertificate;
  private volatile boolean isAtStandIn;
  private volatile @Nullable String proxy;
  private volatile long learnAtNanos = Long.MIN_VALUE;

  /** What a connection is for. */
  sealed interface Purpose {}

  /** It serves the replica, unless the witnesses object. */
  record ForRequests(EtcdWitnesses witnesses) implements Purpose {}

  /** It only reads the member's version. */
  record ForVersion() implements Purpose {}

  /**
   * It becomes ready only if the member shows the known identity.
   *
   * @param address null to go by the member's name
   */
  record AsWitness(@Nullable InetAddress address) implements Purpose {}

  /**
   * Begins to connect.
   *
   * @param tls gives the present certificates; null for those that Java trusts
   * @param stepTimeout the limit for each request that prepares the connection
   * @param attempt counts the connections to this member
   */
  EtcdMember(
      EtcdCluster cluster,
      URI address,
      EtcdHosts hosts,
      Supplier<@Nullable SSLContext> tls,
      EtcdThreads threads,
      Duration stepTimeout,
      int attempt,
      Purpose purpose) {
    this.member = address;
    this.purpose = purpose;
    this.stepTimeout = stepTimeout;
    this.hosts = hosts;
    this.isPlainName = EtcdHosts.isPlainName(address);
    this.sockets = new EtcdSockets(hosts.hostOf(address), stepTimeout);
    this.channel =
        CompletableFuture.supplyAsync(
            () -> open(address, tls, threads, attempt), threads.blocking());
    this.ready =
        channel
            .thenCompose(open -> logIn(open, cluster))
            .thenCompose(this::askVersion)
            .thenCompose(this::identify)
            .thenApply(this::compareClusterId)
            .exceptionallyCompose(this::unprepared);
  }

  private ManagedChannel open(
      URI address, Supplier<@Nullable SSLContext> tls, EtcdThreads threads, int attempt) {
    registerMissingProviders();
    NettyChannelBuilder builder =
        builder(address, attempt)
            .eventLoopGroup(threads.network())
            .channelFactory(sockets, InetSocketAddress.class)
            .directExecutor()
            .offloadExecutor(threads.blocking())
            .maxInboundMessageSize(LONGEST_ANSWER_BYTES);
    if (address.getScheme().equals("http")) {
      return builder.usePlaintext().build();
    }
    try {
      SSLContext certificates = tls.get();
      return (certificates == null ? builder : builder.sslContext(http2(certificates))).build();
    } catch (RuntimeException unusable) {
      throw new CompletionException(new SSLException(unusable.getMessage(), unusable));
    }
  }

  /**
   * Several jars of gRPC have service files of the same name. A shaded jar keeps only one of each,
   * unless its build merges them.
   */
  private static synchronized void registerMissingProviders() {
    NameResolverRegistry resolvers = NameResolverRegistry.getDefaultRegistry();
    if (resolvers.getProviderForScheme("dns") == null) {
      resolvers.register(new DnsNameResolverProvider());
    }
    LoadBalancerRegistry balancers = LoadBalancerRegistry.getDefaultRegistry();
    if (balancers.getProvider("pick_first") == null) {
      balancers.register(new PickFirstLoadBalancerProvider());
    }
  }

  /** gRPC refuses to look up a host name with an underscore, which Docker Compose gives out. */
  private NettyChannelBuilder builder(URI address, int attempt) {
    if (purpose instanceof AsWitness(InetAddress fixed) && fixed != null) {
      int port =
          address.getHost() == null
              ? EtcdCluster.withUnderscore(address).getPort()
              : address.getPort();
      return NettyChannelBuilder.forAddress(new InetSocketAddress(fixed, port));
    }
    InetAddress standIn = hosts.standInFor(address);
    if (standIn != null) {
      isAtStandIn = true;
      return NettyChannelBuilder.forAddress(new InetSocketAddress(standIn, address.getPort()))
          .overrideAuthority(address.getHost() + ":" + address.getPort());
    }
    if (address.getHost() != null) {
      proxy = proxyFor(address);
      return NettyChannelBuilder.forAddress(address.getHost(), address.getPort());
    }
    InetSocketAddress named = EtcdCluster.withUnderscore(address);
    try {
      InetAddress[] all = InetAddress.getAllByName(named.getHostString());
      byte[] next = all[Math.floorMod(attempt, all.length)].getAddress();
      return NettyChannelBuilder.forAddress(
          new InetSocketAddress(InetAddress.getByAddress(next), named.getPort()));
    } catch (UnknownHostException unknown) {
      throw Status.UNAVAILABLE.withCause(unknown).asRuntimeException();
    }
  }

  /** Asks as gRPC does for a host that it looks up itself: always with the scheme https. */
  private static @Nullable String proxyFor(URI address) {
    ProxySelector selector = ProxySelector.getDefault();
    URI asked = URI.create("https://" + address.getHost() + ":" + address.getPort());
    // Some users write a login into https.proxyHost.
    return selector != null
            && selector.select(asked).get(0).address() instanceof InetSocketAddress at
        ? at.getHostString().replaceFirst(".*@", "") + ":" + at.getPort()
        : null;
  }

  /** Returns the host and port of the proxy that this connection uses; null if it has none. */
  @Nullable String proxy() {
    return proxy;
  }

  private static JdkSslContext http2(SSLContext tls) {
    return new JdkSslContext(
        tls,
        true,
        null,
        IdentityCipherSuiteFilter.INSTANCE,
        new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            "h2"),
        ClientAuth.NONE,
        null,
        false);
  }

  private CompletableFuture<Channel> logIn(Channel open, EtcdCluster cluster) {
    if (cluster.user() == null) {
      return CompletableFuture.completedFuture(open);
    }
    AuthenticateRequest login =
        AuthenticateRequest.newBuilder()
            .setName(cluster.user())
            .setPassword(cluster.password())
            .build();
    return call(open, AuthGrpc.getAuthenticateMethod(), login, stepDeadline())
        .thenApply(
            answer -> {
              Metadata headers = new Metadata();
              headers.put(
                  Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), answer.getToken());
              return ClientInterceptors.intercept(
                  open, MetadataUtils.newAttachHeadersInterceptor(headers));
            });
  }

  /** A member that refuses to tell its version is used all the same. */
  private CompletableFuture<Channel> askVersion(Channel entered) {
    ClientCall<StatusRequest, StatusResponse> call =
        entered.newCall(
            MaintenanceGrpc.getStatusMethod(), CallOptions.DEFAULT.withDeadline(stepDeadline()));
    return start(call, StatusRequest.getDefaultInstance())
        .handle(
            (status, failure) -> {
              if (failure == null) {
                clusterId = status.getHeader().getClusterId();
                version = EtcdVersion.parse(status.getVersion()).orElse(null);
              } else if (EtcdFailure.of(failure).isSilence()) {
                throw new CompletionException(failure);
              }
              SSLSession tls = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
              hasShownCertificate = tls != null && tls.getLocalPrincipal() != null;
              return entered;
            });
  }

  /** K21: the proof holds for one TCP connection, so that is pinned first. */
  private CompletableFuture<Channel> identify(Channel entered) {
    if (isPlainName || isAtStandIn) {
      sockets.pin();
    }
    return checkIdentity(transactions(entered)).thenApply(_ -> entered);
  }

  private CompletableFuture<?> checkIdentity(EtcdIdentity.Transactions etcd) {
    EtcdIdentity identity = hosts.identity();
    if (purpose instanceof AsWitness || (isPlainName && isAtStandIn)) {
      return identity.require(etcd);
    }
    if (purpose instanceof ForRequests(EtcdWitnesses witnesses)
        && isPlainName
        && identity.isKnown()) {
      return identity
          .isShownBy(etcd)
          .thenCompose(
              isShown ->
                  isShown
                      ? CompletableFuture.completedFuture(null)
                      : witnesses.refuseIfKnownEtcdRuns(place()));
    }
    return CompletableFuture.completedFuture(null);
  }

  /** Comes after the identity, because the id of a refused etcd must not be remembered. */
  private Channel compareClusterId(Channel entered) {
    Long id = clusterId;
    if (id != null && !(purpose instanceof AsWitness)) {
      hosts.answered(id, isAtStandIn);
    }
    return entered;
  }

  /** A proxy hides the member's address. */
  private Place place() {
    return new Place(member, proxy == null ? sockets.latest() : null);
  }

  /** Records the answer, and this connection's address as the last good one. */
  void served() {
    hosts.heard();
    if (isPlainName && !hasServed) {
      hasServed = true;
      hosts.served(place());
    }
  }

  /** A refusal by an unproven server says nothing about our login. */
  private CompletableFuture<Channel> unprepared(Throwable failure) {
    boolean mayBeOfStranger = isPlainName && isAtStandIn && !EtcdFailure.of(failure).isSilence();
    return CompletableFuture.failedFuture(mayBeOfStranger ? EtcdFailure.ofStranger() : failure);
  }

  /** Reads etcd's identity in the background, if that is due. The member must be ready. */
  @SuppressWarnings("FutureReturnValueIgnored") // It never fails.
  void learnIdentity(long nowNanos) {
    if (hosts.needsIdentity() && !isAtStandIn && nowNanos >= learnAtNanos) {
      boolean isFirst = learnAtNanos == Long.MIN_VALUE;
      learnAtNanos = Long.MAX_VALUE;
      hosts
          .identity()
          .learn(transactions(ready.join()), isFirst)
          .thenAccept(
              isSettled -> learnAtNanos = isSettled ? Long.MAX_VALUE : nowNanos + RELEARN_NANOS);
    }
  }

  private EtcdIdentity.Transactions transactions(Channel entered) {
    return request -> call(entered, KVGrpc.getTxnMethod(), request, stepDeadline());
  }

  /** See {@link EtcdSockets#hasMoved}. */
  boolean hasMoved(long nowNanos) {
    return sockets.hasMoved(nowNanos);
  }

  private Deadline stepDeadline() {
    return Deadline.after(stepTimeout.toNanos(), NANOSECONDS);
  }

  /** Completes when gRPC's classes are loaded, before anything is sent. */
  CompletableFuture<?> opened() {
    return channel;
  }

  /** Completes when requests can be sent. */
  CompletableFuture<?> ready() {
    return ready;
  }

  boolean isReady() {
    return ready.isDone() && !ready.isCompletedExceptionally();
  }

  Optional<EtcdVersion> version() {
    return Optional.ofNullable(version);
  }

  /** Whether etcd has asked for a client certificate, and got one. The member must be ready. */
  boolean hasShownCertificate() {
    return hasShownCertificate;
  }

  /** Sends a request. The member must be ready. */
  CompletableFuture<? extends Message> send(Message request, Deadline deadline) {
    Channel entered = ready.join();
    return switch (request) {
      case LeaseGrantRequest grant ->
          call(entered, LeaseGrpc.getLeaseGrantMethod(), grant, deadline);
      case LeaseKeepAliveRequest keepAlive -> keepAlive(entered, keepAlive, deadline);
      case LeaseTimeToLiveRequest list ->
          call(entered, LeaseGrpc.getLeaseTimeToLiveMethod(), list, deadline);
      case MemberListRequest members ->
          call(entered, ClusterGrpc.getMemberListMethod(), members, deadline);
      default -> call(entered, KVGrpc.getTxnMethod(), (TxnRequest) request, deadline);
    };
  }

  /**
   * etcd has only a stream for this. Its gRPC proxy drops the answer if our half is closed first.
   */
  private static CompletableFuture<LeaseKeepAliveResponse> keepAlive(
      Channel channel, LeaseKeepAliveRequest request, Deadline deadline) {
    CompletableFuture<LeaseKeepAliveResponse> answer = new CompletableFuture<>();
    StreamObserver<LeaseKeepAliveRequest> stream =
        LeaseGrpc.newStub(channel).withDeadline(deadline).leaseKeepAlive(new Answered<>(answer));
    stream.onNext(request);
    return answer.thenApply(
        kept -> {
          stream.onCompleted();
          return kept;
        });
  }

  private static <Q, A> CompletableFuture<A> call(
      Channel channel, MethodDescriptor<Q, A> method, Q request, Deadline deadline) {
    return start(channel.newCall(method, CallOptions.DEFAULT.withDeadline(deadline)), request);
  }

  private static <Q, A> CompletableFuture<A> start(ClientCall<Q, A> call, Q request) {
    CompletableFuture<A> answer = new CompletableFuture<>();
    ClientCalls.asyncUnaryCall(call, request, new Answered<>(answer));
    return answer;
  }

  private record Answered<A>(CompletableFuture<A> answer) implements StreamObserver<A> {

    @Override
    public void onNext(A value) {
      answer.complete(value);
    }

    @Override
    public void onError(Throwable failure) {
      answer.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      if (!answer.isDone()) {
        onError(Status.UNAVAILABLE.asRuntimeException());
      }
    }
  }

  /**
   * Hears of keys that are gone and of those who are wanted, from now on. If that ends, it is begun
   * again when this is called next. The member must be ready.
   */
  void watch(Runnable hint) {
    if (isWatching.compareAndSet(false, true)) {
      StreamObserver<WatchRequest> watch =
          WatchGrpc.newStub(ready.join()).watch(new Watcher(hint, isWatching));
      watch.onNext(EtcdKeys.watch(EtcdKeys.LEADERS, FilterType.NOPUT));
      watch.onNext(EtcdKeys.watch(EtcdKeys.WANTED, FilterType.NODELETE));
    }
  }

  private record Watcher(Runnable hint, AtomicBoolean isWatching)
      implements StreamObserver<WatchResponse> {

    @Override
    public void onNext(WatchResponse response) {
      if (response.getEventsCount() > 0) {
        hint.run();
      }
    }

    @Override
    public void onError(Throwable failure) {
      isWatching.set(false);
    }

    @Override
    public void onCompleted() {
      isWatching.set(false);
    }
  }

  /** Ends the connection and all its calls, also if it is still being opened. */
  @SuppressWarnings("FutureReturnValueIgnored") // It fails only if there is no channel to close.
  void close() {
    channel.thenAccept(ManagedChannel::shutdownNow);
    if (purpose instanceof ForRequests(EtcdWitnesses witnesses)) {
      witnesses.close();
    }
  }

  /** Waits a moment for the end of a closed connection, which needs the network's thread. */
  void awaitClosed() throws InterruptedException {
    if (channel.isDone() && !channel.isCompletedExceptionally()) {
      channel.join().awaitTermination(1, SECONDS);
    }
  }
}
