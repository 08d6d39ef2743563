package io.election.benchmarks;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The replicas of {@link LockLoadBenchmark} with the Election of one built checkout. */
final class LockLoadVersion {

  static final String CALLERS = "plain,spring,quarkus";

  private static final String CLASS_PATH = "testing/election-benchmarks/target/class-path.txt";

  private final Path checkout;
  private final LockLoadApplications applications;

  /** It builds its applications in the directory, when they are first needed. */
  LockLoadVersion(Path checkout, Path directory) throws IOException {
    this.checkout = checkout;
    if (!checkout.equals(Programs.ROOT)) {
      Programs.require(checkout.resolve(CLASS_PATH), "name a built checkout by its absolute path");
    }
    this.applications = new LockLoadApplications(directory, checkout);
  }

  String title() {
    return checkout.equals(Programs.ROOT) ? "this" : "other";
  }

  List<String> command(String caller, LockLoadServer server) throws IOException {
    // By default a full collection may leave dead objects, which would count as heap.
    List<String> command = LocalHost.java("-Xmx512m", "-XX:MarkSweepDeadRatio=0");
    if (caller.equals("plain")) {
      command.addAll(
          List.of(
              "-cp",
              classPath(),
              PlainLocks.class.getName(),
              server.address(),
              server.databaseUrl()));
      return command;
    }
    String url = server.databaseUrl();
    List<String> settings = new ArrayList<>(server.settings());
    Path jar;
    if (caller.equals("spring")) {
      jar = applications.spring();
      settings.addAll(List.of("spring.application.name=orders", "spring.datasource.url=" + url));
    } else {
      jar = applications.quarkus(url.split(":", -1)[1]);
      settings.addAll(
          List.of(
              "quarkus.datasource.jdbc.url=" + url,
              "quarkus.scheduler.start-mode=forced",
              "quarkus.http.host=127.0.0.1",
              "quarkus.http.port=" + Ports.free()));
    }
    settings.forEach(setting -> command.add("-D" + setting));
    command.addAll(List.of("-jar", jar.toString()));
    return command;
  }

  /**
   * Each checkout gets our libraries and test programs, and adds only its product. Each jar on the
   * class path can take heap, so a second set of libraries would count against the other version.
   */
  private String classPath() throws IOException {
    String own = System.getProperty("java.class.path");
    String its =
        checkout.equals(Programs.ROOT) ? own : Files.readString(checkout.resolve(CLASS_PATH));
    Path root = checkout.toRealPath();
    return Stream.concat(
            entries(own).filter(entry -> !isProduct(entry, Programs.ROOT)),
            entries(its).filter(entry -> isProduct(entry, root)))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static Stream<Path> entries(String classPath) {
    return Stream.of(classPath.strip().split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().normalize());
  }

  private static boolean isProduct(Path entry, Path checkout) {
    return entry.startsWith(checkout) && !entry.startsWith(checkout.resolve("testing"));
  }
}
