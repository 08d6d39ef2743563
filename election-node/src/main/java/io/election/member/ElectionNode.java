package io.election.member;

import io.election.api.Election;
import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Impediment;
import io.election.api.MembersControl;
import io.election.api.log.LogQueue;
import io.election.api.log.QueuedLogger;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.thread.DaemonThreads;
import io.election.api.transport.PeerTransportFactory;
import io.election.client.ElectionClient;
import io.election.engine.loop.Container;
import io.election.member.keys.KeySource;
import io.election.member.keys.MemberAddresses;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.Instruments;
import io.election.member.runtime.Hosting;
import io.election.member.runtime.MemberElections;
import io.election.member.runtime.MemberRuntime;
import io.election.member.runtime.NodeConfiguration;
import io.election.member.runtime.Providers;
import io.election.tasks.internal.work.ApplicationWork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster in this JVM. Several can run side by side. All methods may be called by any
 * thread.
 *
 * <pre>{@code
 * try (ElectionNode node = ElectionNode.builder(2)
 *     .members("1=a:7101,2=b:7101,3=c:7101")
 *     .dataDirectory(Path.of("data"))
 *     .sharedSecretFile(Path.of("secret"))
 *     .start()) { // a new cluster waits for one `election members init`
 *   node.election().runAsLeader(leadership -> work(leadership));
 *   awaitShutdown();
 * }
 * }</pre>
 */
public final class ElectionNode implements AutoCloseable {

  private static final System.Logger LOG = QueuedLogger.create();

  private final MemberRuntime runtime;
  private final MemberElections named;
  private final @Nullable BooleanSupplier healthCheck;
  private boolean isStarted;
  private @Nullable CompletableFuture<Void> closing;

  private ElectionNode(
      MemberRuntime runtime, MemberElections named, @Nullable BooleanSupplier healthCheck) {
    this.runtime = runtime;
    this.named = named;
    this.healthCheck = healthCheck;
  }

  /** Begins to describe the member with this id. */
  public static Builder builder(int id) {
    return builder(KeySource.of(Map.of())).set("node.id", String.valueOf(id));
  }

  /** Begins to describe the member that the keys {@code node.id} and {@code election.*} name. */
  public static Builder builder(KeySource keys) {
    return new Builder(Objects.requireNonNull(keys, "keys"));
  }

  /**
   * Makes a node that {@link Builder#build} returned take part in elections. Returns at once.
   *
   * @throws IllegalStateException if the node was started or closed before
   */
  public synchronized ElectionNode start() {
    if (isStarted || closing != null) {
      throw new IllegalStateException("a node starts only once; build another one");
    }
    isStarted = true;
    runtime.start();
    if (healthCheck != null) {
      runtime.watchHealth(healthCheck);
    }
    return this;
  }

  /** Returns the election between the members. */
  public Election election() {
    return runtime.election();
  }

  /**
   * Returns the named elections of the cluster, in which this member takes part under its id. Each
   * name has a leader of its own, which need not be the cluster's.
   *
   * @throws IllegalStateException if this is first called after {@link #close}
   */
  public Elections elections() {
    return named.get();
  }

  /** Returns the state and the history of this node. */
  public ElectionMonitor monitor() {
    return runtime.monitor();
  }

  /** Returns the means to hand leadership over, and to pause and resume this node. */
  public ElectionControl control() {
    return runtime.control();
  }

  /** Returns the means to add and remove members. */
  public MembersControl members() {
    return runtime.control();
  }

  /**
   * Returns the reason why this node cannot take part in elections, for a readiness check. It is
   * empty for a ready node, whether that leads or follows.
   */
  public Optional<Impediment> impediment() {
    return Optional.ofNullable(MemberRuntime.impediment(runtime.monitor().status()));
  }

  /**
   * Leaves all named elections, stops the node, and releases its threads, its port and its data
   * directory. A leader first waits for its work, for {@code election.drain-timeout} or the rest of
   * its lease, and hands over. A second call waits for the first, and an interrupt does not end the
   * wait. If the disk hangs, the data directory stays locked until the last write has ended.
   *
   * <p>A task, a listener or a {@code @LeaderOnly} call returns as soon as the node shows no
   * leadership. The node stops when that work has ended.
   */
  @Override
  public void close() {
    CompletableFuture<Void> closed = beginClose();
    if (ApplicationWork.isCalledByWork()) {
      named.closeClient();
      while (election().isLeader() && !closed.isDone()) {
        LockSupport.parkNanos(1_000_000);
      }
    } else {
      try {
        closed.join();
      } catch (CompletionException failure) {
        throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
      }
    }
  }

  /** K4: the drain has a thread of its own, which is not work and which nobody interrupts. */
  private synchronized CompletableFuture<Void> beginClose() {
    if (closing == null) {
      closing =
          CompletableFuture.runAsync(
              this::stop, stop -> DaemonThreads.named("election-stop", stop).start());
    }
    return closing;
  }

  private void stop() {
    try {
      named.drain();
    } finally {
      runtime.close();
      LogQueue.shared().flushAndEndThread();
    }
  }

  /**
   * Describes a node. Most methods set a key of {@code docs/reference/configuration.md}, and {@link
   * #build} checks them. Not safe for use by several threads.
   */
  public static final class Builder {

    private final KeySource source;
    private final Map<String, String> keys = new HashMap<>();
    private final List<ElectionStoreFactory> stores = new ArrayList<>();
    private final List<PeerTransportFactory> transports = new ArrayList<>();
    private Container container = Container.NONE;
    private Instruments.Factory metrics = Instruments.Factory.NONE;
    private ClassLoader loader =
        Objects.requireNonNullElse(
            Thread.currentThread().getContextClassLoader(), ElectionNode.class.getClassLoader());
    private @Nullable BooleanSupplier healthCheck;
    private Hosting.Mode mode = Hosting.Mode.NORMAL;

