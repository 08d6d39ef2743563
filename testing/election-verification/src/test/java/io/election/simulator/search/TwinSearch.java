package io.election.simulator.search;

import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.engine.Input;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Visits whatever can happen once a member of three runs twice, one other member hears both, and
 * one link of the third is cut or none (rule D11).
 *
 * <p>Its bounds: clocks are equal and go on by half a timeout, {@link #STEPS} times. In between,
 * processes look at their clocks in any order; what one of them sets off has arrived before the
 * next one looks. What a peer asks of the id goes to either of the two that it reaches. A link is
 * cut both ways, from the start of the second process on. Disks write at once, and nobody crashes.
 *
 * <p>Left out is what no rule covers: two processes that are each heard by one side of a cut alone.
 * That is so, too, while one of them or the member that hears both sleeps. So these three look at
 * their clocks in each step, and the third member may sleep on.
 */
final class TwinSearch {

  private static final int STEPS = 6;

  private static final int FIRST = 0;
  private static final int SECOND = 1;
  private static final int HEARS_BOTH = 2;
  private static final int THIRD = 3;
  private static final List<String> NAMES = List.of("1", "1'", "2", "3");

  private final Processes processes = new Processes();
  private final Queue<State> queue = new ArrayDeque<>();
  private final Map<State, Way> visited = new HashMap<>();
  private long leaderships;
  private long stopped;
  private @Nullable String violation;

  /**
   * Four processes.
   *
   * @param nodes by their numbers; the second one is missing before it starts
   * @param cut whom the third member does not reach
   */
  private record State(Map<Integer, SteadyProcess> nodes, Set<Integer> cut, int steps) {

    SteadyProcess node(int process) {
      return Objects.requireNonNull(nodes.get(process));
    }

    State with(int process, SteadyProcess next) {
      Map<Integer, SteadyProcess> changed = new HashMap<>(nodes);
      changed.put(process, next);
      return new State(changed, cut, steps);
    }

    boolean reaches(int from, int to) {
      boolean isCut = from == THIRD && cut.contains(to) || to == THIRD && cut.contains(from);
      return nodes.containsKey(to) && !isCut;
    }

    State later() {
      Map<Integer, SteadyProcess> later = new HashMap<>();
      nodes.forEach((process, node) -> later.put(process, node.later()));
      return new State(later, cut, steps + 1);
    }

    long leaders() {
      return nodes.values().stream().filter(SteadyProcess::leads).count();
    }
  }

  /** How a state was first reached. */
  private record Way(@Nullable State before, String event) {}

  /**
   * A message under way.
   *
   * @param from the process that sent it
   * @param to the process that will get it
   */
  private record Letter(int from, int to, PeerRequest request, @Nullable PeerResponse response) {}

  /**
   * What was looked at.
   *
   * @param leaderships in how many states a process led
   * @param stopped in how many states a process had stopped and said why
   * @param violation the rule that does not hold, and the way there; null if all do
   */
  record Result(int states, long leaderships, long stopped, @Nullable String violation) {}

  Result run() {
    for (int leader : List.of(FIRST, HEARS_BOTH, THIRD)) {
      State calm = calm(leader);
      for (Processes.Origin origin : Processes.Origin.values()) {
        SteadyProcess.Step second = processes.second(origin, calm.node(FIRST));
        for (Set<Integer> cut : cuts()) {
          State begun = new State(calm.nodes(), cut, 0);
          String event =
              "%s leads, 3 does not reach %s, 1' starts: %s"
                  .formatted(NAMES.get(leader), cut.stream().map(NAMES::get).toList(), origin);
          add(settled(begun, SECOND, second, FIRST), null, event);
        }
      }
    }
    while (!queue.isEmpty() && violation == null) {
      expand(queue.remove());
    }
    return new Result(visited.size(), leaderships, stopped, violation);
  }

  private static List<Set<Integer>> cuts() {
    return List.of(Set.of(), Set.of(FIRST), Set.of(SECOND), Set.of(HEARS_BOTH));
  }

  /** Three members, one of which leads. */
  private State calm(int leader) {
    State state = new State(Map.of(), Set.of(), 0);
    for (int process : List.of(FIRST, HEARS_BOTH, THIRD)) {
      state = settled(state, process, processes.member(Math.max(1, process)), FIRST);
    }
    while (state.leaders() == 0) {
      state = state.later();
      state = settled(state, leader, state.node(leader).takes(new Input.WakeUp()), FIRST);
    }
    return state;
  }

  private void expand(State state) {
    for (int process : state.nodes().keySet()) {
      SteadyProcess node = state.node(process);
      if (node.isLate()) {
        SteadyProcess.Step step = node.takes(new Input.WakeUp());
        for (int called : List.of(FIRST, SECOND)) {
          add(
              settled(state, process, step, called),
              state,
              "%s looks at its clock; %s is called"
                  .formatted(NAMES.get(process), NAMES.get(called)));
        }
      }
    }
    boolean sleeps =
        Stream.of(FIRST, SECOND, HEARS_BOTH).anyMatch(process -> state.node(process).isLate());
    if (state.steps() < STEPS && !sleeps) {
      add(state.later(), state, "half a timeout passes");
    }
  }

  /**
   * Lets everything arrive that a step sets off.
   *
   * @param called which of the two is asked by those who reach both
   */
  private static State settled(State before, int process, SteadyProcess.Step first, int called) {
    Queue<Letter> underWay = new LinkedList<>();
    State state = before.with(process, first.next());
    post(state, process, first, called, underWay);
    while (!underWay.isEmpty()) {
      Letter letter = underWay.remove();
      PeerResponse response = letter.response();
      Input input =
          response == null
              ? new Input.RequestArrived(0, letter.request())
              : new Input.ResponseArrived(response.sender().nodeId(), letter.request(), response);
      SteadyProcess.Step step = state.node(letter.to()).takes(input);
      state = state.with(letter.to(), step.next());
      if (step.answer() != null) {
        underWay.add(new Letter(letter.to(), letter.from(), letter.request(), step.answer()));
      }
      post(state, letter.to(), step, called, underWay);
    }
    return state;
  }

  private static void post(
      State state, int from, SteadyProcess.Step step, int called, Queue<Letter> underWay) {
    step.requests()
        .forEach(
            send -> {
              List<Integer> either =
                  send.peer() == 1
                      ? List.of(called, FIRST + SECOND - called)
                      : List.of(send.peer());
              either.stream()
                  .filter(to -> state.reaches(from, to))
                  .findFirst()
                  .ifPresent(to -> underWay.add(new Letter(from, to, send.request(), null)));
            });
  }

  private void add(State state, @Nullable State before, String event) {
    if (violation != null || visited.putIfAbsent(state, new Way(before, event)) != null) {
      return;
    }
    queue.add(state);
    leaderships += state.leaders();
    stopped += state.nodes().values().stream().filter(SteadyProcess::hasStopped).count();
    if (state.leaders() > 1) {
      violation = "L5: two processes lead at one instant, after " + wayTo(state);
    }
  }

  private String wayTo(State state) {
    List<String> events = new ArrayList<>();
    for (State at = state; at != null; at = Objects.requireNonNull(visited.get(at)).before()) {
      events.add(0, Objects.requireNonNull(visited.get(at)).event());
    }
    return events.size() + " steps:\n  " + String.join("\n  ", events);
  }
}
