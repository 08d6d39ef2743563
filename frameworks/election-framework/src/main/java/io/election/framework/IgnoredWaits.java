package io.election.framework;

import io.election.api.WaitAtMost;
import io.election.api.log.QueuedLogger;
import io.election.member.keys.CampaignChoice;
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
        .orElse(Optional.of("it is not @Exclusive; add @Exclusive(\"billing\")"))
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
    } else if (application.exclusiveNames().contains(name)) {
      return Optional.empty();
    } else if (CampaignChoice.of(settings) != CampaignChoice.ON_DEMAND) {
      return Optional.of(name + " has a lasting leader; make its methods @Exclusive");
    }
    return application
        .existing()
        .filter(runtime -> runtime.hasLastingLeader(name))
        .map(
            runtime ->
                "the application also uses "
                    + name
                    + " as an election with a lasting leader; give the lock a name of its own");
  }
}
