package io.election.cli.control;

import io.election.api.Member;
import io.election.api.json.JsonValue;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.TerminalText;
import io.election.cli.status.Diagnosis;
import io.election.cli.status.Voters;
import io.election.client.ClusterClient;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.NodeStatus;
import io.election.client.Survey;
import io.election.engine.Quorum;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * What the commands about members have in common: they ask whoever leads, and see a change through
 * although leaders come and go.
 */
abstract class MembersOrder implements Callable<Integer> {

  /** A new node may still be starting, and loads all that it needs first. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Some elections long; where nobody leads for so long, there is no majority. */
  private static final Duration LONGEST_ELECTION = Duration.ofSeconds(30);

  /** So long a node takes to start on a slow machine. */
  private static final Duration USUAL_START = Duration.ofSeconds(10);

  /** By then a new leader has heard every member that runs. */
  private static final Duration FIRST_ANSWERS = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Each may stop the leader's work. */
  private static final int MOST_HAND_OVERS = 3;

  /** After these a change may be asked for again. */
  private static final Set<Problem> PASSING =
      EnumSet.of(
          Problem.CHANGE_IN_PROGRESS, Problem.NOT_LEADER, Problem.NO_ANSWER, Problem.UNCERTAIN);

  private static final Pattern ASSIGNMENT = Pattern.compile("([1-9][0-9]{0,8})=(\\S+)");

  @Spec private CommandSpec spec;
  @Mixin private NodeAddresses addresses;
  @Mixin private AccessOptions login;

  /** One for the whole command: it remembers the members when the given ones are removed. */
  private @Nullable ClusterClient cluster;

  private @Nullable NodeClient latestLeader;

  /** The URL of the member in the arguments, if any. It may come to lead, so it gets the login. */
  private List<URI> typed = List.of();

  private final Set<Integer> warnedOf = new HashSet<>();

  abstract void execute() throws NodeException, InterruptedException;

  @Override
  public Integer call() throws InterruptedException {
    try {
      execute();
    } catch (NodeException failure) {
      throw CommandFailure.of(failure);
    }
    return ExitCode.DONE.number();
  }

  /** A node that lists members, whether it leads or not. */
  NodeClient anyMember() throws InterruptedException {
    List<URI> nodes = addresses.toAsk();
    NodeAccess access = login.access(nodes);
    Survey survey = Survey.of(nodes, access);
    CommandFailure.requireAnswer(survey);
    return survey.replies().stream()
        .filter(
            reply -> reply instanceof Answered answered && !answered.status().members().isEmpty())
        .map(reply -> NodeClient.of(reply.url(), access))
        .findFirst()
        .orElseThrow(
            () ->
                new CommandFailure(
                    ExitCode.ERROR,
                    "the nodes that answer wait until a cluster adds them; name one of the first members with --url"));
  }

  /** Who leads at this moment, and what it says. */
  Leading leader() throws NodeException, InterruptedException {
    Survey survey;
    if (cluster == null) {
      List<URI> nodes = addresses.toAsk();
      cluster = ClusterClient.of(nodes, typed, login.access(nodes));
      survey = FirstSearch.in(cluster);
    } else {
      survey = cluster.findLeader();
    }
    NodeClient node = cluster.at(CommandFailure.requireLeader(survey));
    latestLeader = node;
    return new Leading(node, survey.leader().isPresent() ? survey.leader().get() : node.status());
  }

  /**
   * The same, but an election that is under way is waited for. Until it is over, the followers of a
   * leader that died still name that one.
   */
  Leading awaitLeader() throws NodeException, InterruptedException {
    long begun = System.nanoTime();
    boolean told = false;
    while (true) {
      try {
        return leader();
      } catch (CommandFailure failure) {
        if (failure.exitCode() != ExitCode.NO_LEADER || isOver(LONGEST_ELECTION, begun)) {
          throw failure;
        }
      } catch (NodeException failure) {
        if (failure.problem() != Problem.NO_ANSWER || isOver(LONGEST_ELECTION, begun)) {
          throw failure;
        }
      }
      if (!told) {
        hint(
            "nobody leads at the moment; waiting for an election, for at most %d s",
            LONGEST_ELECTION.toSeconds());
        told = true;
      }
      Thread.sleep(PAUSE.toMillis());
    }
  }

  private static boolean isOver(Duration patience, long begun) {
    return System.nanoTime() - begun > patience.toNanos();
  }

