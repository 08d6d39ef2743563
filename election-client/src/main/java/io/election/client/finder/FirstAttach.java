package io.election.client.finder;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Brings the first attach to the cluster that most given URLs lead to (rule K23). It asks all of
 * them at once, and holds the answers back until their identities are counted. An attach asks for
 * no name, so another cluster grants nothing, and the count costs no request of its own. A silent
 * URL counts with the identity that it has shown to an earlier search, so a stall ends no tie.
 *
 * <p>Its driver passes each answer of a node to {@link #heard}, and calls {@link #countIfDue}
 * before it asks for the next attempt.
 */
public final class FirstAttach extends LeaderSearch {

  private final ExpectedCluster cluster;
  private final List<Address> given;
  private final long waitNanos;
  private final Deque<Address> unasked;
  private final Set<URI> answered = new HashSet<>();
  private final List<Held> held = new ArrayList<>();

  /** All attempts of one round count as begun at this time. */
  private long roundAtNanos;

  private long countAtNanos;
  private boolean isCounted;
  private List<List<URI>> tie = List.of();

  private record Held(Attempt attempt, Runnable report) {}

  FirstAttach(LeaderFinder finder, ExpectedCluster cluster, long nowNanos) {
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
    if (identity != null) {
      given.stream()
          .filter(address -> address.url.equals(attempt.url()))
          .forEach(address -> address.identity = identity);
    }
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
    answered.add(attempt.url());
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
    int certainLead = leadOf(byCluster(address -> !mayStillAnswer(address)));
    long missing = given.stream().filter(this::mayStillAnswer).count();
    if (missing > 0 && missing >= certainLead && nowNanos < countAtNanos) {
      return false;
    }
    isCounted = true;
    unasked.clear();
    List<Held> answers = List.copyOf(held);
    held.clear();
    List<List<Address>> clusters = byCluster(_ -> true);
    int lead = leadOf(clusters);
    if (lead == 0 && !clusters.isEmpty()) {
      tie = clusters.stream().map(group -> group.stream().map(each -> each.url).toList()).toList();
      cluster.noteTie();
      answers.forEach(answer -> end(answer.attempt()));
    } else {
      cluster.choose(clusters.isEmpty() ? null : clusters.getFirst().getFirst().identity);
      answers.forEach(answer -> answer.report().run());
    }
    return true;
  }

  private boolean mayStillAnswer(Address address) {
    return !answered.contains(address.url) && (awaits(address) || unasked.contains(address));
  }

  /** Returns the largest group first. The order does not depend on that of the answers. */
  private List<List<Address>> byCluster(Predicate<Address> counts) {
    Map<String, List<Address>> groups = new LinkedHashMap<>();
    for (Address address : given) {
      if (address.identity != null && counts.test(address)) {
        groups.computeIfAbsent(address.identity, _ -> new ArrayList<>()).add(address);
      }
    }
    return groups.values().stream()
        .sorted(Comparator.comparingInt(group -> -group.size()))
        .toList();
  }

  private static int leadOf(List<List<Address>> clusters) {
    return size(clusters, 0) - size(clusters, 1);
  }

  private static int size(List<List<Address>> clusters, int rank) {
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
