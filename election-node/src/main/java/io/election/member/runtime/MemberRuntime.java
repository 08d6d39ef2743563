package io.election.member.runtime;

import io.election.api.Election;
import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.HandOverResult;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.MembersChanged;
import io.election.api.MembersControl;
import io.election.api.file.Reloading;
import io.election.api.internal.OperatedNode;
import io.election.api.named.NamedRequestHandler;
import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.api.transport.KnownMembers;
import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.SharedSecret;
import io.election.engine.Timings;
import io.election.engine.driver.LoopControl;
import io.election.engine.loop.Container;
import io.election.member.internal.loop.ElectionLoop;
import io.election.member.internal.loop.LoopEnvironment;
import io.election.member.internal.loop.NodeDescription;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.Instruments;
import io.election.member.peer.ObservedTransport;
import io.election.tasks.internal.work.ListenerFailures;
import io.election.tasks.internal.work.SuspensionAwareClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One node with its store, its transport and its engine, from opening the data directory to closing
 * it.
 */
public final class MemberRuntime implements AutoCloseable {

  private static final Duration STORE_CLOSES_WITHIN = Duration.ofSeconds(5);

  private final WatchedStore store;
  private final PeerTransport transport;
  private final Instruments metrics;
  private final ElectionLoop loop;
  private final PeerWatch monitor;
  private final Warnings warnings;
  private final FoundingWait foundingWait;
  private volatile List<X509Certificate> certificatesInFiles = List.of();
  private final RepeatedLook looks = new RepeatedLook("election-peers", this::lookAtPeers);
  private final NodeConfiguration configuration;
  private final MemberIdentities identities;
  private final Optional<Reloading<SSLContext>> tls;
  private final boolean listensFirst;
  private final Duration releasePatience;
  private volatile boolean isStarted;
  private @Nullable HealthWatch health;
  private @Nullable CompletableFuture<HandOverResult> released;

