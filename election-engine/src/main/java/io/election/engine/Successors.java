package io.election.engine;

import io.election.api.internal.UnreadySuccessor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whom a leader could hand over to (rule H2): what its followers said in their latest answers. Who
 * has promised this leader something that still runs is there; whose promise is over may not be.
 */
final class Successors {

  private final Lease lease;
  private final Map<Integer, Answer> answers = new TreeMap<>();

  /** The round that a follower answered last, and how much it is preferred as a leader. */
  private record Answer(int member, int priority, long round) {}

  Successors(Lease lease) {
    this.lease = lease;
  }

  void answered(int follower, int priority, long round) {
    Answer known = answers.get(follower);
    if (known == null || known.round() <= round) {
      answers.put(follower, new Answer(follower, priority, round));
    }
  }

  /** The follower with the highest priority, among equals the one with the freshest answer. */
  Optional<Integer> best(long nowNanos) {
    return answers.values().stream()
        .filter(answer -> isAble(answer, nowNanos))
        .max(
            Comparator.comparingInt(Answer::priority)
                .thenComparingLong(Answer::round)
                .thenComparing(Answer::member, Comparator.reverseOrder()))
        .map(Answer::member);
  }

  /** All who could lead, by priority and then by id, so that the order rarely changes. */
  List<Integer> all(long nowNanos) {
    // Asked in every step of a leader.
    List<Integer> able = new ArrayList<>();
    for (Answer answer : answers.values()) {
      if (isAble(answer, nowNanos)) {
        able.add(answer.member());
      }
    }
    able.sort((one, other) -> priorityOf(other) - priorityOf(one));
    return List.copyOf(able);
  }

  private int priorityOf(int member) {
    return Objects.requireNonNull(answers.get(member)).priority();
  }

  /** Why this member must not be told to stand; empty if it may be. */
  Optional<String> refusal(int member, long nowNanos) {
    Answer answer = answers.get(member);
    if (answer == null || !isFresh(answer, nowNanos)) {
      return Optional.of(String.format(Locale.ROOT, "node %d does not answer", member));
    }
    return answer.priority() > 0
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "node %d is paused, has priority 0, cannot write to its store or %s",
                member,
                UnreadySuccessor.WORDS));
  }

  private boolean isAble(Answer answer, long nowNanos) {
    return answer.priority() > 0 && isFresh(answer, nowNanos);
  }

  private boolean isFresh(Answer answer, long nowNanos) {
    return lease.isPromisedBy(answer.member(), nowNanos);
  }
}
