package io.election.cli.cluster;

import io.election.api.Member;
import io.election.api.thread.DaemonThreads;
import io.election.cli.cluster.NodeProcess.Ending;
import io.election.cli.cluster.NodeView.Answer;
import io.election.cli.cluster.NodeView.State;
import io.election.cli.status.OwnLease;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node: its process, and what it says of itself. It is asked again and again, on a
 * thread of its own that ends with the process: a node that hangs delays neither the screen nor the
 * watch over the others.
 */
final class WatchedNode {

  private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(700);
  private static final int PAUSE_FACTOR = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Long enough for a busy machine's pauses; a node that hangs longer is worth a line. */
  private static final Duration SILENT_AFTER = Duration.ofSeconds(2);

  private final Member member;
  private final NodeProcess process;
  private volatile @Nullable Answer latest;
  private volatile boolean everAnswered;
  private volatile boolean demandsLogin;

  private WatchedNode(Member member, NodeProcess process) {
    this.member = member;
    this.process = process;
  }

  /** Begins to ask the node, whose process has just been started. */
  static WatchedNode watch(Member member, NodeProcess process) {
    WatchedNode node = new WatchedNode(member, process);
    DaemonThreads.named("watch " + member.address(), node::askUntilItEnds).start();
    return node;
  }

  private void askUntilItEnds() {
    URI url = URI.create("http://" + member.address());
    NodeClient client = new NodeClient(url, NodeAccess.ANONYMOUS, TIMEOUT);
    try {
      while (process.isAlive()) {
        long askedNanos = System.nanoTime();
        switch (client.ask()) {
          case Answered answered -> {
            latest = new Answer(OwnLease.in(answered), askedNanos, System.nanoTime());
            everAnswered = true;
          }
          case Unanswered refused when refused.failure().problem() == Problem.LOGIN_REFUSED ->
              demandsLogin = true;
          case Unanswered _ -> {}
        }
        TimeUnit.NANOSECONDS.sleep(pauseNanos(System.nanoTime() - askedNanos));
      }
    } catch (InterruptedException exception) {
      Thread.currentThread().interrupt();
    }
  }

  /** Questions compete with heartbeats for a node's threads, so a slow node is asked less often. */
  private static long pauseNanos(long answerNanos) {
    return Math.max(
        BETWEEN_QUESTIONS.toNanos(), Math.min(PAUSE_FACTOR * answerNanos, LONGEST_PAUSE.toNanos()));
  }

  NodeProcess process() {
    return process;
  }

  /** Wakes its process, if that was frozen: what the node said before is no longer so. */
  void wake() throws IOException, InterruptedException {
    latest = null;
    process.wake();
  }

  /** What is to be seen of it now. */
  NodeView view(long nanos) {
    Ending ending = process.ending();
    Answer answer = latest;
    if (ending != null) {
      State state = ending.killed() ? State.KILLED : State.EXITED;
      return view(state, ending.exitCode(), ending.lastWords(), null);
    }
    return view(aliveState(answer, nanos), null, "", answer);
  }

  private State aliveState(@Nullable Answer answer, long nanos) {
    if (process.isFrozen()) {
      return State.FROZEN;
    }
    if (answer != null && nanos - answer.answeredNanos() < SILENT_AFTER.toNanos()) {
      return State.RUNNING;
    }
    if (demandsLogin) {
      return State.PROTECTED;
    }
    return everAnswered ? State.SILENT : State.STARTING;
  }

  private NodeView view(
      State state, @Nullable Integer exitCode, String lastWords, @Nullable Answer answer) {
    return new NodeView(
        member.id(),
        member.address(),
        process.pid(),
        state,
        process.changedNanos(),
        exitCode,
        lastWords,
        answer);
  }
}