  /**
   * Opens the store, counts this start in the record there and prepares everything; {@link #start}
   * sets the node going.
   *
   * @param keys has the keys of the store and the transport
   * @param measures measures this node
   * @param application runs what the application hands in
   * @throws StartRefusedException if there is no such store or transport, or it cannot be used
   */
  public MemberRuntime(
      NodeConfiguration configuration,
      Settings keys,
      List<ElectionStoreFactory> stores,
      List<PeerTransportFactory> transports,
      Instruments.Factory measures,
      Container application) {
    Timings timings = configuration.timings();
    releasePatience =
        timings
            .drainTimeout()
            .plus(configuration.longestTtl())
            .plus(timings.timeoutMax().multipliedBy(3));
    if (configuration.isDoorOpen()) {
      NodeLog.warn(
          "node %s accepts messages from anybody, since election.security.insecure=true: anybody on its network can disrupt the election",
          configuration.nodeId());
    }
    NodeTokenFloor floor = new NodeTokenFloor(configuration.tokenFloor());
    this.configuration = configuration;
    String classPath = System.getProperty("java.class.path", "node.jar");
    foundingWait = new FoundingWait(configuration, classPath);
    identities =
        new MemberIdentities(
            configuration.clusterId(),
            configuration.members(),
            configuration.join(),
            configuration.security().sharedSecret().isPresent());
    Optional<Reloading<SSLContext>> openedTls = Optional.empty();
    PeerTransport openedTransport = null;
    ElectionStore openedStore = null;
    Instruments registered = null;
    boolean ready = false;
    try {
      ElectionStoreFactory storeFactory =
          PlugIns.store(
              configuration.storage(), withMemoryInTests(configuration.mode(), stores), keys);
      PeerTransportFactory transportFactory =
          PlugIns.transport(configuration.transport(), transports, keys);
      try {
        tls =
            openedTls =
                configuration
                    .endpoint()
                    .tls()
                    .map(
                        files ->
                            files.open(
                                configuration.nodeId(),
                                identities,
                                used -> certificatesInFiles = used));
      } catch (IllegalArgumentException unusable) {
        throw new StartRefusedException(unusable, "%s", unusable.getMessage());
      }
      transport = openedTransport = open(transportFactory);
      RandomGenerator random = new SecureRandom();
      FirstDirectoryFile first =
          new FirstDirectoryFile(configuration.directory(), configuration.nodeId());
      NodeRecord record;
      try {
        openedStore =
            new PromptlyClosedStore(
                new StoreSwitch(storeFactory, stores, configuration.storeLocation()).open(),
                configuration.nodeId(),
                STORE_CLOSES_WITHIN);
        store =
            new WatchedStore(
                configuration.founding().isOnLoopback() ? first.keptBy(openedStore) : openedStore);
        record =
            NodeRecord.countStart(
                store, configuration, foundingWait.founding(), floor.floor().term(), random);
      } catch (RuntimeException | LinkageError failure) {
        throw PlugIns.broken("store", storeFactory.name(), failure);
      }
      if (record.isFresh()) {
        warnOfOtherRecords(storeFactory, stores, keys, configuration.storeLocation());
      }
      NodeDescription description =
          new NodeDescription(
              configuration.clusterId(),
              configuration.nodeId(),
              configuration.members(),
              configuration.timings(),
              configuration.priority(),
              configuration.storage(),
              configuration.named());
      metrics = registered = measures.measure(description.nodeId(), description.peers());
      PeerHealth peers = new PeerHealth(configuration.nodeId());
      loop =
          new ElectionLoop(
              description,
              floor
                  .raise(record.restored(), store, configuration.nodeId())
                  .with(configuration.founding().heedsFirstDirectory() ? first.read() : null),
              metrics.timed(store),
              new ObservedTransport(metrics.timed(transport), peers),
              metrics.electionMeter(),
              random,
              application,
              LoopEnvironment.of(description.nodeId(), new SuspensionAwareClock()));
      identities.follow(loop::configuration);
      monitor =
          new PeerWatch(
              loop.monitor(),
              peers,
              identities,
              configuration.timings().timeoutMax(),
              silent -> SecondNode.advice(configuration, classPath, silent));
      warnings =
          new Warnings(
              monitor,
              new FoundingWatch(configuration),
              foundingWait,
              new PeerComparison(transport, configuration.members()),
              new StoreWatch(
                  loop::storeTrouble,
                  store::refusal,
                  configuration.directory(),
                  configuration.isStandalone()),
              CrowdWatch.of(configuration, keys),
              loop.namedTally(),
              tls.isPresent() ? () -> certificatesInFiles : transport::certificates,
              this::warningsOfRenewals);
      listensFirst = record.restored().listensAlone(configuration.nodeId());
      if (!configuration.storage().equals(MemoryStoreFactory.NAME)) {
        loop.keepSupersessionBy(
            new SupersessionFile(configuration.directory(), record.restored().supersession())
                ::write);
      }
      metrics.show(warnings, loop.listenerFailures(), loop::missingTasks, loop.namedTally());
      metrics.showStore(() -> loop.storeTrouble() != null);
      if (PlugIns.mayNotifyOfCrash(transport, configuration)) {
        loop.expectCrashNotifications();
      }
      PlugIns.announce(transport, configuration);
      ready = true;
    } catch (StoreException refused) {
      throw PlugIns.refused(configuration.storage(), refused);
    } finally {
      if (!ready) {
        close(openedTls, openedTransport, registered, openedStore);
      }
    }
  }

  private List<String> warningsOfRenewals() {
    return Stream.of(
            tls.flatMap(Reloading::warning).stream(),
            transport.warnings().stream(),
            configuration.security().sharedSecret().flatMap(SharedSecret::warning).stream())
        .flatMap(Function.identity())
        .toList();
  }

  private static List<ElectionStoreFactory> withMemoryInTests(
      Hosting.Mode mode, List<ElectionStoreFactory> stores) {
    return mode == Hosting.Mode.TEST || mode == Hosting.Mode.IN_MEMORY
        ? Stream.concat(stores.stream(), Stream.of(new MemoryStoreFactory())).toList()
        : stores;
  }

  private PeerTransport open(PeerTransportFactory factory) {
    try {
      return factory.open(configuration.transportSettings(), new Receiver());
    } catch (IllegalArgumentException unusable) {
      throw new StartRefusedException(unusable, "%s", unusable.getMessage());
    } catch (RuntimeException | LinkageError failure) {
      throw PlugIns.broken("transport", factory.name(), failure);
    }
  }

