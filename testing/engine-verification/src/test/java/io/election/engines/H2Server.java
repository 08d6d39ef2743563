package io.election.engines;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.ServerPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An H2 server on loopback, which keeps its port and its data through a restart. */
final class H2Server implements AutoCloseable {

  private final int port = LocalHost.freePorts(1).get(0);
  private final List<String> command;
  private final Path log;
  private Process process;

  /** Starts it, and waits until it listens. */
  H2Server(Path jar, Path folder) throws IOException {
    command =
        LocalHost.java(
            "-Dh2.bindAddress=127.0.0.1",
            "-cp",
            jar.toString(),
            "org.h2.tools.Server",
            "-tcp",
            "-tcpPort",
            Integer.toString(port),
            "-baseDir",
            folder.toString(),
            "-ifNotExists");
    log = folder.resolve("database.txt");
    start();
  }

  String url() {
    return "jdbc:h2:tcp://127.0.0.1:" + port + "/orders";
  }

  void start() throws IOException {
    process = ServerPrograms.start(command, log, "server running");
  }

  void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
