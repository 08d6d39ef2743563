package io.election.simulator.search;

import io.election.api.store.PersistentState;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Sender;
import io.election.engine.Effect;
import io.election.engine.ElectionStateMachine;
import io.election.engine.Input;
import io.election.engine.RestoredState;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A real state machine at an instant, with a disk that writes at once. It never changes: what it
 * takes in makes another one.
 */
final class SteadyProcess {

  /** What is only shown to people, or never changes. */
  private static final Set<String> LEFT_OUT =
      Set.of("contacts", "random", "self", "timings", "wakeUpAtNanos");

  private final ElectionStateMachine machine;
  private final PersistentState record;
  private final long nowNanos;
  private final Processes all;
  private final String key;
  private final Map<Input, Step> steps = new HashMap<>();

  /**
   * What an input makes of it.
   *
   * @param answer to the request that it took in; null if it took none in
   */
  record Step(SteadyProcess next, List<Effect.Send> requests, @Nullable PeerResponse answer) {}

  private SteadyProcess(
      ElectionStateMachine machine, PersistentState record, long nowNanos, Processes all) {
    this.machine = machine;
    this.record = record;
    this.nowNanos = nowNanos;
    this.all = all;
    this.key = nowNanos + text(machine, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  static Step start(Sender self, RestoredState restored, long nowNanos, Processes all) {
    ElectionStateMachine machine =
        new ElectionStateMachine(
            self, AbstractTime.TIMINGS, 1, restored, AbstractTime.SHORTEST, nowNanos);
    return carryOut(machine, machine.start(), restored.state(), nowNanos, all);
  }

  String key() {
    return key;
  }

  boolean leads() {
    return machine.view().leadsAt(nowNanos);
  }

  /** Whether it would do something if it looked at its clock. */
  boolean isLate() {
    Step step = takes(new Input.WakeUp());
    return step.next() != this || !step.requests().isEmpty();
  }

  /** Whether it says that something keeps it from taking part. */
  boolean hasStopped() {
    return machine.view().impediment() != null;
  }

  PersistentState record() {
    return record;
  }

  long nowNanos() {
    return nowNanos;
  }

  Step takes(Input input) {
    return steps.computeIfAbsent(
        input,
        taken -> {
          ElectionStateMachine copy = MachineCopy.of(machine);
          return carryOut(copy, copy.step(nowNanos, taken), record, nowNanos, all);
        });
  }

  /** The same half a timeout later. */
  SteadyProcess later() {
    return all.known(new SteadyProcess(machine, record, nowNanos + AbstractTime.STEP_NANOS, all));
  }

  private static Step carryOut(
      ElectionStateMachine machine,
      List<Effect> first,
      PersistentState before,
      long nowNanos,
      Processes all) {
    List<Effect.Send> requests = new ArrayList<>();
    PeerResponse answer = null;
    PersistentState record = before;
    Deque<Effect> effects = new ArrayDeque<>(first);
    while (!effects.isEmpty()) {
      Effect effect = effects.remove();
      if (effect instanceof Effect.Store store) {
        record = store.state();
        effects.addAll(machine.step(nowNanos, new Input.Stored(record)));
      } else if (effect instanceof Effect.Send send) {
        requests.add(send);
      } else if (effect instanceof Effect.Reply reply) {
        answer = reply.response();
      }
    }
    SteadyProcess next = all.known(new SteadyProcess(machine, record, nowNanos, all));
    return new Step(next, requests, answer);
  }

  /** All that it holds. */
  private static String text(@Nullable Object object, Set<Object> seen) {
    if (object instanceof Map<?, ?> map) {
      Map<Object, String> entries = new TreeMap<>();
      map.forEach((key, value) -> entries.put(String.valueOf(key), text(value, seen)));
      return entries.toString();
    }
    if (object instanceof Collection<?> collection) {
      return collection.stream().map(each -> text(each, seen)).toList().toString();
    }
    if (object == null
        || object instanceof Enum
        || object instanceof RandomGenerator
        || !object.getClass().getPackageName().equals("io.election.engine")) {
      return String.valueOf(object);
    }
    if (!seen.add(object)) {
      return "";
    }
    StringBuilder text = new StringBuilder("(");
    for (Field field : MachineCopy.fieldsOf(object)) {
      if (!LEFT_OUT.contains(field.getName())) {
        try {
          text.append(text(field.get(object), seen)).append(',');
        } catch (IllegalAccessException e) {
          throw new LinkageError("the machine cannot be read", e);
        }
      }
    }
    return text.append(')').toString();
  }
}
