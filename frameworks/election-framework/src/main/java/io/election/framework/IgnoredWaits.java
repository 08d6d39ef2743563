package io.election.framework;

import io.election.api.WaitAtMost;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.internal.NameKinds;
import io.election.member.keys.Settings;
import java.lang.System.Logger.Level;
import java.util.Optional;

/** Warns of a {@link WaitAtMost} method whose calls take no lock, since its author expects one. */
public record IgnoredWaits(ApplicationElections application, Settings settings) {

  /**
   * Checks one method. To be called when the start has entered the application's elections.
   *
   * @param name the expanded name of its election; empty if it is not {@code @LeaderOnly}
   */
  public void check(String method, Optional<String> name) {
    name.map(this::problem)
        .orElse(
            Optional.of(
                "it is not @Exclusive; add @Exclusive(\"billing\"), or pass the wait to runExclusively or callExclusively"))
        .ifPresent(
            problem ->
                QueuedLogger.create()
                    .log(
                        Level.WARNING,
                        method + " takes no lock and ignores its @WaitAtMost, because " + problem));
  }

  private Optional<String> problem(String name) {
    if (name.isEmpty()) {
      return Optional.of("its @LeaderOnly has no name; write @Exclusive(\"billing\")");
    } else if (application.kinds().isExclusive(name)) {
      return Optional.empty();
    } else if (!NameKinds.isOnDemand(settings)) {
      return Optional.of(name + " has a lasting leader; make its methods @Exclusive");
    }
    return application.kinds().of(name) == NameKinds.Kind.LASTING
        ? Optional.of(
            "the application also uses "
                + name
                + " as an election with a lasting leader; give the lock a name of its own")
        : Optional.empty();
  }
}