  private static void warnOfOtherRecords(
      ElectionStoreFactory chosen,
      List<ElectionStoreFactory> all,
      Settings keys,
      StoreLocation location) {
    List<String> others =
        all.stream()
            .filter(other -> other != chosen && PlugIns.hasRecord(other, keys, location))
            .map(ElectionStoreFactory::name)
            .sorted()
            .toList();
    if (!others.isEmpty()) {
      NodeLog.warn(
          "node %s: store %s holds another record of this node in %s, which is left alone and not"
              + " used; a record moves only between file and h2, so set election.token-floor above its term",
          location.nodeId(), String.join(", ", others), location.directory());
    }
  }

  /** Whether the node is to be started only when peers can reach it (rule B1). */
  public boolean listensFirst() {
    return listensFirst;
  }

  public void start() {
    isStarted = true;
    lookForRisks();
    loop.election()
        .subscribe(
            event -> {
              if (event instanceof MembersChanged changed) {
                transport.membersChanged(changed.configuration().members());
                lookForRisks();
              }
            });
    // The members on record may differ from those in the settings.
    transport.membersChanged(loop.configuration().members());
    metrics.showMembers(loop.configuration().members());
    transport.prepare();
    if (configuration.warmsUp()) {
      loop.expectColdStart();
    }
    loop.start();
    looks.start();
  }

  private void lookAtPeers() {
    monitor.look();
    metrics.showMembers(loop.configuration().members());
    lookForRisks();
  }

  private void lookForRisks() {
    warnings.look(loop.monitor().status(), Instant.now());
  }

  /**
   * Applies {@code election.resign-when-unhealthy}. To be called once at most.
   *
   * @param healthy whether the application is healthy at present; may block
   */
  public synchronized void watchHealth(BooleanSupplier healthy) {
    if (configuration.resignWhenUnhealthy()) {
      health = new HealthWatch(monitor(), control(), healthy);
      health.start();
    }
  }

  /** Passes on the cause when a save first finds a record that it must not replace (rule T11). */
  public void whenOtherRecordAppears(Consumer<String> action) {
    store.firstRefusal().thenAccept(action);
  }

  /** Stops reacting to the health of the application, which is about to stop. */
  public synchronized void stopWatchingHealth() {
    if (health != null) {
      health.close();
    }
  }

  /**
   * Returns the reason why a node is not ready, or null. A node without a record cannot know yet
   * whether its data directory was lost, in which case it has to be admitted first (rule C11). Were
   * it ready until then, a rolling restart with empty directories would take the next one down too
   * early.
   */
  public static @Nullable Impediment impediment(ElectionStatus status) {
    boolean isUnaware = status.configuration().birth() == 0 && status.leader() == null;
    Impediment shown = status.impediment();
    // E3: this concerns all members at once, and must not block the update that cures it.
    Impediment own =
        shown != null && shown.kind() == Impediment.Kind.NO_STABLE_LEADER ? null : shown;
    return isUnaware && own == null
        ? new Impediment(
            Impediment.Kind.NO_MAJORITY, "its data directory is new, and no leader was heard yet")
        : own;
  }

  /** Returns whether a node knows a leader, or has lately heard a majority of the members. */
  public static boolean hearsCluster(ElectionStatus status) {
    return status.leader() != null || PeerWatch.hearsMajority(status);
  }

  public Election election() {
    return loop.election();
  }

  public ListenerFailures listenerFailures() {
    return loop.listenerFailures();
  }

  public ElectionMonitor monitor() {
    return warnings;
  }

  public LoopControl control() {
    return loop.control();
  }

  /** Begins to drain and to hand over, if this node leads (rule H4). Only the first call counts. */
  private synchronized CompletableFuture<HandOverResult> beginRelease() {
    if (released == null) {
      LoopControl control = loop.control();
      released =
          (configuration.releaseOnShutdown()
                  ? control.handOverBeforeStop()
                  : control.drainBeforeStop())
              .toCompletableFuture();
    }
    return released;
  }