  /** Something for people, who may wait for a while. */
  private void hint(String format, @Nullable Object... values) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(TerminalText.printable(String.format(Locale.ROOT, format, values)));
    err.flush();
  }

  void say(String format, @Nullable Object... values) {
    print(TerminalText.printable(String.format(Locale.ROOT, format, values)));
  }

  void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }

  /** Reads {@code 4=host:port} or {@code 4 host:port}. */
  Member member(String first, @Nullable String second) {
    Matcher parts = ASSIGNMENT.matcher(second == null ? first : first + "=" + second);
    if (!parts.matches()) {
      String text = second == null ? first : first + " " + second;
      throw usage("'" + text + "' is not ID=host:port, like 4=10.0.0.4:7101");
    }
    return at(Integer.parseInt(parts.group(1)), parts.group(2));
  }

  /** Reads a member from the arguments, before any node is asked. Its host counts as named (K9). */
  Member at(int id, String address) {
    Member member;
    try {
      member = Member.of(id, address);
    } catch (IllegalArgumentException unusable) {
      throw usage("'" + address + "' cannot be used: " + unusable.getMessage());
    }
    typed = Survey.urlOfMember(member.address(), addresses.toAsk().get(0)).stream().toList();
    return member;
  }

  /**
   * Says whether a member answers at the address that it was just given. The leader accepts any
   * address, since the node may be started later.
   *
   * @param remedy what to do if the address is wrong
   */
  void checkPresence(Member member, String remedy) {
    if (typed.isEmpty()) {
      return;
    }
    switch (NodeClient.of(typed.getFirst(), login.accessToProbe(typed)).ask()) {
      case Answered answered when answered.status().nodeId() == member.id() ->
          say("node %d answers there", member.id());
      case Answered other ->
          warnOfAbsence(member, "node " + other.status().nodeId() + " does", remedy);
      case Unanswered refused when refused.failure().problem() == Problem.LOGIN_REFUSED ->
          hint("warning: the address could not be checked: %s", refused.reason());
      case Unanswered unanswered -> warnOfAbsence(member, unanswered.reason(), remedy);
    }
  }

  private void warnOfAbsence(Member member, String cause, String remedy) {
    hint(
        "warning: node %d does not answer at %s (%s); the other members cannot reach it unless it listens there; %s",
        member.id(), member.address(), cause, remedy);
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /**
   * Has whoever leads make the change. It waits for the change before, which a majority has on disk
   * after a round or two. If a leader is lost over it, the next one knows what came of it.
   *
   * @param isMade whether the members are as they are to be
   */
  void change(Predicate<NodeStatus> isMade, Change change)
      throws NodeException, InterruptedException {
    long begun = System.nanoTime();
    boolean mayBeMade = false;
    long term = 0;
    long termSeen = begun;
    while (true) {
      Leading leader = awaitLeader();
      if (mayBeMade && isMade.test(leader.status())) {
        return;
      }
      if (leader.status().term() != term) {
        term = leader.status().term();
        termSeen = System.nanoTime();
      }
      boolean mayBeNew = !isOver(FIRST_ANSWERS, termSeen);
      try {
        change.makeBy(leader);
        return;
      } catch (NodeException failure) {
        boolean mayPass =
            PASSING.contains(failure.problem())
                || mayBeNew && failure.problem() == Problem.WOULD_LOSE_MAJORITY;
        if (!mayPass || isOver(PATIENCE, begun)) {
          throw failure;
        }
        mayBeMade |=
            failure.problem() == Problem.NO_ANSWER || failure.problem() == Problem.UNCERTAIN;
      }
      Thread.sleep(PAUSE.toMillis());
    }
  }

  /** Adds a member and waits until it is what it is to be. */
  void add(Member member, String kind, boolean waits) throws NodeException, InterruptedException {
    Predicate<NodeStatus> isAdded =
        status ->
            status
                .member(member.id())
                .filter(known -> member.address().equals(known.address()))
                .filter(known -> kind.equals(known.kind()) || kind.equals(known.becomes()))
                .isPresent();
    NodeStatus before = awaitLeader().status();
    if (isAdded.test(before)) {
      say("node %d at %s is a member already", member.id(), member.address());
    } else {
      change(isAdded, leader -> leader.node().addMember(member.id(), member.address(), kind));
      say("node %d at %s was added as a learner", member.id(), member.address());
      if (!waits || kind.equals("LEARNER")) {
        checkPresence(member, "election members remove " + member.id() + " undoes this");
      }
      warnOfUnknownHost(member, before);
      warnOfOldLists(before, before.nodeId());
    }
    if (waits && !kind.equals("LEARNER")) {
      awaitKind(member.id(), kind);
    }
    passOnWarnings();
  }

  /** E4: prints the leader's warnings, once it has compared itself with the added members. */
  void passOnWarnings() throws InterruptedException {
    long begun = System.nanoTime();
    while (latestLeader != null && latestLeader.ask() instanceof Answered leader) {
      boolean isCompared = JsonValue.parse(leader.json()).get("uncompared").elements().isEmpty();
      if (isCompared || isOver(USUAL_START, begun)) {
        Diagnosis.warnings(leader).forEach(warning -> hint("warning: %s", warning));
        if (!isCompared) {
          hint("warning: the logins of the new member are not compared yet; run election doctor");
        }
        return;
      }
      Thread.sleep(PAUSE.toMillis());
    }
  }

  void awaitKind(int id, String kind) throws InterruptedException {
    long begun = System.nanoTime();
    boolean told = false;
    while (!isOver(PATIENCE, begun)) {
      try {
        NodeStatus status = leader().status();
        NodeStatus.Member member = status.member(id).orElse(null);
        if (member != null && kind.equals(member.kind())) {
          say("node %d is a %s; %s", id, kind.toLowerCase(Locale.ROOT), majority(status));
          return;
        }
        if (member != null && !member.reachable() && !told && isOver(USUAL_START, begun)) {
          hint(
              "node %d does not answer at %s yet; does it run there, with -Dnode.id=%d? It does not vote until it answers",
              id, member.address(), id);
          told = true;
        }
      } catch (NodeException | CommandFailure betweenLeaders) {
        // Somebody else may have to be asked.
      }
      Thread.sleep(PAUSE.toMillis());
    }
    throw new CommandFailure(
        ExitCode.ERROR,
        String.format(
            Locale.ROOT,
            "node %d has not caught up within %d s: it remains a learner, and votes as soon as it answers; is it running at that address? election members remove %d undoes this",
            id,
            PATIENCE.toSeconds(),
            id));
  }

  void remove(int id, boolean evenIfUnreachable) throws NodeException, InterruptedException {
    if (!evenIfUnreachable && staysSilent(id)) {
      throw new CommandFailure(
          ExitCode.ERROR,
          String.format(
              Locale.ROOT,
              "node %d does not answer, so it cannot be told; if it is gone for good, add --even-if-unreachable",
              id));
    }
    NodeStatus before = awaitLeader().status();
    change(
        status -> status.member(id).isEmpty(),
        leader -> {
          if (leader.status().nodeId() == id) {
            // C9: a leader that is to go hands over first, and its successor is asked then.
            say("node %d leads and hands over", id);
            handOver(leader.node());
          }
          leader.node().removeMember(id);
        });
    NodeStatus after = awaitLeader().status();
    warnOfOldLists(before, after.nodeId());
    say("node %d was removed; %s", id, majority(after));
  }

  /** A successor that has just started may lose its first election. */
  private void handOver(NodeClient leader) throws NodeException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        leader.transfer();
        return;
      } catch (NodeException failure) {
        if (failure.problem() != Problem.FAILED || attempt == MOST_HAND_OVERS) {
          throw failure;
        }
        hint("the hand-over has failed (%s); trying again", failure.reason());
      }
      Thread.sleep(FIRST_ANSWERS.toMillis());
    }
  }

  /**
   * C12: a voter that misses a new host refuses its certificate. The status does not show the kind
   * of the certificates, but members that have any speak https.
   */
  void warnOfUnknownHost(Member changed, NodeStatus status) {
    if (typed.stream().noneMatch(url -> "https".equalsIgnoreCase(url.getScheme()))) {
      return;
    }
    for (NodeStatus.Member member : status.members()) {
      if (member.id() != changed.id() && isSilentVoter(member.id(), status)) {
        hint(
            "warning: node %1$d is away. If the members' certificates name hosts and not node-ID, it refuses node %2$d until another member tells it of this change, and the two cannot elect a leader. Set this key on node %1$d before it starts: election.members.%2$d=%3$s",
            member.id(), changed.id(), changed.address());
      }
    }
  }

  /**
   * B5: a voter that misses a change keeps its list, and the leader cannot know which one that is.
   */
  private void warnOfOldLists(NodeStatus status, int leader) {
    for (NodeStatus.Member member : status.members()) {
      if (member.id() != leader
          && isSilentVoter(member.id(), status)
          && warnedOf.add(member.id())) {
        hint(
            "warning: node %d missed this change, so it and one lost data directory could elect a second leader. Start it now if it stays a member; otherwise empty its directory, and set election.bootstrap=false on all nodes. There is no risk if members init founded the cluster, or if that node ran after all first members had joined",
            member.id());
      }
    }
  }

  private boolean staysSilent(int id) throws NodeException, InterruptedException {
    NodeStatus status = awaitLeader().status();
    if (isSilentVoter(id, status)) {
      Thread.sleep(FIRST_ANSWERS.toMillis());
      status = awaitLeader().status();
    }
    return isSilentVoter(id, status);
  }

  private static boolean isSilentVoter(int id, NodeStatus status) {
    return status
        .member(id)
        .filter(member -> !"LEARNER".equals(member.kind()) && !member.reachable())
        .isPresent();
  }

  static String majority(NodeStatus status) {
    int voters = Voters.of(status).voters().size();
    return String.format(
        Locale.ROOT, "the majority is %d of %d voters", Quorum.majorityOf(voters), voters);
  }

  /** Who leads, and what it has just said. */
  record Leading(NodeClient node, NodeStatus status) {}

  interface Change {
    void makeBy(Leading leader) throws NodeException, InterruptedException;
  }
}
