package io.election.api.internal;

import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.HandOverResult;
import io.election.api.Leader;
import io.election.api.Member;
import io.election.api.MembersChange;
import io.election.api.MembersControl;
import io.election.api.MembersResult;
import io.election.api.json.JsonValue;
import io.election.api.log.QueuedLogger;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The requests that control a member, for every HTTP server. A method that takes a body throws an
 * {@link IllegalArgumentException} if the body is not exactly right, and then changes nothing.
 */
public final class OperatorRoutes {

  private static final System.Logger LOG = QueuedLogger.create();

  /** A login is somebody else's text, and must not begin a line of its own. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private final ElectionMonitor monitor;
  private final String operator;

  /** An answer. Unless the status is 200, the body has the fields of a problem after its title. */
  public record Result(int status, JsonValue body) {}

  /**
   * Creates the routes for one request.
   *
   * @param operator describes its sender for the log, such as {@code login ada}
   */
  public OperatorRoutes(ElectionMonitor monitor, String operator) {
    this.monitor = monitor;
    this.operator = operator;
  }

  public CompletionStage<Result> transfer(ElectionControl control, JsonValue body) {
    allowOnly(body, "to");
    if (!body.members().containsKey("to")) {
      return handOver("transfer leadership", control.transfer());
    }
    int to = id(body, "to");
    return handOver("transfer leadership to node " + to, control.transfer(to));
  }

  public CompletionStage<Result> resign(ElectionControl control, JsonValue body) {
    allowOnly(body);
    return handOver("resign", control.resign());
  }

  public Result setPaused(ElectionControl control, boolean paused, JsonValue body) {
    allowOnly(body);
    if (paused) {
      control.pause();
    } else {
      control.resume();
    }
    return logged(
        paused ? "pause this node" : "resume this node",
        new Result(200, JsonValue.object("paused", paused)));
  }

  public Result members() {
    return new Result(200, StatusDocument.members(monitor.status()));
  }

  public CompletionStage<Result> add(MembersControl control, JsonValue body) {
    allowOnly(body, "id", "address", "learner", "witness");
    boolean learner = flag(body, "learner");
    boolean witness = flag(body, "witness");
    if (learner && witness) {
      throw new IllegalArgumentException("a member is a learner or a witness, not both");
    }
    Member.Kind kind =
        learner ? Member.Kind.LEARNER : witness ? Member.Kind.WITNESS : Member.Kind.VOTER;
    Member member = member(id(body, "id"), body).as(kind);
    String order =
        String.format(
            Locale.ROOT,
            "add node %d at %s as a %s",
            member.id(),
            member.address(),
            kind.name().toLowerCase(Locale.ROOT));
    return changeMembers(order, control.change(new MembersChange.Add(member)));
  }

  public CompletionStage<Result> init(MembersControl control, JsonValue body) {
    allowOnly(body);
    return changeMembers("found the cluster", control.init());
  }

  public CompletionStage<Result> promote(MembersControl control, int id, JsonValue body) {
    allowOnly(body);
    return change(
        control, id, "promote node " + id, () -> new MembersChange.Become(id, Member.Kind.VOTER));
  }

  public CompletionStage<Result> move(MembersControl control, int id, JsonValue body) {
    allowOnly(body, "address");
    return change(
        control,
        id,
        "move node " + id + " to " + body.get("address").text(),
        () -> {
          Member moved = member(id, body);
          return new MembersChange.Move(id, moved.host(), moved.port());
        });
  }

  public CompletionStage<Result> remove(MembersControl control, int id) {
    return change(control, id, "remove node " + id, () -> new MembersChange.Remove(id));
  }

  private CompletionStage<Result> change(
      MembersControl control, int id, String order, Supplier<MembersChange> change) {
    return monitor.status().configuration().member(id).isEmpty()
        ? CompletableFuture.completedStage(unknownMember(id))
        : changeMembers(order, control.change(change.get()));
  }

  private CompletionStage<Result> handOver(String order, CompletionStage<HandOverResult> asked) {
    return asked.thenApply(result -> logged(order, handOverResult(result)));
  }

  private CompletionStage<Result> changeMembers(
      String order, CompletionStage<MembersResult> asked) {
    return asked.thenApply(result -> logged(order, changeResult(result)));
  }

