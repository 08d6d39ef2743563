package io.election.client.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PostgreSQL server of the tests' own, on the loopback interface and in a temporary directory. It
 * refuses to run as root, so root starts it as another user.
 */
public final class PostgreSql implements AutoCloseable {

  private static final List<Path> INSTALLED =
      List.of(Path.of("/usr/lib/postgresql"), Path.of("/usr/pgsql"), Path.of("/opt/postgresql"));

  private final Path programs;
  private final Path directory;
  private final int port;

  private PostgreSql(Path programs) throws IOException {
    this.programs = programs;
    this.directory = Files.createTempDirectory("election-postgresql-");
    this.port = LocalHost.freePorts(1).get(0);
    if (isRoot()) {
      run("chown", "postgres", directory.toString());
    }
  }

  /** Where its programs are; empty where it is not installed. */
  public static Optional<Path> programs() {
    for (Path installed : INSTALLED) {
      try (Stream<Path> versions = Files.list(installed)) {
        Optional<Path> newest =
            versions
                .map(version -> version.resolve("bin"))
                .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                .max(Comparator.naturalOrder());
        if (newest.isPresent()) {
          return newest;
        }
      } catch (IOException notThere) {
        // Perhaps in the next place.
      }
    }
    return Optional.empty();
  }

  public static PostgreSql start(Path programs) throws IOException {
    PostgreSql server = new PostgreSql(programs);
    server.runAsUser(
        "initdb",
        "-D",
        server.data(),
        "-U",
        "election",
        "--auth=trust",
        "--no-sync",
        "--encoding=UTF8",
        "--locale=C");
    server.start();
    return server;
  }

  /** Starts a copy that has each change before this one confirms it. */
  public PostgreSql synchronousStandby() throws IOException {
    PostgreSql standby = new PostgreSql(programs);
    standby.runAsUser(
        "pg_basebackup",
        "-d",
        address(),
        "-D",
        standby.data(),
        "-R",
        "--checkpoint=fast",
        "--no-sync");
    standby.start();
    ask("ALTER SYSTEM SET synchronous_standby_names = '*'");
    ask("SELECT pg_reload_conf()");
    LocalHost.await(() -> ask("SELECT sync_state FROM pg_stat_replication").equals("sync"));
    return standby;
  }

  /** Makes a standby the primary. */
  public void promote() {
    runAsUser("pg_ctl", "-D", data(), "-w", "promote");
  }

  /** The result of one statement. */
  public String ask(String statement) {
    return runAsUser("psql", "-XAt", "-d", address(), "-c", statement).strip();
  }

  /** The lines that it has logged so far. */
  public List<String> log() throws IOException {
    return Files.readAllLines(directory.resolve("log"), StandardCharsets.ISO_8859_1);
  }

  private String address() {
    return "postgresql://election@127.0.0.1:" + port + "/postgres";
  }

  public int port() {
    return port;
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private String data() {
    return directory.resolve("data").toString();
  }

  public void start() {
    runAsUser(
        "pg_ctl",
        "-D",
        data(),
        "-w",
        "-l",
        directory.resolve("log").toString(),
        "-o",
        "-c listen_addresses=127.0.0.1 -c fsync=off -p %d -k %s".formatted(port, directory),
        "start");
  }

  /** As in a crash. */
  public void stop() {
    runAsUser("pg_ctl", "-D", data(), "-w", "-m", "immediate", "stop");
  }

  /** As after a crash. */
  public void restart() {
    stop();
    start();
  }

  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:%d/%s?user=election".formatted(port, database);
  }

  private String runAsUser(String program, String... arguments) {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    return run(command.toArray(String[]::new));
  }

  private String run(String... command) {
    try {
      Path output = directory.resolveSibling(directory.getFileName() + ".txt");
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      int status = process.waitFor();
      String said = Files.readString(output);
      Files.delete(output);
      if (status != 0) {
        throw new IllegalStateException(String.join(" ", command) + ": " + said);
      }
      return said;
    } catch (IOException unusable) {
      throw new UncheckedIOException(unusable);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    if (Files.exists(Path.of(data(), "postmaster.pid"))) {
      stop();
    }
    LocalHost.delete(directory);
  }
}
