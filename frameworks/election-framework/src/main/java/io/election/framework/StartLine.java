package io.election.framework;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Words the one line that tells a developer what Election has found in an application.
 *
 * @param idle the default election, if this replica does not campaign for it yet
 * @param dashboard its place, if the application serves one
 */
record StartLine(
    long jobs, long locks, long listeners, Optional<String> idle, Optional<String> dashboard) {

  String text() {
    return "Election has started"
        + work()
        + dashboard.map(place -> "; the dashboard is at " + place).orElse("");
  }

  private String work() {
    List<String> parts =
        Stream.of(count(jobs, "job"), count(locks, "lock"), count(listeners, "message listener"))
            .flatMap(Optional::stream)
            .toList();
    if (parts.isEmpty()) {
      return idle.map(name -> ", and campaigns for " + name + " once your code uses that election")
          .orElse("");
    }
    String first = String.join(", ", parts.subList(0, parts.size() - 1));
    return ", and guards " + (first.isEmpty() ? "" : first + " and ") + parts.getLast();
  }

  private static Optional<String> count(long number, String noun) {
    return number == 0
        ? Optional.empty()
        : Optional.of(number + " " + noun + (number == 1 ? "" : "s"));
  }
}
