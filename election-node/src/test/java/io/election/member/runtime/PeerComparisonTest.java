package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Leader;
import io.election.api.Member;
import io.election.api.Role;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Rule E4 on node 2. The test says what time it is, and what each address answers. */
class PeerComparisonTest {

  private static final CompletionStage<Optional<Boolean>> DIFFERS =
      CompletableFuture.completedStage(Optional.of(false));
  private static final CompletionStage<Optional<Boolean>> REFUSES =
      CompletableFuture.failedStage(new ConnectException());

  private final Map<String, CompletionStage<Optional<Boolean>>> answers = new HashMap<>();
  private final List<Member> files = new ArrayList<>();
  private final List<Member> members = new ArrayList<>(List.of(member(1), member(2), member(3)));
  private final PeerComparison comparison = new PeerComparison(new Transport(), files);
  private Duration uptime = Duration.ZERO;
  private int leader = 1;
  private int down;

  private final class Transport implements PeerTransport {

    @Override
    public CompletionStage<Optional<Boolean>> hasSameLogins(Member peer) {
      return answers.getOrDefault(peer.host(), CompletableFuture.completedStage(Optional.of(true)));
    }

    @Override
    public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private static Member member(int id) {
    return new Member(id, "host-" + id, 7101);
  }

  private ElectionStatus status() {
    return new ElectionStatus(
        "test",
        2,
        leader == 2 ? Role.LEADER : Role.FOLLOWER,
        7,
        null,
        new Leader(String.valueOf(leader), "", 7, Instant.EPOCH),
        leader == 2,
        Duration.ZERO,
        leader != 2,
        false,
        "file",
        null,
        Configuration.first(members),
        members.stream()
            .map(
                each ->
                    new MemberStatus(
                        each.id(), each.address(), each.id() == 2, each.id() != down, null))
            .toList(),
        uptime);
  }

  private List<String> warningsAfter(int rounds) {
    for (int round = 0; round < rounds; round++) {
      comparison.look(status());
      uptime = uptime.plus(PeerComparison.INTERVAL);
    }
    return comparison.warnings(status());
  }

  @Test
  void otherLoginsAreReportedWhileTheyLast() {
    answers.put("host-3", DIFFERS);
    assertThat(warningsAfter(1))
        .singleElement()
        .asString()
        .startsWith("the logins of node 3 differ from those of nodes 1, 2,");

    answers.clear();
    assertThat(warningsAfter(1)).isEmpty();
  }

  @Test
  void witnessAndOlderVersionNeedNoWarning() {
    members.set(2, member(3).as(Member.Kind.WITNESS));
    answers.put("host-3", DIFFERS);
    answers.put("host-1", CompletableFuture.completedStage(Optional.empty()));

    assertThat(warningsAfter(3)).isEmpty();
  }

  /** Netty's timeout of a connection is a {@code ConnectException}. */
  @Test
  void droppedPacketsAreNoRefusal() {
    answers.put(
        "host-3", CompletableFuture.failedStage(new ConnectException("connection timed out")));

    assertThat(warningsAfter(3))
        .singleElement()
        .asString()
        .contains("no answer in time", "firewall")
        .doesNotContain("refused", "secrets");
  }

  @Test
  void voterThatOnlyTheLeaderReachesIsReportedAfterThreeCalls() {
    answers.put("host-3", REFUSES);
    assertThat(warningsAfter(2)).isEmpty();
    assertThat(warningsAfter(1))
        .singleElement()
        .asString()
        .contains("node 2 cannot call node 3", "connection refused");

    down = 3;
    assertThat(warningsAfter(1)).as("a member that is down is reported elsewhere").isEmpty();
  }

  @Test
  void voterThatAnswersAtTheAddressInTheFilesCanBeCalled() {
    files.add(new Member(3, "other-route", 7101));
    answers.put("host-3", REFUSES);

    assertThat(warningsAfter(9)).isEmpty();
  }

  @Test
  void leaderListsAnAddedMemberUntilItIsCompared() {
    leader = 2;
    warningsAfter(1);
    CompletableFuture<Optional<Boolean>> answer = new CompletableFuture<>();
    answers.put("host-4", answer);
    members.add(member(4));
    warningsAfter(1);
    assertThat(comparison.uncompared(status())).containsExactly(4);

    answer.complete(Optional.of(false));

    assertThat(comparison.uncompared(status())).isEmpty();
    assertThat(comparison.warnings(status())).hasSize(1);
  }
}
