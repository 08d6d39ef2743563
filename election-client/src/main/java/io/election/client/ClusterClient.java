package io.election.client;

import io.election.api.Role;
import io.election.client.NodeReply.Unanswered;
import io.election.client.SearchDriver.Done;
import io.election.client.SearchDriver.Failed;
import io.election.client.SearchDriver.NotLeading;
import io.election.client.SearchDriver.Outcome;
import io.election.client.internal.http.NodeJson;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader of a cluster in the way that an {@link ElectionClient} does: past silent nodes,
 * behind a balancer, and among members that it has learned. Each method blocks for at most four
 * seconds. Safe for use by any thread.
 */
public final class ClusterClient {

  private final SearchDriver driver;
  private final NodeAccess access;

  private ClusterClient(List<URI> urls, List<URI> named, NodeAccess access) {
    this.driver = new SearchDriver(urls, NodeClient.USUAL_TIMEOUT, null);
    this.access = access.onlyAt(named);
  }

  /**
   * Creates a client, and asks nobody yet.
   *
   * @param urls of nodes or balancers, at least one. A login goes to their hosts only
   */
  public static ClusterClient of(List<URI> urls, NodeAccess access) {
    return of(urls, List.of(), access);
  }

  /**
   * The same, and the login goes to further hosts too.
   *
   * @param alsoNamed nodes that are asked only once a member lists them, such as one to be added
   * @throws IllegalArgumentException if {@code urls} is empty
   */
  public static ClusterClient of(List<URI> urls, List<URI> alsoNamed, NodeAccess access) {
    return new ClusterClient(
        urls, Stream.concat(urls.stream(), alsoNamed.stream()).toList(), access);
  }

  /**
   * Asks nodes for their status until the leader answers.
   *
   * @return the leader's reply alone; if none has answered, the other nodes' replies and the
   *     failures at given addresses
   * @throws NodeException if a node names a leader at another address, which cannot be asked
   */
  public Survey findLeader() throws NodeException, InterruptedException {
    Set<NewLeader> followed = ConcurrentHashMap.newKeySet();
    SearchResult<NodeReply> result =
        driver.run(0, attempt -> status(attempt.url(), followed), late -> {});
    if (result.answer() != null) {
      return new Survey(List.of(result.answer()));
    }
    Optional<NodeException> unreachable =
        result.failureOfNamedLeader().filter(failure -> !result.given().contains(failure.url()));
    if (unreachable.isPresent()) {
      throw result.retold(unreachable.get());
    }
    List<NodeReply> replies = new ArrayList<>();
    for (Outcome<NodeReply> outcome : result.outcomes().values()) {
      switch (outcome) {
        case NotLeading<NodeReply> follower -> replies.add(follower.value());
        case Failed<NodeReply>(NodeException failure) when result.given().contains(failure.url()) ->
            replies.add(new Unanswered(failure));
        case Failed<NodeReply> _, Done<NodeReply> _ -> {}
      }
    }
    if (replies.stream().allMatch(Unanswered.class::isInstance)) {
      // Each silent node delays the next one, and so does a busy machine.
      result.given().stream()
          .filter(url -> !result.outcomes().containsKey(url))
          .map(url -> new NodeException(url, NodeException.Problem.NO_ANSWER, "not asked in time"))
          .forEach(unasked -> replies.add(new Unanswered(unasked)));
    }
    return new Survey(List.copyOf(replies));
  }

  /**
   * Asks one node for its status.
   *
   * @param followed the leaders that nodes have named in this search
   */
  private Outcome<NodeReply> status(URI url, Set<NewLeader> followed) throws NodeException {
    NodeClient.Status answer = at(url).askForStatus();
    NodeReply reply = answer.reply();
    NodeStatus status = answer.reply().status();
    if (NodeJson.otherEngine(answer.engine()).isPresent()) {
      return new Done<>(reply, false);
    }
    // A leader that drains shows no lease, and neither does one that was deposed.
    if (status.isLeader()
        || (status.role() == Role.LEADER
            && followed.contains(new NewLeader(status.nodeId(), status.term())))) {
      driver.learn(url, status);
      return new Done<>(reply, true);
    }
    if (status.leaderId() == null || status.leaderAddress() == null) {
      return new NotLeading<>(reply, null);
    }
    followed.add(new NewLeader(status.leaderId(), status.term()));
    return new NotLeading<>(reply, Survey.urlOfMember(status.leaderAddress(), url).orElse(null));
  }

  /**
   * Returns a client for the address where the leader was found. If that may be a balancer, a
   * request that a follower refuses is sent again on another connection, up to seven times.
   */
  public NodeClient at(URI url) {
    return new NodeClient(
        url, access, NodeClient.USUAL_TIMEOUT, driver.mayBeBalancer(url), driver.routeByName(url));
  }

  /**
   * Opens the leader's stream of named elections; see {@link NodeClient#electionEvents}.
   *
   * @throws NodeException if no leader has answered
   */
  public NamedElectionEvents electionEvents(String prefix)
      throws NodeException, InterruptedException {
    // Creating it takes a while, which must not count as the silence of a node.
    access.client();
    Opening opening =
        driver.run(0, attempt -> open(attempt.url(), prefix), Opening::close).orFollowersAnswer();
    if (opening.events() == null) {
      throw new NodeException(
          driver.given().get(0), NodeException.Problem.NOT_LEADER, "nobody leads at present");
    }
    return opening.events();
  }

  /** A stream; null for a node that does not lead. */
  private record Opening(@Nullable NamedElectionEvents events) {

    void close() {
      if (events != null) {
        events.close();
      }
    }
  }

  private Outcome<Opening> open(URI url, String prefix) throws NodeException, InterruptedException {
    try {
      return new Done<>(new Opening(at(url).electionEvents(prefix)), true);
    } catch (NodeException failure) {
      HttpRefusal refusal = failure.refusal();
      if (refusal == null || !refusal.isOfFollower()) {
        throw failure;
      }
      return new NotLeading<>(new Opening(null), refusal.leader());
    }
  }
}
