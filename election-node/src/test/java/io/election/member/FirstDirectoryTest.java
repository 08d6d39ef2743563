package io.election.member;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule B8 on real members. Node 3 misses the founding, and node 1 never sees it. */
class FirstDirectoryTest {
  private static final String FILE = ".node-3.first-directory";

  @TempDir private Path data;
  @TempDir private Path removed;
  private final Map<Integer, ElectionNode> running = new HashMap<>();
  private LocalMembers members;

  @BeforeEach
  void choosePorts() {
    members = new LocalMembers(data);
  }

  @AfterEach
  void stopAll() {
    members.close();
  }

  @Test
  void aLostDirectoryVotesOnlyAfterALeaderHasAdmittedItsSuccessor() throws IOException {
    long token = electWithoutTheFirst();
    remove(3);

    start(builder(1), builder(3));
    await("node 3 has the list", () -> status(3).configuration().birth() != 0);

    assertThat(Objects.requireNonNull(status(3).impediment()).detail())
        .contains("could repeat a token", "that is down", members.address(1), members.address(2));

    start(builder(2));
    await("node 3 votes", () -> isNamed(1) && isNamed(3) && status(3).impediment() == null);
    running.remove(2).close();
    assertThat(awaitToken()).isGreaterThan(token);
  }

  @Test
  void bootstrapTrueLetsTheSuccessorVote() throws IOException {
    electWithoutTheFirst();
    remove(3);

    start(builder(1), builder(3).set("election.bootstrap", "true"));

    assertThat(awaitToken()).isPositive();
  }

  @Test
  void theFileHindersNoLaterCluster() throws IOException {
    electWithoutTheFirst();
    String earlier = Files.readString(data.resolve(FILE));
    for (int id = 1; id <= 3; id++) {
      remove(id);
    }

    electWithoutTheFirst();

    assertThat(data.resolve(FILE)).content().isNotEqualTo(earlier);
  }

  @Test
  void aFileThatCannotBeWrittenIsIgnored() throws IOException {
    Files.createDirectory(data.resolve(FILE));

    assertThat(electWithoutTheFirst()).isPositive();
  }

  @Test
  void aDamagedFileIsReplaced() throws IOException {
    Files.writeString(data.resolve(FILE), "00000000000000ff\n00");

    electWithoutTheFirst();

    assertThat(Files.readAllLines(data.resolve(FILE)))
        .hasSize(2)
        .allMatch(line -> line.length() == 16);
  }

  /** Leaves all nodes stopped, and returns the last token. */
  private long electWithoutTheFirst() {
    start(builder(1), builder(2));
    await(
        "both founders have marked their directories",
        () ->
            Stream.of(1, 2)
                .allMatch(id -> Files.exists(data.resolve("node-" + id + "/election.founded"))));
    running.remove(1).close();
    start(builder(3));
    long token = awaitToken();
    running.values().forEach(ElectionNode::close);
    running.clear();
    return token;
  }

  /** Waits for a leader whose list names the directory of node 3. */
  private long awaitToken() {
    long[] token = {0};
    await(
        "a node leads",
        () -> {
          running.keySet().stream()
              .map(this::status)
              .filter(ElectionStatus::isLeader)
              .forEach(leader -> token[0] = leader.term());
          return token[0] > 0 && isNamed(3);
        });
    return token[0];
  }

  private boolean isNamed(int atNode) {
    return status(atNode).configuration().birth() != 0
        && status(atNode).configuration().neverJoined().isEmpty();
  }

  private ElectionStatus status(int id) {
    return Objects.requireNonNull(running.get(id)).monitor().status();
  }

  private ElectionNode.Builder builder(int id) {
    return members.builder(id, members.address(1), members.address(2), members.address(3));
  }

  private void start(ElectionNode.Builder... builders) {
    for (ElectionNode.Builder builder : builders) {
      ElectionNode node = members.start(builder);
      running.put(node.monitor().status().nodeId(), node);
    }
  }

  private void remove(int id) throws IOException {
    Files.move(data.resolve("node-" + id), removed.resolve("node-" + id));
  }
}
