package io.election.client.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** PgBouncer in transaction mode before a {@link PostgreSql}, on the loopback interface. */
public final class PgBouncer implements AutoCloseable {

  private final Path directory = Files.createTempDirectory("election-pgbouncer-");
  private final int port = LocalHost.freePorts(1).get(0);
  private final Process process;

  /** Starts it. Successive transactions of a client go to different sessions of the server. */
  public PgBouncer(Path program, PostgreSql server) throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path settings = directory.resolve("pgbouncer.ini");
    Files.write(
        settings,
        List.of(
            "[databases]",
            "* = host=127.0.0.1 user=election port=" + server.port(),
            "[pgbouncer]",
            "listen_addr = 127.0.0.1",
            "listen_port = " + port,
            "unix_socket_dir =",
            "auth_type = any",
            "pool_mode = transaction",
            "server_round_robin = 1",
            "ignore_startup_parameters = extra_float_digits"));
    List<String> command = new ArrayList<>(List.of(program.toString(), settings.toString()));
    if (System.getProperty("user.name").equals("root")) {
      command.add(1, "--user=postgres");
    }
    process = ServerPrograms.start(command, directory.resolve("log"), "process up");
  }

  /** Where its program is; empty where it is not installed. */
  public static Optional<Path> program() {
    return ServerPrograms.find("pgbouncer");
  }

  public int port() {
    return port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    LocalHost.delete(directory);
  }
}
