package io.election.test;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the application of a {@code @QuarkusTest} or {@code @QuarkusIntegrationTest} a node as it
 * runs in production, but alone, so that it leads at once, whatever members the application lists.
 * It listens on a free port and keeps its record on disk, in a directory that is deleted
 * afterwards.
 *
 * <pre>{@code
 * @QuarkusIntegrationTest
 * @WithTestResource(RealNode.class)
 * class OrdersIT {}
 * }</pre>
 */
public class RealNode implements QuarkusTestResourceLifecycleManager {

  private @Nullable Path directory;

  @Override
  public Map<String, String> start() {
    try {
      directory = Files.createTempDirectory("election-test");
      String port = String.valueOf(freePort());
      return Map.of(
          "node.id",
          "1",
          "election.members.1",
          "127.0.0.1:" + port,
          "io.election.alone",
          "true",
          // Nobody is there to show certificates to, and the test speaks HTTP.
          "election.security.tls-configuration",
          "",
          "quarkus.http.test-port",
          port,
          "election.data-dir",
          directory.toString(),
          // Longer than it ever stands still on a busy machine, which would end its leadership.
          "election.timeout.min",
          "1m",
          "election.timeout.max",
          "2m");
    } catch (IOException failure) {
      throw new UncheckedIOException("no node can be started", failure);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void stop() {
    if (directory == null) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : deepestFirst) {
        Files.deleteIfExists(file);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException("what a test leaves behind cannot be deleted", failure);
    }
  }
}
