package io.election.client.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The machine on which tests start servers: its programs, ports and files. */
public final class LocalHost {

  private static final long PAUSE_NANOS = 20_000_000;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private LocalHost() {}

  /** Whether this program is on the path. */
  public static boolean has(String program) {
    return Stream.of(System.getenv("PATH").split(":"))
        .anyMatch(path -> Files.isExecutable(Path.of(path, program)));
  }

  /** Below those that the system gives to clients, so that a server can come back to its own. */
  public static List<Integer> freePorts(int count) {
    while (true) {
      int first = ThreadLocalRandom.current().nextInt(10_000, 15_000 - count);
      if (IntStream.range(first, first + count).allMatch(LocalHost::isFree)) {
        return IntStream.range(first, first + count).boxed().toList();
      }
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException inUse) {
      return false;
    }
  }

  /** The command for a small JVM like this one. */
  public static List<String> java(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of(arguments));
    return command;
  }

  /** What it prints is added to the log. */
  public static Process start(List<String> command, Path log) {
    try {
      return new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start();
    } catch (IOException unusable) {
      throw new UncheckedIOException(unusable);
    }
  }

  /** Sends a signal by its name: {@code STOP} freezes a process, and {@code CONT} thaws it. */
  public static void signal(String name, long process) throws IOException, InterruptedException {
    if (new ProcessBuilder("kill", "-" + name, process + "").start().waitFor() != 0) {
      throw new IOException("cannot signal process " + process);
    }
  }

  /** The body of the answer, whatever its status; empty if none comes within a second. */
  public static String page(int port, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Duration.ofSeconds(1))
            .build();
    return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .thenApply(HttpResponse::body)
        .exceptionally(away -> "")
        .join();
  }

  /** The sum of the series that begin like this expression, in a text for Prometheus. */
  public static long sum(String metrics, String series) {
    Pattern wanted = Pattern.compile(series);
    return Math.round(
        metrics
            .lines()
            .filter(line -> wanted.matcher(line).lookingAt())
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
            .sum());
  }

  /** Waits until it is so, or the time of the test is over. */
  public static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(PAUSE_NANOS);
      if (Thread.currentThread().isInterrupted()) {
        throw new AssertionError("the time of the test is over");
      }
    }
  }

  /** With everything in it. */
  public static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException unusable) {
      throw new UncheckedIOException(unusable);
    }
  }
}
