package io.election.member;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeException;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Members in this JVM. Their timeouts are short, so tests must allow for another leader. */
final class LocalMembers implements AutoCloseable {

  private final List<Integer> ports = Ports.consecutive(4);
  private final List<ElectionNode> nodes = new ArrayList<>();
  private final Path directory;

  LocalMembers(Path directory) {
    this.directory = directory;
  }

  int port(int slot) {
    return ports.get(slot - 1);
  }

  String address(int slot) {
    return "127.0.0.1:" + port(slot);
  }

  /** The addresses are those of the members 1, 2 and so on. */
  ElectionNode.Builder builder(int id, String... addresses) {
    return ElectionNode.builder(id)
        .members(
            IntStream.range(0, addresses.length)
                .mapToObj(index -> (index + 1) + "=" + addresses[index])
                .collect(Collectors.joining(",")))
        .dataDirectory(directory)
        .set("election.warm-up", "false")
        .set("election.release-on-shutdown", "false")
        .set("election.heartbeat-interval", "40ms")
        .set("election.timeout.min", "250ms")
        .set("election.timeout.max", "350ms");
  }

  Path secret() throws IOException {
    Path file = directory.resolve("secret");
    return Files.exists(file) ? file : Files.writeString(file, "0123456789abcdef");
  }

  ElectionNode start(ElectionNode.Builder builder) {
    ElectionNode node = builder.start();
    nodes.add(node);
    return node;
  }

  interface Order {
    void send() throws NodeException;
  }

  /**
   * Repeats an order until it has its effect. A refusal of the caller or the path fails at once.
   */
  static void until(BooleanSupplier effect, Order order) {
    await(
        "the order has its effect",
        () -> {
          try {
            order.send();
          } catch (NodeException failure) {
            assertThat(failure.problem())
                .as(failure.getMessage())
                .isNotIn(NodeException.Problem.LOGIN_REFUSED, NodeException.Problem.NOT_OFFERED);
          }
          return effect.getAsBoolean();
        });
  }

  @Override
  public void close() {
    nodes.forEach(ElectionNode::close);
  }
}
