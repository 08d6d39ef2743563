package io.election.member.metrics;

import io.election.api.Role;
import io.election.api.transport.Refusal;
import io.election.engine.driver.ElectionMeter;
import io.election.engine.driver.ElectionOutcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;

/** Counts what a node goes through. */
final class CountingElectionMeter implements ElectionMeter {

  private final Executor recording;
  private final Map<Role, Counter> transitions;
  private final Map<ElectionOutcome, Counter> elections;
  private final Map<Refusal.Reason, Counter> refusals;
  private final Timer failOvers;
  private final Counter stalls;
  private final Counter acceptedLastWords;
  private final Counter refusedLastWords;

  CountingElectionMeter(NodeMeters meters, Executor recording) {
    this.recording = recording;
    transitions =
        counters(
            Role.class,
            meters,
            "election.transitions",
            "How often this node took another role, by that role",
            "to");
    elections =
        counters(
            ElectionOutcome.class,
            meters,
            "election.elections",
            "Elections in which this node was a candidate, by outcome",
            "outcome");
    refusals =
        counters(
            Refusal.Reason.class,
            meters,
            "election.messages.refused",
            "Messages that this node refused to consider, by the reason",
            "reason");
    stalls =
        meters.counter(
            "election.stalls",
            "How often the thread that runs the election was stuck",
            Tags.empty());
    acceptedLastWords = lastWords(meters, "accepted");
    refusedLastWords = lastWords(meters, "refused");
    failOvers =
        meters.timer(
            "election.failover",
            "From the last heartbeat of a leader that this node heard to the first of the next",
            Tags.empty());
  }

  private static Counter lastWords(NodeMeters meters, String outcome) {
    return meters.counter(
        "election.last.words",
        "How often this node was told that its leader is dead, by whether it stood then",
        Tags.of("outcome", outcome));
  }

  private static <E extends Enum<E>> Map<E, Counter> counters(
      Class<E> values, NodeMeters meters, String name, String description, String tag) {
    Map<E, Counter> counters = new EnumMap<>(values);
    for (E value : values.getEnumConstants()) {
      counters.put(
          value, meters.counter(name, description, Tags.of(tag, NodeMeters.tagValue(value))));
    }
    return counters;
  }

  @Override
  public void roleChanged(Role role) {
    count(transitions, role);
  }

  @Override
  public void electionEnded(ElectionOutcome outcome) {
    count(elections, outcome);
  }

  @Override
  public void failedOver(Duration gap) {
    recording.execute(() -> failOvers.record(gap));
  }

  @Override
  public void messageRefused(Refusal.Reason reason) {
    count(refusals, reason);
  }

  @Override
  public void loopStalled() {
    count(stalls);
  }

  @Override
  public void lastWordsHeard(boolean accepted) {
    count(accepted ? acceptedLastWords : refusedLastWords);
  }

  private <E extends Enum<E>> void count(Map<E, Counter> counters, E value) {
    count(Objects.requireNonNull(counters.get(value)));
  }

  private void count(Counter counter) {
    recording.execute(counter::increment);
  }
}