  /** A refusal (4xx) is left out: it has changed nothing, and commands repeat some of them. */
  private Result logged(String order, Result result) {
    if (result.status() / 100 != 4) {
      String line =
          String.format(
              Locale.ROOT,
              "node %d: an operator has asked to %s (%s)%s",
              monitor.status().nodeId(),
              order,
              operator,
              result.status() == 200 ? "" : "; " + result.body().get("detail").text());
      LOG.log(System.Logger.Level.INFO, UNPRINTABLE.matcher(line).replaceAll(" "));
    }
    return result;
  }

  private Result handOverResult(HandOverResult result) {
    return switch (result) {
      case HandOverResult.HandedOver(int leaderId, long term) ->
          new Result(200, JsonValue.object("leaderId", leaderId, "term", term));
      case HandOverResult.UnknownMember(int id) -> unknownMember(id);
      case HandOverResult.NotHandedOver(String reason) ->
          reason.contains(UnreadySuccessor.WORDS)
              ? refused(504, UnreadySuccessor.CODE, reason)
              : new Result(504, JsonValue.object("detail", reason));
      case HandOverResult.NotLeading _ -> notLeading();
    };
  }

  private Result changeResult(MembersResult result) {
    return switch (result) {
      case MembersResult.Changed _ -> members();
      case MembersResult.NotLeading _ -> notLeading();
      case MembersResult.ChangeInProgress _ ->
          refused(
              409,
              "CHANGE_IN_PROGRESS",
              "the last change of the members is not on the disks of a majority yet; try again in a moment");
      case MembersResult.WouldLoseMajority(int answering, int voters) ->
          refused(
              412,
              "WOULD_LOSE_MAJORITY",
              answering > voters / 2
                  ? "the voters of the new list answer too slowly right now; nothing was changed, try again in a moment"
                  : String.format(
                      Locale.ROOT,
                      "only %d of the %d voters of the new list answer, so nobody could lead; nothing was changed",
                      answering,
                      voters));
      case MembersResult.Impossible(String reason) -> refused(409, "IMPOSSIBLE", reason);
      case MembersResult.Unknown _ ->
          refused(
              504,
              "UNKNOWN",
              "this node ceased to lead before a majority had the new list; list the members of the next leader to see whether the change was made");
    };
  }

  private static Result refused(int status, String reason, String detail) {
    return new Result(status, JsonValue.object("detail", detail, "reason", reason));
  }

  private Result notLeading() {
    ElectionStatus status = monitor.status();
    Leader leader = status.leader();
    String instead =
        leader == null || leader.id().equals(String.valueOf(status.nodeId()))
            ? ", or is already handing over"
            : "; node " + leader.id() + " at " + leader.address() + " does";
    String detail = "node " + status.nodeId() + " does not lead" + instead;
    return new Result(409, JsonValue.object("detail", detail).with(StatusDocument.leader(leader)));
  }

  private Result unknownMember(int id) {
    String known = monitor.status().configuration().idsInWords();
    String detail = "node " + id + " is not a member; the members are " + known;
    return new Result(404, JsonValue.object("detail", detail));
  }

  private static void allowOnly(JsonValue body, String... known) {
    if (!body.isObject()) {
      throw new IllegalArgumentException("the body must be a JSON object");
    }
    for (String name : body.members().keySet()) {
      if (!List.of(known).contains(name)) {
        throw new IllegalArgumentException(FieldErrors.unknown(name, known));
      }
    }
  }

  private static int id(JsonValue body, String name) {
    if (body.get(name).scalar() instanceof Long id && id >= 1 && id <= Integer.MAX_VALUE) {
      return id.intValue();
    }
    throw wrong(body, name, "a whole number from 1 to " + Integer.MAX_VALUE);
  }

  private static boolean flag(JsonValue body, String name) {
    if (body.members().containsKey(name) && !(body.get(name).scalar() instanceof Boolean)) {
      throw wrong(body, name, "true or false");
    }
    return body.get(name).scalar() instanceof Boolean flag && flag;
  }

  private static Member member(int id, JsonValue body) {
    if (body.get("address").text().isEmpty()) {
      throw wrong(body, "address", "a string that is not empty");
    }
    try {
      return Member.of(id, body.get("address").text());
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          "\"address\" cannot be used: " + unusable.getMessage(), unusable);
    }
  }

  private static IllegalArgumentException wrong(JsonValue body, String name, String expected) {
    return new IllegalArgumentException(
        FieldErrors.wrong(name, body.members().containsKey(name), expected));
  }
}