  /** The same, and waits for the result, unless the node was never started. */
  void release() {
    CompletableFuture<HandOverResult> begun = beginRelease();
    if (!isStarted) {
      return;
    }
    try {
      HandOverResult result = begun.get(releasePatience.toMillis(), TimeUnit.MILLISECONDS);
      NodeLog.debug("before the stop: %s", result);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException stuck) {
      NodeLog.debug(stuck, "stopping without handing over");
    }
  }

  /**
   * Returns the address that the holders of names publish; empty if only a wildcard is known. It is
   * often needed before a peer has said whether the list or the files are right.
   */
  String ownAddress() {
    int id = configuration.nodeId();
    Stream<Member> filed = configuration.members().stream().filter(member -> member.id() == id);
    Stream<Member> shown =
        monitor.status().members().stream()
            .filter(member -> member.id() == id)
            .map(member -> Member.of(id, member.address()));
    List<Member> known =
        Stream.concat(filed, shown)
            .filter(member -> !member.hasWildcardAddress())
            .distinct()
            .toList();
    return known.isEmpty()
        ? ""
        : known.get(known.size() == 1 || isOnThisMachine(known.get(0)) ? 0 : 1).address();
  }

  private static boolean isOnThisMachine(Member member) {
    try {
      InetAddress address = InetAddress.getAllByName(member.host())[0];
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException unknown) {
      return false;
    }
  }

  public KnownMembers knownMembers() {
    return identities;
  }

  public PeerRequestHandler requestHandler() {
    return loop;
  }

  public NamedRequestHandler named() {
    return loop.named();
  }

  /** Returns a new way to the named elections at the leader, for a member without HTTP. */
  public LeaderRelay relay() {
    return new LeaderRelay(
        loop.election(),
        configuration.nodeId(),
        loop.named(),
        transport,
        configuration.timings().timeoutMax());
  }

  /** Gives leadership up, stops, releases the data directory. Closing twice does no harm. */
  @Override
  public void close() {
    stopWatchingHealth();
    looks.close();
    foundingWait.close();
    try {
      loop.close();
    } finally {
      close(tls, transport, metrics, store);
    }
  }

  private void close(
      Optional<Reloading<SSLContext>> tls,
      @Nullable PeerTransport transport,
      @Nullable Instruments metrics,
      @Nullable ElectionStore store) {
    try {
      configuration.security().sharedSecret().ifPresent(SharedSecret::stopReloading);
      tls.ifPresent(Reloading::close);
      if (transport != null) {
        transport.close();
      }
      if (metrics != null) {
        metrics.close();
      }
    } finally {
      if (store != null) {
        store.close();
      }
    }
  }

  /** This node as its transport sees it. */
  private final class Receiver implements LocalNode, OperatedNode {

    /** Found out here, because a look-up of a name would hold the transport's thread up. */
    private final boolean isOnLoopback =
        configuration.endpoint().isOnLoopbackWith(configuration.members());

    @Override
    public boolean isOnLoopback() {
      return isOnLoopback;
    }

    @Override
    public KnownMembers knownMembers() {
      return identities;
    }

    @Override
    public ElectionMonitor fullMonitor() {
      return warnings;
    }

    @Override
    public ElectionControl control() {
      return loop.control();
    }

    @Override
    public MembersControl members() {
      return loop.control();
    }

    /** Without credentials and without {@code insecure}, all members are on loopback. */
    @Override
    public boolean admitsAnonymous(boolean isForwarded, boolean founds) {
      return configuration.endpoint().opensSteering()
          || (configuration.isDoorOpen() ? founds : !isForwarded);
    }

    @Override
    public Optional<InetSocketAddress> listenAddress() {
      return configuration.endpoint().address();
    }

    @Override
    public Optional<Supplier<SSLContext>> tls() {
      return tls.map(files -> files);
    }

    @Override
    public PeerRequestHandler peerRequests() {
      return loop;
    }

    @Override
    public NamedRequestHandler namedRequests() {
      return loop.named();
    }

    @Override
    public Optional<ElectionMonitor> monitor() {
      return configuration.endpoint().protectsReads() ? Optional.empty() : Optional.of(warnings);
    }
  }
}
