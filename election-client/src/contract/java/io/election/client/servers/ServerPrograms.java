package io.election.client.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and starts the programs of servers. */
public final class ServerPrograms {

  private ServerPrograms() {}

  /** Looks on the path, and where Debian keeps servers. */
  static Optional<Path> find(String name) {
    return Stream.concat(Stream.of(System.getenv("PATH").split(":", -1)), Stream.of("/usr/sbin"))
        .map(path -> Path.of(path, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Starts a server with a new log, and waits until that has this text. */
  public static Process start(List<String> command, Path log, String ready) throws IOException {
    Files.deleteIfExists(log);
    Process server = LocalHost.start(command, log);
    LocalHost.await(() -> !server.isAlive() || text(log).contains(ready));
    if (!server.isAlive()) {
      throw new IOException(String.join(" ", command) + ": " + text(log));
    }
    return server;
  }

  private static String text(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
