package io.election.simulator.search;

import io.election.api.store.PersistentState;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Visits the states of the cluster, breadth first, until a rule is broken or nothing is new. */
final class Search {

  private static final List<Event> OWN_EVENTS = List.of(new Event.WakesUp(), new Event.WriteEnds());

  private final Bounds bounds;
  private final NodeGraph graph = new NodeGraph();
  private final Messages messages = new Messages(graph);
  private final Arrangement arrangement = new Arrangement(graph, messages);
  private final Visited visited = new Visited();
  private final Queue<ClusterState> queue = new ArrayDeque<>();
  private final Map<Witness, Long> seen = new EnumMap<>(Witness.class);
  private ClusterState last;
  private @Nullable String violation;
  private long expanded;
  private long steps;

  Search(Bounds bounds) {
    this.bounds = bounds;
    LocalState start = graph.start();
    LocalState[] nodes = {start, start, start};
    last = new ClusterState(nodes, bounds.crashes(), new MessageSet(), null);
    bounds.witnesses().forEach(witness -> seen.put(witness, 0L));
  }

  Findings run() {
    visited.add(last);
    queue.add(last);
    while (!queue.isEmpty() && violation == null && expanded < bounds.states()) {
      ClusterState state = queue.remove();
      if (!state.surpassed) {
        expanded++;
        last = state;
        expand(state);
      }
    }
    return new Findings(
        queue.isEmpty(),
        visited.size(),
        steps,
        graph.size(),
        Path.length(last),
        seen,
        violation,
        violation == null ? List.of() : Path.to(last, graph));
  }

  /** See {@link NodeGraph#compareLookalikes}. */
  long compareLookalikes() {
    return graph.compareLookalikes();
  }

  private void expand(ClusterState state) {
    timePasses(state);
    for (int seat = 0; seat < Message.SEATS; seat++) {
      for (Event event : OWN_EVENTS) {
        happens(state, seat, event, false);
      }
      for (Event crash : bounds.crashes(state.crashesLeft)) {
        if (crash instanceof Event.Restarts || canBeLost(state, seat)) {
          happens(state, seat, crash, true);
        }
      }
    }
    state.messages.forEach(
        number -> {
          Posted posted = messages.posted(number);
          if (posted.arrival != null) {
            happens(state, posted.message.receiver(), posted.arrivalNumber, posted.arrival, false);
          }
        });
  }

  private void timePasses(ClusterState state) {
    Event event = new Event.TimePasses();
    Draft draft = new Draft(graph, messages, state, mayForget(state.crashesLeft));
    for (int seat = 0; seat < Message.SEATS; seat++) {
      if (state.nodes[seat].node.disk().isBusy()) {
        return;
      }
      draft.apply(seat, graph.transition(state.nodes[seat], event));
    }
    if (!Arrays.equals(draft.nodes(), state.nodes)) {
      add(draft, state.crashesLeft, state, 0, event);
    }
  }

  /**
   * Whether this node has promised something, and nobody could make use of a second vote of it. In
   * the last term there is nothing more that it could break.
   */
  private boolean canBeLost(ClusterState state, int seat) {
    PersistentState lost = state.nodes[seat].disk;
    if (!state.nodes[seat].node.portrait().isBound() || lost.term() == bounds.terms()) {
      return false;
    }
    Integer votedFor = lost.votedFor();
    for (int other = 0; other < Message.SEATS; other++) {
      PersistentState record = state.nodes[other].disk;
      boolean isAlike =
          votedFor == null
              || record.votedFor() != null
                  && Message.seat(votedFor, seat) == Message.seat(record.votedFor(), other);
      if (record.term() < lost.term() || record.term() == lost.term() && !isAlike) {
        return false;
      }
    }
    return true;
  }

  private boolean mayForget(int crashesLeft) {
    return bounds.recordsAreLost() && crashesLeft > 0;
  }

  private void happens(ClusterState state, int seat, Event event, boolean crashes) {
    happens(state, seat, graph.number(event), event, crashes);
  }

  private void happens(ClusterState state, int seat, int number, Event event, boolean crashes) {
    LocalState before = state.nodes[seat];
    Transition transition = graph.transition(before, number);
    if (!transition.changesNothing(before) && !bounds.cutOff(transition)) {
      witness(state, before, event, transition.next());
      int crashesLeft = state.crashesLeft - (crashes ? 1 : 0);
      Draft draft = new Draft(graph, messages, state, mayForget(crashesLeft));
      draft.apply(seat, transition);
      add(draft, crashesLeft, state, seat, event);
    }
  }

  private void add(Draft draft, int crashesLeft, ClusterState from, int seat, Event event) {
    if (violation != null) {
      return;
    }
    steps++;
    draft.settle();
    ClusterState state = arrangement.of(draft, crashesLeft, from, seat, event);
    violation = draft.violation() == null ? heeded(draft) : draft.violation();
    if (violation != null) {
      last = state;
    } else if (isWithinBounds(state) && visited.add(state)) {
      queue.add(state);
    }
  }

  /** Where no record can be lost any more, the search without losses goes on. */
  private boolean isWithinBounds(ClusterState state) {
    return !mayForget(state.crashesLeft)
        || Arrays.stream(state.nodes).anyMatch(node -> node.disk.term() < bounds.terms());
  }

  private @Nullable String heeded(Draft draft) {
    for (LocalState state : draft.nodes()) {
      if (!state.tried) {
        state.tried = true;
        String heeded = FutileMessages.heeded(state, graph);
        if (heeded != null) {
          return heeded;
        }
      }
    }
    return null;
  }

  private void witness(ClusterState state, LocalState before, Event event, LocalState after) {
    if (event instanceof Event.StartsWithoutItsRecord) {
      saw(Witness.LOSS_OF_A_PROMISE);
      if (Arrays.stream(state.nodes).anyMatch(node -> node.leads)) {
        saw(Witness.LOSS_UNDER_A_LEASE);
      }
    }
    if (after.leads && !before.leads && after.term == 1) {
      saw(Witness.LEADER_IN_FIRST_TERM);
    }
    if (after.leads && !before.leads && after.term == bounds.terms()) {
      saw(Witness.LEADER_IN_LAST_TERM);
    }
    if (event instanceof Event.Restarts crash && before.node.disk().isBusy()) {
      saw(crash.written() ? Witness.CRASH_AFTER_WRITE : Witness.CRASH_BEFORE_WRITE);
      if (crash.written() && before.node.owesAnAnswer()) {
        saw(Witness.CRASH_BETWEEN_WRITE_AND_REPLY);
      }
    }
    if (event instanceof Event.Restarts && before.leads) {
      saw(Witness.CRASH_OF_LEADER);
    }
  }

  private void saw(Witness witness) {
    seen.merge(witness, 1L, Long::sum);
  }
}
