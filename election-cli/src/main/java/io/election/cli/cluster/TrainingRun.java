package io.election.cli.cluster;

import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.client.NodeAccess;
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
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Lets two nodes and some commands do what they usually do, and archives the classes that they
 * load.
 */
final class TrainingRun {

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Path jar;
  private final Path directory;
  private final List<Path> classLists = new ArrayList<>();
  private final List<Process> processes = new ArrayList<>();
  private final long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();

  /**
   * @param directory empty; everything is written there
   */
  TrainingRun(Path jar, Path directory) {
    this.jar = jar;
    this.directory = directory;
  }

  /**
   * @throws CommandFailure if the nodes or this Java cannot do it
   */
  Path archive() throws IOException, InterruptedException {
    try {
      train();
      Path list = Files.write(directory.resolve("all.classes"), loadedClasses());
      Path archive = directory.resolve("node.jsa");
      if (java(List.of(
                  "-Xshare:dump",
                  "-XX:SharedClassListFile=" + list,
                  "-XX:SharedArchiveFile=" + archive,
                  "-cp",
                  jar.toString()))
              .waitFor()
          != 0) {
        throw failure("this Java makes no archive of classes");
      }
      return archive;
    } finally {
      processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  private void train() throws IOException, InterruptedException {
    List<String> addresses = freeAddresses();
    List<Process> nodes = List.of(node(1, addresses), node(2, addresses));
    List<URI> urls = addresses.stream().map(address -> URI.create("http://" + address)).toList();
    while (Survey.of(urls, NodeAccess.ANONYMOUS).leader().isEmpty()) {
      if (System.nanoTime() > deadlineNanos || !nodes.stream().allMatch(Process::isAlive)) {
        throw failure("the two nodes elected no leader");
      }
      Thread.sleep(PAUSE.toMillis());
    }
    // Whatever comes of these, their classes are loaded.
    await(election("transfer", "--url=" + urls.get(0), "--url=" + urls.get(1)));
    await(election("status", "--url=" + urls.get(0)));
    for (Process node : nodes) {
      node.destroy();
      await(node);
    }
  }

  private static List<String> freeAddresses() throws IOException {
    InetAddress loopback = InetAddress.getByName("127.0.0.1");
    try (ServerSocket one = new ServerSocket(0, 1, loopback);
        ServerSocket other = new ServerSocket(0, 1, loopback)) {
      return List.of("127.0.0.1:" + one.getLocalPort(), "127.0.0.1:" + other.getLocalPort());
    }
  }

  private Process node(int id, List<String> addresses) throws IOException {
    return election(
        "-Dnode.id=" + id,
        "-Delection.members.1=" + addresses.get(0),
        "-Delection.members.2=" + addresses.get(1),
        "-Dnode.stop-with=" + ProcessHandle.current().pid());
  }

  private Process election(String... arguments) throws IOException {
    Path list = directory.resolve(classLists.size() + ".classes");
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
        .retainAll(Set.of("PATH", "LD_LIBRARY_PATH", "LANG", "LC_ALL", "LC_CTYPE"));
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private void await(Process process) throws InterruptedException {
    if (!process.waitFor(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      throw failure("a node or a command did not end");
    }
  }

  /**
   * Each list numbers its classes in its own way; only other class loaders would need the numbers.
   */
  private Set<String> loadedClasses() throws IOException {
    Set<String> classes = new LinkedHashSet<>();
    for (Path list : classLists) {
      Files.readAllLines(list).stream()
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
