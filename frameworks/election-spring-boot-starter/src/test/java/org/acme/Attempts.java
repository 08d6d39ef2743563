package org.acme;

import static org.acme.Contexts.await;

import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;

/** Reaches a method without {@code onFollower} through an event, which the start cannot follow. */
class Attempts {

  enum Outcome {
    RETURNED,
    REFUSED
  }

  private enum Signal {
    REFRESH
  }

  @Autowired ApplicationEventPublisher events;

  private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();

  @EventListener(Signal.class)
  @LeaderOnly
  void refresh() {}

  void publish(String caller) {
    attempt(caller, () -> events.publishEvent(Signal.REFRESH));
  }

  void attempt(String caller, Runnable call) {
    try {
      call.run();
      outcomes.put(caller, Outcome.RETURNED);
    } catch (NotLeaderException _) {
      outcomes.put(caller, Outcome.REFUSED);
    }
  }

  /** Waits for the caller's next attempt, unless one is unread. */
  Outcome of(String caller) {
    await(caller + " has made its call", () -> outcomes.containsKey(caller));
    return Objects.requireNonNull(outcomes.remove(caller));
  }
}
