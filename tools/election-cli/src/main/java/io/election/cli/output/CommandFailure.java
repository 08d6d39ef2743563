package io.election.cli.output;

import io.election.api.internal.ConnectionFault;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply;
import io.election.client.NodeReply.Unanswered;
import io.election.client.Survey;
import io.election.client.internal.http.NodeFailure;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A command cannot do its work. The message is for people: one line with the culprit and the way
 * out.
 */
public final class CommandFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final String WAY_OUT =
      "start a cluster with ./election cluster, or name its nodes with --url";

  private final ExitCode exitCode;

  public CommandFailure(ExitCode exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  /** A node did not do what the command asked of it. */
  public static CommandFailure of(NodeException failure) {
    return new CommandFailure(ExitCode.of(failure.problem()), String.valueOf(failure.getMessage()));
  }

  /**
   * @throws CommandFailure if no node answered, or none to whoever asked
   */
  public static void requireAnswer(Survey survey) {
    Optional<String> engine = survey.otherEngine();
    if (engine.isPresent()) {
      throw new CommandFailure(
          ExitCode.ERROR,
          "this command needs nodes, and an application with election.engine="
              + engine.get()
              + " has none; 'election status' shows who leads and what is wrong");
    }
    if (!survey.statuses().isEmpty()) {
      return;
    }
    Optional<NodeException> refusal = refusedLogin(survey);
    if (refusal.isPresent()) {
      throw of(refusal.get());
    }
    throw new CommandFailure(
        ExitCode.NO_ANSWER, "no node answered at " + reasons(survey) + advice(survey));
  }

  private static String advice(Survey survey) {
    return survey.replies().stream()
        .map(reply -> advice(NodeFailure.faultOf(((Unanswered) reply).failure())))
        .filter(advice -> !advice.isEmpty())
        .distinct()
        .map(advice -> "; " + advice)
        .collect(Collectors.joining());
  }

  /** A node that fails at TLS is running, so another cluster is no remedy. */
  private static String advice(ConnectionFault fault) {
    return fault.advice().isEmpty() && !fault.isOfTls() ? WAY_OUT : fault.advice();
  }

  /** Returns the first node's refusal of the login, if any refused it. */
  public static Optional<NodeException> refusedLogin(Survey survey) {
    for (NodeReply reply : survey.replies()) {
      if (reply instanceof Unanswered unanswered
          && unanswered.failure().problem() == Problem.LOGIN_REFUSED) {
        return Optional.of(unanswered.failure());
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the leader among these nodes, or the one that one of them follows.
   *
   * @return where it is asked
   * @throws CommandFailure if no node answered, or nobody leads
   */
  public static URI requireLeader(Survey survey) {
    requireAnswer(survey);
    return survey
        .leaderUrl()
        .orElseThrow(
            () ->
                new CommandFailure(
                    ExitCode.NO_LEADER,
                    "nobody leads, and this command needs the leader; try again later, or see"
                        + " docs/clusters/operate.md if a majority of the voters is gone for good"));
  }

  /** One reason that all have in common is told once. */
  private static String reasons(Survey survey) {
    Map<String, String> urlsByReason =
        survey.replies().stream()
            .collect(
                Collectors.groupingBy(
                    reply -> ((Unanswered) reply).reason(),
                    LinkedHashMap::new,
                    Collectors.mapping(reply -> reply.url().toString(), Collectors.joining(", "))));
    return urlsByReason.entrySet().stream()
        .map(each -> each.getValue() + " (" + each.getKey() + ")")
        .collect(Collectors.joining(", "));
  }

  public ExitCode exitCode() {
    return exitCode;
  }
}
