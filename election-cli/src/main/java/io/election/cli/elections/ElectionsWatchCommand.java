package io.election.cli.elections;

import io.election.api.Leader;
import io.election.api.named.ElectionName;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.OutputReader;
import io.election.cli.output.TimeText;
import io.election.client.NamedElectionEvents;
import io.election.client.NamedElectionStatus;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import java.time.Clock;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code election elections watch}. */
@Command(
    name = "watch",
    description = {
      "Print the holders, and then every change as it happens.",
      "Follows the cluster's leader, and runs until it is stopped."
    },
    footer = {"", ElectionsCommand.EXIT_CODES})
final class ElectionsWatchCommand extends ElectionsCommand.Question {

  private static final long MILLIS_BEFORE_NEXT_TRY = 250;

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      defaultValue = "",
      description = "Watch only names with this prefix.")
  private String prefix;

  ElectionsWatchCommand() {}

  @Override
  void ask(NodeClient first) throws NodeException, InterruptedException {
    try (OutputReader reader = OutputReader.find()) {
      boolean isRead;
      try (NamedElectionEvents events = first.electionEvents(prefix)) {
        isRead = tellAll(events, reader);
      }
      while (isRead && !reader.isGone()) {
        Thread.sleep(MILLIS_BEFORE_NEXT_TRY);
        try (NamedElectionEvents events = leader().electionEvents(prefix)) {
          isRead = tellAll(events, reader);
        } catch (NodeException | CommandFailure betweenLeaders) {
          // The next one tells it all again.
        }
      }
    }
  }

  /**
   * @return false if nobody reads it any more
   */
  private boolean tellAll(NamedElectionEvents events, OutputReader reader) {
    // There may be nothing to tell him for a long time.
    reader.whenGone(events::close);
    try {
      NamedElectionStatus election;
      while ((election = events.next()) != null) {
        if (!say(asJson ? json(election) : sentence(election))) {
          return false;
        }
      }
    } catch (NodeException brokenOff) {
      // As at the end.
    }
    return true;
  }

  private static String sentence(NamedElectionStatus election) {
    Leader leader = election.holder();
    return TimeText.ofDay(Clock.systemDefaultZone())
        + "  "
        + ElectionName.shown(election.name())
        + ": "
        + (leader == null
            ? "nobody leads"
            : String.format(Locale.ROOT, "%s leads with token %d", leader.id(), leader.term()));
  }
}
