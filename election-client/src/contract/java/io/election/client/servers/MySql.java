package io.election.client.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A MariaDB or MySQL server of the tests' own, on the loopback interface and in a temporary
 * directory. The user {@code root} has no password.
 */
public final class MySql implements AutoCloseable {

  private final Path program;
  private final Path directory = Files.createTempDirectory("election-mysql-");
  private final int port = LocalHost.freePorts(1).get(0);
  private final List<String> options;
  private Process process;

  private MySql(Path program, List<String> initializer, String... ownOptions) throws IOException {
    this.program = program;
    this.options = new ArrayList<>(List.of(ownOptions));
    List<String> command = new ArrayList<>(initializer);
    command.addAll(1, sharedOptions());
    if (LocalHost.start(command, log()).onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + ": " + Files.readString(log()));
    }
    this.process = started();
  }

  /** Where MariaDB's server is; empty where it is not installed. */
  public static Optional<Path> mariaDbProgram() {
    return ServerPrograms.find("mariadbd");
  }

  /** Where MySQL's server is, by the variable {@code MYSQLD}: on the path it may be MariaDB's. */
  public static Optional<Path> mySqlProgram() {
    return Optional.ofNullable(System.getenv("MYSQLD")).map(Path::of).filter(Files::isExecutable);
  }

  public static MySql startMariaDb(Path program) throws IOException {
    return new MySql(
        program,
        List.of(
            "mariadb-install-db",
            "--auth-root-authentication-method=normal",
            "--skip-test-db",
            "--skip-name-resolve",
            "--innodb-log-file-size=8M",
            "--debug-no-sync"),
        "--innodb-log-file-size=8M",
        "--debug-no-sync");
  }

  public static MySql startMySql(Path program) throws IOException {
    return new MySql(
        program,
        List.of(program.toString(), "--initialize-insecure"),
        "--mysqlx=off",
        "--skip-log-bin");
  }

  private List<String> sharedOptions() {
    return List.of(
        "--no-defaults",
        "--datadir=" + directory.resolve("data"),
        "--user=" + System.getProperty("user.name"),
        // A commit reaches the operating system, so it outlasts the process.
        "--innodb-flush-log-at-trx-commit=2");
  }

  private Process started() throws IOException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(sharedOptions());
    command.addAll(options);
    command.add("--bind-address=127.0.0.1");
    command.add("--port=" + port);
    command.add("--socket=" + directory.resolve("socket"));
    return ServerPrograms.start(command, log(), "ready for connections");
  }

  private Path log() {
    return directory.resolve("log");
  }

  public int port() {
    return port;
  }

  /** As after a crash. */
  public void restart() {
    process.destroyForcibly().onExit().join();
    try {
      process = started();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    LocalHost.delete(directory);
  }
}
