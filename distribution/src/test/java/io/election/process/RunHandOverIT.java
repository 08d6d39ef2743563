package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A leader hands over while {@code run} cannot answer: its program is gone first (rule R1). */
@Tag("long")
class RunHandOverIT {

  private static final List<LoggedProcess> NODES = new ArrayList<>();
  private static List<Integer> ports = List.of();

  @TempDir private static Path directory;

  private enum Fault {
    NONE,
    RUN_IS_FROZEN,
    LINK_IS_SILENT,
    PROXY_CLOSES
  }

  @BeforeAll
  static void startNodes() {
    ports = Ports.consecutive(2);
    for (int id = 1; id <= 2; id++) {
      NODES.add(
          NodeJar.run(
              directory,
              NodeJar.node(id, ports, "-Delection.timeout.min=6s", "-Delection.timeout.max=14s")));
    }
  }

  @AfterAll
  static void stopNodes() {
    NODES.forEach(LoggedProcess::close);
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void theProgramIsGoneWhenTheNextNodeLeads(Fault fault) throws Exception {
    int port =
        Patiently.await()
            .until(
                () -> ports.stream().filter(each -> succeeds("GET", each, "/leader")).findFirst(),
                Optional::isPresent)
            .orElseThrow();
    Path pid = directory.resolve(fault.name());
    String script = "trap '' TERM; echo $$ >" + pid + "; exec sleep 1000";
    try (Proxy proxy = new Proxy(port);
        LoggedProcess run =
            NodeJar.run(directory, "run", "--url", proxy.url(), "--", "sh", "-c", script)) {
      Patiently.await().until(() -> Files.exists(pid) && Files.size(pid) > 1);
      ProcessEnd program =
          ProcessEnd.of(
              ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow());
      switch (fault) {
        case NONE -> {}
        case RUN_IS_FROZEN -> run.signal("STOP");
        case LINK_IS_SILENT -> proxy.silent = true;
        case PROXY_CLOSES -> proxy.cut();
      }

      assertThat(succeeds("POST", port, "/election/resign")).as("handed over").isTrue();

      assertThat(program.runs()).as("the program runs beside the next leader").isFalse();
    }
  }

  private static boolean succeeds(String method, int port, String path) {
    List<String> curl = List.of("curl", "-fs", "-X", method, "http://127.0.0.1:" + port + path);
    return LoggedProcess.start(directory, Map.of(), curl).exitCode() == 0;
  }

  /** Passes bytes between {@code run} and its node. */
  private static final class Proxy implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean silent;

    private Proxy(int port) throws IOException {
      new Thread(() -> accept(port)).start();
    }

    private String url() {
      return "http://127.0.0.1:" + server.getLocalPort();
    }

    private void accept(int port) {
      try {
        while (true) {
          Socket client = server.accept();
          Socket node = new Socket(InetAddress.getLoopbackAddress(), port);
          sockets.addAll(List.of(client, node));
          new Thread(() -> pass(client, node)).start();
          new Thread(() -> pass(node, client)).start();
        }
      } catch (IOException closed) {
        // The proxy was cut or the test is over.
      }
    }

    private void pass(Socket from, Socket to) {
      byte[] bytes = new byte[8192];
      try {
        for (int read; (read = from.getInputStream().read(bytes)) >= 0; ) {
          if (!silent) {
            to.getOutputStream().write(bytes, 0, read);
          }
        }
        if (!silent) {
          to.close();
        }
      } catch (IOException closed) {
        // The proxy was cut or the test is over.
      }
    }

    private void cut() throws IOException {
      server.close();
      for (Socket socket : sockets) {
        socket.close();
      }
    }

    @Override
    public void close() throws IOException {
      cut();
    }
  }
}