    private Builder(KeySource source) {
      this.source = source;
    }

    /** Sets a key, such as {@code election.timeout.min}. It wins over the source of keys. */
    public Builder set(String key, String value) {
      keys.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, key));
      return this;
    }

    /**
     * Sets {@code election.members.ID} for each voting member, this one included.
     *
     * @param members like {@code 1=a:7101,2=b:7101,3=c:7101}
     * @throws StartRefusedException if they are written in another way, or an id occurs twice
     */
    public Builder members(String members) {
      Map<String, String> listed = new HashMap<>();
      for (String member : members.split(",", -1)) {
        String[] parts = member.split("=", 2);
        if (parts.length < 2
            || parts[1].isBlank()
            || listed.put(MemberAddresses.PREFIX + parts[0].strip(), parts[1]) != null) {
          throw new StartRefusedException(
              "the members '%s' cannot be used: write each one once, like 1=a:7101,2=b:7101,3=c:7101",
              members);
        }
      }
      keys.keySet().removeIf(key -> key.startsWith(MemberAddresses.PREFIX));
      keys.putAll(listed);
      return this;
    }

    /** Sets {@code election.data-dir}. The node keeps its record in {@code node-ID} below it. */
    public Builder dataDirectory(Path directory) {
      return set("election.data-dir", directory.toString());
    }

    /** Sets {@code election.security.shared-secret-file}. */
    public Builder sharedSecretFile(Path file) {
      return set("election.security.shared-secret-file", file.toString());
    }

    /**
     * Makes the member speak mutual TLS, and nothing else. The PEM files are read again when they
     * change.
     *
     * @param certificate {@code election.security.certificate}; it names {@code node-ID} or the
     *     member's host
     * @param privateKey {@code election.security.private-key}
     * @param authority {@code election.security.certificate-authority}, which signs the members'
     *     certificates
     */
    public Builder tls(Path certificate, Path privateKey, Path authority) {
      return set("election.security.certificate", certificate.toString())
          .set("election.security.private-key", privateKey.toString())
          .set("election.security.certificate-authority", authority.toString());
    }

    /** Offers a store to {@code election.storage}. It hides a service of the same name. */
    public Builder store(ElectionStoreFactory store) {
      stores.add(Objects.requireNonNull(store, "store"));
      return this;
    }

    /** Offers a transport to {@code election.transport}. It hides a service of the same name. */
    public Builder transport(PeerTransportFactory transport) {
      transports.add(Objects.requireNonNull(transport, "transport"));
      return this;
    }

    /** Sets where stores and transports are found; by default the context class loader. */
    public Builder classLoader(ClassLoader loader) {
      this.loader = Objects.requireNonNull(loader, "loader");
      return this;
    }

    /** Sets what makes the threads of listeners and leader tasks, and gives them their context. */
    public Builder container(Container container) {
      this.container = Objects.requireNonNull(container, "container");
      return this;
    }

    /** Measures the node, for example with {@code MicrometerInstruments.factory(registry)}. */
    public Builder metrics(Instruments.Factory metrics) {
      this.metrics = Objects.requireNonNull(metrics, "metrics");
      return this;
    }

    /**
     * Sets the check that {@code election.resign-when-unhealthy} asks once a second.
     *
     * @param healthy whether the application is healthy; may block
     */
    public Builder healthCheck(BooleanSupplier healthy) {
      this.healthCheck = Objects.requireNonNull(healthy, "healthy");
      return this;
    }

    /**
     * For tests: the node is the only member and leads at once. It opens no port, keeps its record
     * in memory and needs no {@code node.id}.
     */
    public Builder alone() {
      this.mode = Hosting.Mode.IN_MEMORY;
      NoPeers transport = new NoPeers();
      return transport(transport).set("election.transport", transport.name());
    }

    /**
     * Opens the data directory and the port, and returns a node that is not yet running. The caller
     * can subscribe to its election before {@link ElectionNode#start}, and has to close it.
     *
     * @throws StartRefusedException if a key, the data directory or the port cannot be used
     */
    public ElectionNode build() {
      try {
        Settings settings = Settings.of(new BuilderKeys(Map.copyOf(keys), source));
        if (settings.flag("election.resign-when-unhealthy") && healthCheck == null) {
          throw new StartRefusedException(
              "election.resign-when-unhealthy=true needs a health check; give the builder one with healthCheck(...)");
        }
        settings.warnings().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        Function<ElectionClient.Builder, ElectionClient> opener =
            MemberElections.opener(settings, container, metrics);
        List<ElectionStoreFactory> allStores = Providers.stores(stores, loader);
        List<PeerTransportFactory> allTransports = Providers.transports(transports, loader);
        NodeConfiguration configuration = NodeConfiguration.read(settings, new PlainHosting(mode));
        MemberRuntime node =
            new MemberRuntime(
                configuration, settings, allStores, allTransports, metrics, container);
        MemberElections named =
            new MemberElections(
                node, () -> ElectionClient.beside(node.relay()::ask, Optional::empty), opener);
        return new ElectionNode(node, named, healthCheck);
      } finally {
        // A program may end at once after a refusal.
        LogQueue.shared().flushAndEndThread();
      }
    }

    /**
     * Builds the node and starts it.
     *
     * @throws StartRefusedException if a key, the data directory or the port cannot be used
     */
    public ElectionNode start() {
      return build().start();
    }
  }
}
