package io.election.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.fixtures.servers.LocalHost;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command lines of the measured programs, and of the tools that look at them. */
final class Programs {

  /** The script {@code run} starts a benchmark in the directory of this module. */
  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  static final Path JAR = ROOT.resolve("distribution/node.jar");
  static final Path CLASS_ARCHIVE = JAR.resolveSibling("node.jsa");

  /** The JVM flags of {@code election cluster}. */
  static final List<String> SMALL_HEAP =
      List.of(
          "@"
              + ROOT.resolve(
                  "tools/election-cli/src/main/resources/io/election/cli/cluster/small-node.args"));

  private Programs() {}

  static void require(Path file, String remedy) {
    if (!Files.exists(file)) {
      throw new BenchmarkOptions.Unusable(file + " is missing: " + remedy);
    }
  }

  static void require(String program) {
    if (!LocalHost.has(program)) {
      throw new BenchmarkOptions.Unusable(program + " is not on the path");
    }
  }

  static String ofJdk(String program) {
    return Path.of(System.getProperty("java.home"), "bin", program).toString();
  }

  /** A node from a jar. The settings are of the form {@code key=value}. */
  static ProcessCluster.Launcher node(Path jar, List<String> flags, List<String> settings) {
    require(jar, "run `mvn -DskipTests package`");
    return member(flags, List.of("-jar", jar.toString()), settings);
  }

  /** A member without a framework, which has only our own jars on its class path. */
  static ProcessCluster.Launcher plainMember(List<String> flags, List<String> settings) {
    String path =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().normalize())
            .filter(entry -> entry.startsWith(ROOT))
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    return member(flags, List.of("-cp", path, PlainMember.class.getName()), settings);
  }

  private static ProcessCluster.Launcher member(
      List<String> flags, List<String> program, List<String> settings) {
    return (cluster, node) -> {
      List<String> command = new ArrayList<>(List.of(ofJdk("java")));
      command.addAll(flags);
      command.addAll(program);
      command.add("-Dnode.id=" + node);
      for (int member : ProcessCluster.NODES) {
        command.add("-Delection.members." + member + "=127.0.0.1:" + cluster.port(member));
      }
      settings.forEach(setting -> command.add("-D" + setting));
      return command;
    };
  }

  static ProcessCluster.Launcher etcd(int heartbeatMillis, int timeoutMillis, String... options) {
    require("etcd");
    return (cluster, node) -> {
      List<String> command =
          new ArrayList<>(
              List.of(
                  "etcd",
                  "--name=n" + node,
                  "--listen-client-urls=" + cluster.url(node),
                  "--advertise-client-urls=" + cluster.url(node),
                  "--listen-peer-urls=" + cluster.peerUrl(node),
                  "--initial-advertise-peer-urls=" + cluster.peerUrl(node),
                  "--initial-cluster="
                      + ProcessCluster.NODES.stream()
                          .map(member -> "n" + member + "=" + cluster.peerUrl(member))
                          .collect(Collectors.joining(",")),
                  "--heartbeat-interval=" + heartbeatMillis,
                  "--election-timeout=" + timeoutMillis));
      command.addAll(List.of(options));
      return command;
    };
  }

  /** Runs a program to its end, and returns the lines that it printed. */
  static List<String> output(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = process.inputReader(UTF_8)) {
      List<String> lines = output.lines().toList();
      process.waitFor();
      return lines;
    }
  }
}
