package io.election.client.finder;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Brings the first attach to the cluster that most given URLs lead to (rule K23). It asks all of
 * them at once, and holds the answers back until their identities are counted. An attach asks for
 * no name, so another cluster grants nothing, and the count costs no request of its own.
 *
 * <p>Its driver passes each answer of a node to {@link #heard}, and calls {@link #countIfDue}
 * before it asks for the next attempt.
 */
public final class FirstSearch extends LeaderSearch {

  private final ExpectedCluster cluster;
  private final List<Address> given;
  private final long waitNanos;
  private final Deque<Address> unasked;
  private final Map<URI, @Nullable String> identities = new HashMap<>();
  private final List<Held> held = new ArrayList<>();

  /** All attempts of one round count as begun at this time. */
  private long roundAtNanos;

  private long countAtNanos;
  private boolean isCounted;
  private List<List<URI>> tie = List.of();

  private record Held(Attempt attempt, Runnable report) {}

  FirstSearch(LeaderFinder finder, ExpectedCluster cluster, long nowNanos) {
    super(finder, 0, nowNanos);
    this.cluster = cluster;
    this.given = finder.addresses().stream().filter(address -> address.isGiven).toList();
    this.waitNanos = Math.min(finder.patienceNanos, cluster.longestWait.toNanos());
    this.unasked = new ArrayDeque<>(given);
    this.roundAtNanos = nowNanos;
  }

  /**
   * Takes the answer of a leader or a follower.
   *
   * @param identity null if the node has none
   * @param report tells this search the outcome. It runs once the cluster is chosen, and never
   *     after a tie
   */
  public void heard(Attempt attempt, @Nullable String identity, long nowNanos, Runnable report) {
    if (isCounted) {
      if (tie.isEmpty()) {
        report.run();
      }
      return;
    }
    if (held.isEmpty()) {
      // The wait begins only now, because a cold JVM or a network that has just come up delays all
      // addresses. For the same reason, an earlier failure says nothing about the present.
      countAtNanos = nowNanos + waitNanos;
      roundAtNanos = nowNanos;
      given.stream().filter(address -> !awaitsSince(address, attempt)).forEach(unasked::add);
    }
    identities.put(attempt.url(), identity);
    held.add(new Held(attempt, report));
  }

  /**
   * Chooses the cluster if the wait is over, or if no missing answer could change the result.
   *
   * @return whether this call has counted, which may have ended the search
   */
  public boolean countIfDue(long nowNanos) {
    if (held.isEmpty()) {
      return false;
    }
    List<List<URI>> clusters = urlsByCluster();
    int lead = size(clusters, 0) - size(clusters, 1);
    long missing = given.stream().filter(this::mayStillAnswer).count();
    if (missing > 0 && missing >= lead && nowNanos < countAtNanos) {
      return false;
    }
    isCounted = true;
    unasked.clear();
    List<Held> answers = List.copyOf(held);
    held.clear();
    if (lead == 0 && !clusters.isEmpty()) {
      tie = clusters;
      answers.forEach(answer -> end(answer.attempt()));
    } else {
      cluster.choose(clusters.isEmpty() ? null : identities.get(clusters.getFirst().getFirst()));
      answers.forEach(answer -> answer.report().run());
    }
    return true;
  }

  private boolean mayStillAnswer(Address address) {
    return !identities.containsKey(address.url) && (awaits(address) || unasked.contains(address));
  }

  /** Returns the largest group first. The order does not depend on that of the answers. */
  private List<List<URI>> urlsByCluster() {
    Map<String, List<URI>> urls = new LinkedHashMap<>();
    for (Address address : given) {
      String identity = identities.get(address.url);
      if (identity != null) {
        urls.computeIfAbsent(identity, _ -> new ArrayList<>()).add(address.url);
      }
    }
    return urls.values().stream().sorted(Comparator.comparingInt(group -> -group.size())).toList();
  }

  private static int size(List<List<URI>> clusters, int rank) {
    return rank < clusters.size() ? clusters.get(rank).size() : 0;
  }

  /** Returns the URLs of each cluster if none has the most; otherwise nothing. */
  public List<List<URI>> tie() {
    return tie;
  }

  @Override
  public @Nullable Attempt next(long nowNanos) {
    if (!unasked.isEmpty()) {
      return begin(unasked.remove(), roundAtNanos);
    }
    return held.isEmpty() ? super.next(nowNanos) : null;
  }

  @Override
  public boolean isOver(long nowNanos) {
    return !tie.isEmpty() || (held.isEmpty() && super.isOver(nowNanos));
  }

  @Override
  public long wakeUpAtNanos(long nowNanos) {
    return held.isEmpty() ? super.wakeUpAtNanos(nowNanos) : countAtNanos;
  }
}
