package io.election.simulator.search;

import io.election.api.Configuration;
import io.election.api.store.PersistentState;
import io.election.api.transport.Incarnation;
import io.election.api.transport.Sender;
import io.election.engine.RestoredState;
import io.election.simulator.SimulatedNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Starts the processes of a {@link TwinSearch}, and knows each state that one was ever in. */
final class Processes {

  private static final Configuration MEMBERS = SimulatedNode.listing(Set.of(1, 2, 3));

  private static final long OTHER_DIRECTORY = 9;

  private final Map<String, SteadyProcess> known = new HashMap<>();

  /** How it comes that a second process of node 1 runs. */
  enum Origin {
    /** Its directory was copied before it was last started, and the copy is started as often. */
    DIRECTORY_WAS_COPIED,
    /** A copy of its directory is started later. */
    COPY_IS_STARTED_LATER,
    /** A process of its that stood still while another took its place. */
    EARLIER_ONE_COMES_BACK,
    /** The same id on an empty directory. */
    DIRECTORY_IS_EMPTY
  }

  /** A member that was started once before, in term 1. */
  SteadyProcess.Step member(int id) {
    return start(id, RestoredState.again(before(id), AbstractTime.TIMINGS), 1, 0);
  }

  private static PersistentState before(int id) {
    return PersistentState.firstStart(id, MEMBERS).advanceTo(1);
  }

  /**
   * The second process of node 1.
   *
   * @param first the one that runs
   */
  SteadyProcess.Step second(Origin origin, SteadyProcess first) {
    long now = first.nowNanos();
    return switch (origin) {
      case DIRECTORY_WAS_COPIED ->
          start(1, RestoredState.again(before(1), AbstractTime.TIMINGS), 2, now);
      case COPY_IS_STARTED_LATER ->
          start(1, RestoredState.again(first.record(), AbstractTime.TIMINGS), 2, now);
      case DIRECTORY_IS_EMPTY ->
          start(1, RestoredState.first(OTHER_DIRECTORY, MEMBERS, AbstractTime.TIMINGS), 2, now);
      case EARLIER_ONE_COMES_BACK -> start(1, new RestoredState(before(1), 0), 2, now);
    };
  }

  private SteadyProcess.Step start(int id, RestoredState restored, long nonce, long nowNanos) {
    Sender self =
        new Sender(
            "searched",
            Sender.CURRENT_PROTOCOL_VERSION,
            id,
            new Incarnation(restored.state().directory(), restored.state().starts(), nonce),
            MEMBERS);
    return SteadyProcess.start(self, restored, nowNanos, this);
  }

  /** The one that stands for all in its state. */
  SteadyProcess known(SteadyProcess process) {
    SteadyProcess first = known.putIfAbsent(process.key(), process);
    return first == null ? process : first;
  }
}
