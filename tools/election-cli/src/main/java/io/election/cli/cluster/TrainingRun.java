package io.election.cli.cluster;

import io.election.api.internal.OperatingSystem;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.client.NodeAccess;
import io.election.client.NodeStatus;
import io.election.client.Survey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Lets three nodes and some commands do what they usually do, and archives the classes that they
 * load.
 */
final class TrainingRun {

  /** For each step, since most of them start a JVM. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Path jar;
  private final Path directory;
  private final List<Path> classesOfNodes = new ArrayList<>();
  private final List<Path> classesOfCommands = new ArrayList<>();
  private final List<Process> processes = new ArrayList<>();

  /**
   * @param directory empty; everything is written there
   */
  TrainingRun(Path jar, Path directory) {
    this.jar = jar;
    this.directory = directory;
  }

  /** A process has all of its archive in memory, so nodes and commands do not share one. */
  record Archives(Path ofNodes, Path ofCommands) {}

  /**
   * @throws CommandFailure if the nodes or this Java cannot do it
   */
  Archives archives() throws IOException, InterruptedException {
    try {
      train();
      // No -XX:+AOTClassLinking: Java refuses such an archive beside the --add-opens of plug-ins.
      return new Archives(dump("nodes", classesOfNodes), dump("commands", classesOfCommands));
    } finally {
      processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  private Path dump(String name, List<Path> classLists) throws IOException, InterruptedException {
    Path list = Files.write(directory.resolve(name + ".classes"), merged(classLists));
    Path archive = directory.resolve(name + ".jsa");
    List<String> arguments =
        List.of(
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + list,
            "-XX:SharedArchiveFile=" + archive,
            "-cp",
            jar.toString());
    if (java(arguments).waitFor() != 0) {
      throw failure("this Java cannot build a class archive");
    }
    if (OperatingSystem.isWindows() && !archive.toFile().setWritable(true)) {
      throw failure("the archive stays read-only, so Windows could not replace it later");
    }
    return archive;
  }

  private void train() throws IOException, InterruptedException {
    List<String> addresses = freeAddresses();
    List<Process> nodes = new ArrayList<>();
    for (int id = 1; id <= addresses.size(); id++) {
      nodes.add(node(id, addresses));
    }
    List<URI> urls = addresses.stream().map(address -> URI.create("http://" + address)).toList();
    String url = "--url=" + urls.get(awaitLeader(nodes, urls) - 1);
    // Whatever comes of these, their classes are loaded.
    await("the command transfer", election(classesOfCommands, "transfer", url));
    await("the command status", election(classesOfCommands, "status", url));
    await("the killed node", nodes.remove(awaitLeader(nodes, urls) - 1).destroyForcibly());
    awaitLeader(nodes, urls);
    for (Process node : nodes) {
      node.destroy();
      await("a node that got SIGTERM", node);
    }
  }

  private int awaitLeader(List<Process> nodes, List<URI> urls) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
    while (System.nanoTime() < deadlineNanos && nodes.stream().allMatch(Process::isAlive)) {
      Optional<Integer> leader =
          Survey.of(urls, NodeAccess.ANONYMOUS).leader().map(NodeStatus::nodeId);
      if (leader.isPresent()) {
        return leader.get();
      }
      Thread.sleep(PAUSE.toMillis());
    }
    throw failure("the nodes elected no leader");
  }

  private static List<String> freeAddresses() throws IOException {
    InetAddress loopback = InetAddress.getByName("127.0.0.1");
    try (ServerSocket first = new ServerSocket(0, 1, loopback);
        ServerSocket second = new ServerSocket(0, 1, loopback);
        ServerSocket third = new ServerSocket(0, 1, loopback)) {
      return Stream.of(first, second, third)
          .map(socket -> "127.0.0.1:" + socket.getLocalPort())
          .toList();
    }
  }

  private Process node(int id, List<String> addresses) throws IOException {
    return election(
        classesOfNodes,
        "-Dnode.id=" + id,
        "-Delection.members.1=" + addresses.get(0),
        "-Delection.members.2=" + addresses.get(1),
        "-Delection.members.3=" + addresses.get(2),
        "-Dnode.stop-with=" + ProcessHandle.current().pid());
  }

  private Process election(List<Path> classLists, String... arguments) throws IOException {
    Path list = directory.resolve(processes.size() + ".classes");
    classLists.add(list);
    List<String> all =
        new ArrayList<>(
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:DumpLoadedClassList=" + list,
                "-jar",
                jar.toString()));
    all.addAll(List.of(arguments));
    return java(all);
  }

  private Process java(List<String> arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(NodeLauncher.java(), "-XX:+UseSerialGC", "-Xmx256m")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    builder.command().addAll(arguments);
    // The environment may name a real cluster and its data, which these nodes must not touch.
    builder
        .environment()
        .keySet()
        .retainAll(Set.of("PATH", "LD_LIBRARY_PATH", "LANG", "LC_ALL", "LC_CTYPE", "TEMP", "TMP"));
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private void await(String name, Process process) throws InterruptedException {
    if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      throw failure(name + " did not end within " + PATIENCE.toSeconds() + " s");
    }
  }

  /**
   * Each list numbers its classes in its own way; only other class loaders would need the numbers.
   */
  private static Set<String> merged(List<Path> classLists) throws IOException {
    Set<String> classes = new LinkedHashSet<>();
    for (Path list : classLists) {
      String text = Files.readString(list);
      // The node that was killed may have left half a line.
      text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .filter(line -> !line.contains(" source: "))
          .map(line -> line.replaceFirst(" id: \\d+$", ""))
          .forEach(classes::add);
    }
    return classes;
  }

  private Path log() {
    return directory.resolve("log");
  }

  private CommandFailure failure(String what) {
    return new CommandFailure(
        ExitCode.ERROR,
        what
            + " ("
            + new LogTail(log(), 0).lastWords()
            + "); everything also works without the archive");
  }
}
