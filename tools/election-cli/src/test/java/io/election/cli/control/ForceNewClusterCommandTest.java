package io.election.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.store.PersistentState;
import io.election.cli.KeptRecord;
import io.election.cli.Ran;
import io.election.engine.ForcedCluster;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** {@code members force-new-cluster}. */
class ForceNewClusterCommandTest {

  private static final String YES = "--yes-i-lose-the-other-members";

  /** The command also tries TLS, which would block a server with one thread until the timeout. */
  @AutoClose private final ScriptedNode other = ScriptedNode.concurrent();

  private final Member self;

  ForceNewClusterCommandTest() throws IOException {
    self = member(1, ScriptedNodes.nobody());
  }

  private static Ran force(KeptRecord node, String... yes) {
    return Ran.electionOn(
        node,
        Stream.concat(Stream.of("members", "force-new-cluster"), Stream.of(yes))
            .toArray(String[]::new));
  }

  private static Member member(int id, String url) {
    return Member.of(id, URI.create(url).getAuthority());
  }

  private static PersistentState record(Member... members) {
    return PersistentState.firstStart(42, new Configuration(1, 7, 4, true, List.of(members)))
        .advanceTo(7);
  }

  @Test
  void makesAClusterOfOneAndSaysHowToGoOn() throws IOException {
    Member second = member(2, ScriptedNodes.nobody());
    Member third = member(3, ScriptedNodes.nobody());
    KeptRecord node = KeptRecord.of(record(self, second, third));

    Ran ran = force(node, YES);

    assertThat(ran.err()).isEmpty();
    assertThat(ran.exitCode()).isZero();
    assertThat(node.load().orElseThrow().configuration().idsInWords()).isEqualTo("1");
    assertThat(ran.out())
        .startsWith("node 1 is a new cluster now, without nodes 2, 3")
        .contains("-Delection.join=" + self.address() + ",")
        .contains("election members add 2=" + second.address());
  }

  @Test
  void whoHasNotSaidYesIsToldWhatItCosts() throws IOException {
    PersistentState before = record(self, member(2, ScriptedNodes.nobody()));
    KeptRecord node = KeptRecord.of(before);

    Ran ran = force(node);

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err())
        .hasLineCount(1)
        .contains("without node 2", "two nodes lead at the same time", YES);
    assertThat(node.load()).contains(before);
  }

  /** Who is in a hurry forgets that the node is stopped because this command needs it to be. */
  @Test
  void aMemberThatStillRunsIsNotLost() throws IOException {
    String running = other.says(ScriptedNodes.leading(3, 9)).url();
    PersistentState before = record(self, member(2, ScriptedNodes.nobody()), member(3, running));
    KeptRecord node = KeptRecord.of(before);

    Ran ran = force(node, YES);

    // After a stall the answer comes too late, and the command refuses in other words.
    for (int tries = 1; tries < 5 && ran.err().contains("may still be running"); tries++) {
      assertThat(ran.exitCode()).isEqualTo(1);
      ran = force(node, YES);
    }

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err()).hasLineCount(1).contains("still running: " + running + ";");
    assertThat(node.load()).contains(before);
  }

  @Test
  void theNodeItselfMustNotRun() {
    Ran ran = force(KeptRecord.of(record(self, Member.of(2, "127.0.0.1:7102"))).running(), YES);

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err()).hasLineCount(1).contains("in use by another process; stop that process");
  }

  @Test
  void whereNothingIsLostNothingIsForced() {
    Member learner = Member.of(2, "127.0.0.1:7102").as(Member.Kind.LEARNER);

    assertThat(force(KeptRecord.of(record(self, learner)), YES).err())
        .contains("node 1 is the only voter and needs nobody else to lead: start it");
    assertThat(force(KeptRecord.of(record(learner)), YES).err())
        .contains("node 1 is not among the members 2; choose a node that is still a member");
    assertThat(force(new KeptRecord(), YES).err())
        .contains("node 1 has no record in . (store field); give this command the settings");
  }

  private static ServerSocket listener() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  private static String address(ServerSocket socket) {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  private static void assertRefused(KeptRecord node, String cause, String... arguments) {
    PersistentState before = node.load().orElseThrow();

    Ran ran = force(node, arguments);

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err()).hasLineCount(1).contains(cause);
    assertThat(node.load()).contains(before);
  }

  /** It stands for a frozen process, a failed handshake, and an answer that is no node's. */
  @Test
  void aListenerThatGivesNoStatusIsNotAbsent() throws IOException {
    try (ServerSocket frozen = listener()) {
      KeptRecord node = KeptRecord.of(record(self, Member.of(2, address(frozen))));
      assertRefused(node, address(frozen) + " accepts connections", YES);
    }
  }

  @Test
  void aFrozenProcessWithAFullQueueIsNotAbsentUnlessTheOperatorSaysSo() throws IOException {
    List<Socket> queue = new ArrayList<>();
    try (ServerSocket frozen = listener()) {
      try {
        while (queue.size() < 100) {
          Socket waiting = new Socket();
          queue.add(waiting);
          waiting.connect(frozen.getLocalSocketAddress(), 200);
        }
      } catch (SocketTimeoutException full) {
        // The next connection gets no answer either.
      }
      KeptRecord node = KeptRecord.of(record(self, Member.of(2, address(frozen))));

      assertRefused(node, "a member may still be running: " + address(frozen), YES);
      assertThat(force(node, YES, "--not-a-member", address(frozen)).exitCode()).isZero();
    } finally {
      for (Socket waiting : queue) {
        waiting.close();
      }
    }
  }

  @Test
  void aNodeIsFoundAtAnAddressOfTheSettingsAndCannotBeDeclaredAbsent() throws IOException {
    Member moved = member(2, other.says(ScriptedNodes.leading(2, 9)).url());
    KeptRecord node =
        KeptRecord.of(record(self, member(2, ScriptedNodes.nobody())))
            .configuredWith(moved.address());

    assertRefused(node, "still running: http://", YES, "--not-a-member", moved.address());
  }

  @Test
  void theNodeMustNotRunOnAnotherDirectoryEither() throws IOException {
    Member twin = member(1, other.says(ScriptedNodes.leading(1, 9)).url());

    assertRefused(
        KeptRecord.of(record(twin, member(2, ScriptedNodes.nobody()))), twin.address(), YES);
  }

  @Test
  void theTermIsAboveTheGivenOneAndGrowsWithTheClock() throws IOException {
    KeptRecord node = KeptRecord.of(record(self, member(2, ScriptedNodes.nobody())));
    long seconds = Math.max(0, Instant.now().getEpochSecond() - ForcedCluster.FIRST_SECOND);

    assertThat(force(node, YES, "--term-above", "-1").exitCode()).isEqualTo(2);
    assertRefused(node, "no term is left after 2147483647", YES, "--term-above", "2147483647");
    assertThat(force(node, YES, "--term-above", "500000000").exitCode()).isZero();
    assertThat(node.load().orElseThrow().term()).isBetween(500_000_000 + seconds, 1L << 31);
  }

  @Test
  void aRecordWithoutMembersNeedsOneStartFirst() {
    assertRefused(KeptRecord.of(PersistentState.ofTermAndVote(3, 2)), "start the node once", YES);
  }
}
