package io.election.cli.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The work of {@code run} in one leadership, of a node or of a name.
 *
 * @param healthChecks each is given the variables of the leadership, and may block
 * @param holdAtLeast how long the leadership is kept from the start of the program
 * @param ignoresFailures whether the node leaves this program out of its count (rule R5)
 */
record Job(
    WorkProgram program,
    List<Predicate<Map<String, String>>> healthChecks,
    Duration holdAtLeast,
    boolean ignoresFailures,
    LinkageExit linkage) {

  /**
   * Runs the program to its end, and holds the leadership for as long as is asked.
   *
   * @param variables what the program and its health checks are told of the leadership
   * @param leads whether the leadership goes on
   * @return the program's exit code, or 128 and the number of the signal that ended it
   */
  int run(
      Supervision supervision,
      Map<String, String> variables,
      WorkHealth.Leadership leadership,
      BooleanSupplier leads,
      Notices notices)
      throws InterruptedException {
    List<BooleanSupplier> checks =
        healthChecks.stream().<BooleanSupplier>map(check -> () -> check.test(variables)).toList();
    linkage.workBegins(supervision);
    try {
      int exitCode;
      try (WorkHealth health = new WorkHealth(checks, leadership, notices)) {
        health.start();
        exitCode = linkage.programEnded(supervision.work(variables));
      }
      supervision.holdAtLeast(holdAtLeast, leads);
      return exitCode;
    } finally {
      linkage.workEnded();
    }
  }
}
