package io.election.client;

import io.election.api.Role;
import io.election.api.internal.ConnectionFault;
import io.election.api.internal.HostAddress;
import io.election.api.json.JsonValue;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.internal.http.NodeJson;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * What several nodes answered when they were asked at the same time.
 *
 * @param replies one for each node, in the order of asking
 */
public record Survey(List<NodeReply> replies) {

  /** A name look-up has no timeout of its own. */
  private static final Duration LONGEST_LOOKUP = Duration.ofSeconds(4);

  /**
   * Asks all at once, so that a silent node costs no more than the others: about four seconds. The
   * time that this process needs for its own start does not count against a node.
   *
   * @param urls of the nodes, at least one
   * @param access as whom they are asked
   */
  public static Survey of(List<URI> urls, NodeAccess access) throws InterruptedException {
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    Set<URI> resolving = ConcurrentHashMap.newKeySet();
    try {
      List<Future<NodeReply>> asked =
          urls.stream().map(url -> threads.submit(() -> ask(url, access, resolving))).toList();
      long beganNanos = System.nanoTime();
      List<NodeReply> replies = new ArrayList<>();
      for (int i = 0; i < urls.size(); i++) {
        replies.add(reply(urls.get(i), asked.get(i), resolving, beganNanos));
      }
      return new Survey(List.copyOf(replies));
    } finally {
      threads.shutdownNow();
    }
  }

  /** Looks the host up first, so that a slow name server is not taken for a silent node. */
  private static NodeReply ask(URI url, NodeAccess access, Set<URI> resolving) {
    if (HostAddress.needsDns(url.getHost())) {
      resolving.add(url);
      try {
        InetAddress.getAllByName(url.getHost());
      } catch (UnknownHostException unknown) {
        // The request may still find a kept connection, and otherwise names this cause itself.
      }
      resolving.remove(url);
    }
    return NodeClient.of(url, access).ask();
  }

  /** After the look-up, the socket's timeouts end the wait for a silent node. */
  private static NodeReply reply(
      URI url, Future<NodeReply> asked, Set<URI> resolving, long beganNanos)
      throws InterruptedException {
    try {
      if (!endsWithin(asked, LONGEST_LOOKUP, beganNanos) && resolving.contains(url)) {
        return unanswered(url, ConnectionFault.SLOW_DNS);
      }
      return endsWithin(asked, NodeClient.LONGEST_SILENCE, beganNanos)
          ? asked.get()
          : unanswered(url, ConnectionFault.SILENCE);
    } catch (ExecutionException exception) {
      if (exception.getCause() instanceof LinkageError unloadable) {
        throw unloadable;
      }
      return new Unanswered(
          new NodeException(url, Problem.NO_ANSWER, String.valueOf(exception.getCause())));
    }
  }

  private static boolean endsWithin(Future<?> asked, Duration limit, long beganNanos)
      throws InterruptedException, ExecutionException {
    try {
      asked.get(beganNanos + limit.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException late) {
      return false;
    }
  }

  private static NodeReply unanswered(URI url, ConnectionFault fault) {
    return new Unanswered(new NodeException(url, fault, fault.words()));
  }

  /**
   * The {@code election.engine} of those that answered, if they are replicas of an application and
   * no nodes.
   */
  public Optional<String> otherEngine() {
    return replies.stream()
        .filter(Answered.class::isInstance)
        .map(reply -> JsonValue.parse(((Answered) reply).json()).get("engine").text())
        .flatMap(engine -> NodeJson.otherEngine(engine).stream())
        .findFirst();
  }

  /** What those said that answered. */
  public List<NodeStatus> statuses() {
    return replies.stream()
        .filter(Answered.class::isInstance)
        .map(reply -> ((Answered) reply).status())
        .toList();
  }

  /**
   * The node that says of itself that it leads; of two, who answered at different instants, the
   * later.
   */
  public Optional<NodeStatus> leader() {
    return statuses().stream()
        .filter(NodeStatus::isLeader)
        .max(Comparator.comparingLong(NodeStatus::term));
  }

  /**
   * The node that was elected in the latest term and shows no lease. It drains, or is about to
   * lead, and it takes requests for names and for a hand-over.
   */
  private Optional<NodeStatus> leaderWithoutLease() {
    List<NodeStatus> all = statuses();
    return all.stream()
        .filter(status -> status.role() == Role.LEADER && !status.isLeader())
        .filter(status -> all.stream().allMatch(other -> other.term() <= status.term()))
        .findFirst();
  }

  /**
   * A node that follows a leader which was not among those asked, and so could not speak for
   * itself.
   */
  public Optional<NodeStatus> followerOfOther() {
    return statuses().stream()
        .filter(status -> status.leaderAddress() != null && !wasAsked(status))
        .max(Comparator.comparingLong(NodeStatus::term));
  }

  /**
   * Where the leader listens, whether it was among those asked or one of them follows it. Such a
   * follower may be a stranger on a node's port: see {@link NodeAccess#onlyAt}.
   */
  public Optional<URI> leaderUrl() {
    Optional<NodeStatus> elected = leader().or(this::leaderWithoutLease);
    return replies.stream()
        .filter(
            reply ->
                reply instanceof Answered answered
                    && elected.equals(Optional.of(answered.status())))
        .map(NodeReply::url)
        .findFirst()
        .or(() -> followerOfOther().flatMap(this::leaderUrlKnownBy));
  }

  private Optional<URI> leaderUrlKnownBy(NodeStatus follower) {
    String address = Objects.requireNonNull(follower.leaderAddress());
    return replies.stream()
        .filter(reply -> reply instanceof Answered answered && answered.status().equals(follower))
        .findFirst()
        .flatMap(reply -> urlOfMember(address, reply.url()));
  }

  /**
   * Where another member is asked: a node says only host and port of it, and it listens in the way
   * that the node does.
   *
   * @param address as {@code host:port}
   * @param url where the node was asked
   * @return empty if that is no address
   */
  public static Optional<URI> urlOfMember(String address, URI url) {
    try {
      URI member = URI.create(url.getScheme() + "://" + address + url.getRawPath());
      return Optional.of(member).filter(found -> found.getHost() != null);
    } catch (IllegalArgumentException noAddress) {
      return Optional.empty();
    }
  }

  private boolean wasAsked(NodeStatus follower) {
    return replies.stream()
            .anyMatch(reply -> reply.url().getRawAuthority().equals(follower.leaderAddress()))
        || statuses().stream()
            .anyMatch(status -> Integer.valueOf(status.nodeId()).equals(follower.leaderId()));
  }
}
