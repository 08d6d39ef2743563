package io.election.process;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The jar under test. */
public final class NodeJar {

  public static final Path PATH =
      Path.of(System.getProperty("node.jar", "node.jar")).toAbsolutePath();

  /**
   * Java as tests start it: many of them, on few processors and in little memory. Those in
   * different network namespaces have the same process ids, by which a JVM would name its file of
   * counters, and say on its output that it cannot.
   */
  public static final List<String> SMALL_JVM =
      List.of(
          LocalHost.jdk("java"),
          "-Xms32m",
          "-Xmx48m",
          "-Xss256k",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          "-Xshare:auto");

  /** Whether this run gives all nodes BoringSSL. */
  static final boolean HAS_NATIVE_TLS = Boolean.getBoolean("native.tls");

  private NodeJar() {}

  /** {@code java -jar node.jar ARGUMENTS} in this directory. */
  public static LoggedProcess run(Path directory, String... arguments) {
    return run(directory, Map.of(), List.of(), arguments);
  }

  /** The same with more in its environment, and with options of the JVM. */
  public static LoggedProcess run(
      Path directory, Map<String, String> environment, List<String> jvm, String... arguments) {
    return LoggedProcess.start(directory, environment, command(jvm, arguments));
  }

  /**
   * The same for a reader who goes away once he has read who leads, as {@code head -1} does. A node
   * that is busy may not answer in time; then nothing was read.
   */
  static LoggedProcess readOnce(Path directory, String... arguments) {
    String script = "until \"$@\" | grep -m 1 leads; do :; done";
    List<String> all = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    all.addAll(command(List.of(), arguments));
    return LoggedProcess.start(directory, Map.of(), all);
  }

  /** The same as a command for whoever starts it in a way of his own. */
  public static List<String> command(List<String> jvm, String... arguments) {
    boolean isNode = Stream.of(arguments).allMatch(argument -> argument.startsWith("-D"));
    String archive = isNode ? ClassDataArchive.option() : ClassDataArchive.optionOfCommands();
    // The probation could delay each first leader by ten seconds.
    Stream<String> own =
        isNode ? Stream.of(archive, "-Delection.warm-up=false") : Stream.of(archive);
    String nativeTls = "-Delection.security.native-tls=";
    if (isNode
        && HAS_NATIVE_TLS
        && Stream.of(arguments).noneMatch(argument -> argument.startsWith(nativeTls))) {
      own = Stream.concat(own, Stream.of(nativeTls + true));
    }
    return withoutArchive(Stream.concat(own, jvm.stream()).toList(), arguments);
  }

  static List<String> withoutArchive(List<String> jvm, String... arguments) {
    List<String> all = new ArrayList<>(SMALL_JVM);
    all.addAll(jvm);
    all.addAll(List.of("-jar", PATH.toString()));
    all.addAll(List.of(arguments));
    return all;
  }

  /** The setting by which nodes with an odd id use {@code stream}, and the others {@code rest}. */
  static String mixedTransports(int id) {
    return "election.transport=" + (id % 2 == 1 ? "stream" : "rest");
  }

  /** The arguments of one node of a cluster on these ports, whose ids are 1, 2, … */
  public static String[] node(int id, List<Integer> ports, String... more) {
    Stream<String> members =
        Stream.iterate(1, member -> member <= ports.size(), member -> member + 1)
            .map(member -> "-Delection.members." + member + "=127.0.0.1:" + ports.get(member - 1));
    return Stream.of(Stream.of("-Dnode.id=" + id), members, Stream.of(more))
        .flatMap(arguments -> arguments)
        .toArray(String[]::new);
  }
}
