package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes whose members change while they run, by the commands of the guide (C1 to C11). */
@Tag("long")
class MembersIT {

  @TempDir private Path directory;

  private final List<Integer> ports = Ports.consecutive(4);
  @AutoClose private final NodeProcesses running = new NodeProcesses();

  private void start(int id, String... more) {
    running.put(
        id,
        NodeJar.run(
            directory, Stream.of(settings(id), more).flatMap(Stream::of).toArray(String[]::new)));
  }

  /** The files list the first three members, and the node itself. */
  private String[] settings(int id) {
    return NodeJar.node(
        id,
        ports.subList(0, Math.max(3, id)),
        "-Dquarkus.profile=h2",
        "-Delection.timeout.min=2s",
        "-Delection.timeout.max=4s");
  }

  private String members(Object... words) {
    List<String> line = new ArrayList<>(List.of("members"));
    Stream.of(words).map(String::valueOf).forEach(line::add);
    running.keySet().forEach(id -> line.addAll(List.of("--url", "http://" + address(id))));
    return done(NodeJar.run(directory, line.toArray(String[]::new)));
  }

  private static String done(LoggedProcess command) {
    assertThat(command.exitCode()).as(command.errors()).isZero();
    return command.output();
  }

  private String address(int id) {
    return "127.0.0.1:" + ports.get(id - 1);
  }

  @Test
  void machinesAreReplacedAndRemovedAndAtLastAMajorityIsLost() throws IOException {
    List.of(1, 2, 3).forEach(this::start);
    int leader = leaderOfAll();

    int dead = anyBut(leader);
    running.remove(dead).kill();
    start(4, "-Delection.join=" + address(leader));
    assertThat(members("replace", dead, "4=" + address(4)))
        .contains("node 4 is a voter; the majority is 3 of 4 voters")
        .contains("node %d was removed; the majority is 2 of 3 voters".formatted(dead));

    int lost = anyBut(4, leaderOfAll());
    killAndEmpty(lost);
    start(lost);
    running.get(lost).awaitOutput(": it votes");

    int removed = leaderOfAll();
    assertThat(members("remove", removed))
        .contains("node %d leads and hands over".formatted(removed))
        .contains("node %d was removed; the majority is 2 of 2 voters".formatted(removed));
    running.remove(removed).kill();

    beginAnewWith(leaderOfAll());
  }

  /** Of two members one is gone for good, so nobody can lead. */
  private void beginAnewWith(int left) throws IOException {
    int gone = anyBut(left);
    killAndEmpty(gone);
    running.remove(left).kill();

    String[] force = {"members", "force-new-cluster", "--yes-i-lose-the-other-members"};
    String[] command = Stream.of(settings(left), force).flatMap(Stream::of).toArray(String[]::new);
    LoggedProcess forced = NodeJar.run(directory, command);
    assertThat(done(forced))
        .contains("node %d is a new cluster now, without node %d".formatted(left, gone));
    assertThat(forced.errors()).isEmpty();

    start(left);
    assertThat(leaderOfAll()).isEqualTo(left);
    start(gone, "-Delection.join=" + address(left));
    assertThat(members("add", gone + "=" + address(gone))).contains("of 2 voters");
  }

  /** Terms fall with a disk, so who has seen them before is no judge any more. */
  private int leaderOfAll() {
    return new ClusterObserver(ports).awaitAgreement(running).nodeId();
  }

  private int anyBut(Integer... some) {
    return running.keySet().stream()
        .filter(id -> !List.of(some).contains(id))
        .findFirst()
        .orElseThrow();
  }

  private void killAndEmpty(int id) throws IOException {
    running.remove(id).kill();
    LocalHost.delete(directory.resolve("data").resolve("node-" + id));
  }
}
