package io.election.engines;

import io.election.fixtures.servers.LocalHost;
import java.nio.file.Path;
import java.util.List;

/** An H2 server on loopback, which keeps its port and its data through a restart. */
final class H2Server implements AutoCloseable {

  private final int port = LocalHost.freePorts(1).get(0);
  private final List<String> command;
  private final Path folder;
  private int starts;
  private LoggedProcess process;

  /** Starts it, and waits until it listens. */
  H2Server(Path jar, Path folder) {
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
    this.folder = folder;
    start();
  }

  String url() {
    return "jdbc:h2:tcp://127.0.0.1:" + port + "/orders";
  }

  void start() {
    process = new LoggedProcess(command, folder.resolve("database-" + ++starts + ".txt"));
    process.await(() -> process.output().contains("server running"));
  }

  void stop() throws InterruptedException {
    process.stop();
  }

  @Override
  public void close() {
    process.close();
  }
}
