package io.election.client;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.JobRunEvent;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.transport.ClusterId;
import io.election.client.finder.ExpectedCluster;
import io.election.client.finder.LeaderFinder;
import io.election.client.internal.elections.ClientElections;
import io.election.client.internal.elections.ClientOptions;
import io.election.client.internal.elections.ForbiddenNameException;
import io.election.client.internal.elections.SessionKeeper;
import io.election.client.named.ClientSession;
import io.election.engine.loop.Container;
import io.election.tasks.internal.SingleFiring;
import io.election.tasks.internal.work.SuspensionAwareClock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in the named elections of a cluster, from any process that reaches it:
 *
 * <pre>{@code
 * try (ElectionClient client = ElectionClient.connect("http://n1:7101,http://n2:7101").open()) {
 *   Election billing = client.election("billing");
 *   billing.runAsLeader(leadership -> sendInvoices(leadership.term()));
 *   …
 * }
 * }</pre>
 *
 * <p>One request to the cluster's leader renews everything that the client leads. It follows the
 * leader, asks another node as soon as an answer is overdue, and never gives up. If nothing renews
 * its lease in time, {@link Election#isLeader} is false before anybody else leads, and its tasks
 * are interrupted before that. It has connections and threads of its own, which keep no process
 * alive. Safe for use by any thread.
 */
public final class ElectionClient implements Elections, AutoCloseable {

  private final UUID id;
  private final SessionKeeper.Line line;
  private final ExecutorService asking = ClientElections.requestThreads();
  private final SessionKeeper keeper;
  final ClientElections participation;

  ElectionClient(
      Client client,
      long ttlMillis,
      Duration drainTimeout,
      LongSupplier clock,
      SessionKeeper.Line line,
      Container container,
      Consumer<? super String> troubleListener,
      Consumer<? super String> refusalListener) {
    this.id = UUID.randomUUID();
    this.line = line;
    this.keeper =
        new SessionKeeper(
            new ClientSession(id, client, ttlMillis),
            client,
            ttlMillis * 1_000_000,
            drainTimeout,
            clock,
            line,
            asking);
    keeper.onTrouble(troubleListener);
    keeper.onRefusal(
        failure ->
            failure instanceof NodeException refusal
                && refusal.problem() == NodeException.Problem.LOGIN_REFUSED,
        refusalListener);
    this.participation = new ClientElections(client, keeper, drainTimeout, container);
  }

  /**
   * Begins to describe a client.
   *
   * @param urls of the cluster's nodes, with commas between them: as many as may be needed to find
   *     one that answers, or of a balancer in front of them. A login goes only to their hosts, and
   *     to the members that these URLs list
   * @throws IllegalArgumentException if one is not the URL of a node
   */
  public static Builder connect(String urls) {
    return connect(Arrays.stream(urls.split(",")).map(String::strip).map(Builder::url).toList());
  }

  /** The same with URLs that are known to be those of nodes; at least one. */
  public static Builder connect(List<URI> urls) {
    List<URI> nodes = List.copyOf(urls);
    return new Builder(
        (access, clusterId, patience) ->
            new LeaderLine(
                nodes,
                access
                    .checkedFor(nodes)
                    .onlyAt(nodes)
                    .expecting(ExpectedCluster.at(nodes, clusterId)),
                patience));
  }

  /**
   * Begins to describe a client in a process that has a node itself. Another node is asked only
   * where that one leads.
   *
   * @param node asks the node in this process, as {@link
   *     io.election.api.named.NamedRequestHandler#handle} does
   * @param otherLeader where the cluster's leader is asked, if that is another node and known
   */
  public static Builder beside(
      Function<NamedRequest, CompletionStage<NamedResponse>> node,
      Supplier<Optional<URI>> otherLeader) {
    return new Builder(
        (access, clusterId, patience) -> new MemberLine(node, otherLeader, access, patience));
  }

  private interface Lines {
    SessionKeeper.Line open(NodeAccess access, @Nullable String clusterId, Duration patience);
  }

  /** What a client is to be like. */
  public static final class Builder {

    private final Lines line;
    private NodeAccess access = NodeAccess.ANONYMOUS;
    private @Nullable String clusterId;
    private final ClientOptions options = new ClientOptions();
    private Consumer<? super String> troubleListener = cause -> {};
    private Consumer<? super String> refusalListener = reason -> {};

    private Builder(Lines line) {
      this.line = line;
    }

    private static URI url(String text) {
      try {
        URI url = URI.create(text.replaceFirst("/+$", ""));
        if (url.getHost() != null && List.of("http", "https").contains(url.getScheme())) {
          return url;
        }
      } catch (IllegalArgumentException notEvenAnUri) {
        // Told below.
      }
      throw new IllegalArgumentException(
          "'" + text + "' is not a node's URL like http://127.0.0.1:7101");
    }

    /** As whom nodes are asked. */
    public Builder access(NodeAccess access) {
      this.access = access;
      return this;
    }

    /**
     * Sets the {@code election.cluster-id} of the nodes at the client's URLs, so that no other
     * cluster serves its first session. After that session, a client stays with its cluster anyway,
     * unless all its URLs are on loopback. A client {@linkplain ElectionClient#beside beside a
     * node} has no URLs, and ignores this.
     *
     * @throws IllegalArgumentException if no cluster can have this id
     * @since 2.0.0
     */
    public Builder clusterId(String id) {
      if (!ClusterId.isValid(id)) {
        throw new IllegalArgumentException("a cluster id must be " + ClusterId.FORM);
      }
      this.clusterId = id;
      return this;
    }

    /**
     * How long everything stays this client's while nothing is heard of it: after a crash, so long
     * nobody leads. Five seconds unless this is called; the cluster may allow less ({@code
     * election.named.max-ttl}). It raises a ttl of exactly 5 or 10 seconds while {@code election
     * run} prolongs its fail-over.
     */
    public Builder ttl(Duration ttl) {
      options.ttl = ttl;
      return this;
    }

    /**
     * How long a name is kept for work that has not stopped, after {@code close}, {@code leave}, or
     * a task that fails with {@code OnFailure.RESIGN}. At this limit the client logs a warning and
     * releases the name, but not before the lease that the work was shown has ended. 25 seconds
     * unless this is called.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public Builder drainTimeout(Duration timeout) {
      options.drainTimeout(timeout);
      return this;
    }

    /** What others see as the leader's id; the host and the process id unless this is called. */
    public Builder name(String name) {
      options.name = name;
      return this;
    }

    /** Where others reach this client, as {@code host:port}; decides nothing. */
    public Builder address(String address) {
      options.address = address;
      return this;
    }

    /** What runs listeners and tasks; needed only where an application has such a one. */
    public Builder container(Container container) {
      options.container = container;
      return this;
    }

    /**
     * Who hears, besides the log, what keeps the client from taking part: a node that does not
     * answer, a login that is missing, a name that it may not lead, the wait of a new leader. Each
     * cause is one line for people and is told once, on the client's thread, which must not be
     * blocked.
     */
    public Builder onTrouble(Consumer<? super String> listener) {
      this.troubleListener = listener;
      return this;
    }

    /**
     * Sets the listener for trouble that waiting does not cure: the cluster refuses the login, its
     * role, or a name that it may not lead. The client keeps trying, because credentials can be
     * renewed; a program that would rather end can do so from here.
     *
     * <p>The listener gets one line for people at each refusal, before the {@linkplain #onTrouble
     * listener for trouble} does. It runs on the client's thread, which must not be blocked.
     */
    public Builder onRefusal(Consumer<? super String> listener) {
      this.refusalListener = listener;
      return this;
    }

    /**
     * Sets the client going. It returns at once, whether a node answers or not.
     *
     * @throws IllegalArgumentException if the ttl is shorter than a second, a name is too long, or
     *     a password or token would cross a network in clear
     */
    public ElectionClient open() {
      Client client = options.client();
      // Refuses what the cluster would refuse.
      new NamedRequest.Attach(UUID.randomUUID(), 1, options.ttl.toMillis(), client);
      return new ElectionClient(
          client,
          options.ttl.toMillis(),
          options.drainTimeout(),
          new SuspensionAwareClock(),
          line.open(access, clusterId, LeaderFinder.patienceFor(options.ttl)),
          options.container,
          troubleListener,
          refusalListener);
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalStateException if this client is closed
   */
  @Override
  public Election election(String name) {
    return participation.election(name);
  }

  @Override
  public Election watch(String name) {
    return participation.watch(name);
  }

  /** A Raft cluster stores no jobs, so the listener hears nothing. */
  @Override
  public Registration subscribeToJobs(Consumer<? super JobRunEvent> listener) {
    Objects.requireNonNull(listener, "listener");
    return () -> {};
  }

  @Override
  public boolean runOnce(String id, Instant due, Runnable task) {
    throw SingleFiring.noStore();
  }

  @Override
  public boolean runExclusively(String name, Runnable task) {
    return participation.runExclusively(name, null, task);
  }

  @Override
  public boolean runExclusively(String name, Duration wait, Runnable task) {
    return participation.runExclusively(name, Objects.requireNonNull(wait, "wait"), task);
  }

  @Override
  public void leave(String name) {
    participation.leave(name);
  }

  @Override
  public Partitions partitions(String name, int count) {
    return participation.partitions(name, count);
  }

  @Override
  public Registration observePartitions(Consumer<? super Partitions> observer) {
    return participation.observePartitions(observer);
  }

  /**
   * Returns why the latest request to the cluster failed, as one line for people: no node answers,
   * none leads, or the login is refused. It is empty again when the cluster's leader has answered.
   */
  public Optional<String> trouble() {
    return keeper.trouble();
  }

  /**
   * Leaves all elections. {@link Election#isLeader} turns false and tasks are interrupted. Each
   * name is renewed until its work has stopped, at most for the {@linkplain Builder#drainTimeout
   * drain timeout}, and is then released.
   *
   * <p>Returns when that is done, also if another thread has called it first. A task, a listener, a
   * {@code @LeaderOnly} call and an interrupted thread return at once, and the drain goes on.
   */
  @Override
  public void close() {
    participation.close(
        this::endSession,
        () -> {
          asking.shutdown();
          line.close();
        });
  }

  private CompletableFuture<?> endSession() {
    // First, or it would attach again.
    keeper.close();
    return CompletableFuture.runAsync(this::detach, asking);
  }

  private void detach() {
    try {
      line.ask(new NamedRequest.Detach(id));
    } catch (IOException | ForbiddenNameException unheard) {
      // Its lease runs out.
    }
  }
}
