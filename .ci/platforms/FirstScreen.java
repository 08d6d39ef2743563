package platforms;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Types the commands of the README's first screen, and checks what they do. */
public final class FirstScreen {

  private static final String ELECTION = "./election ";
  private static final String NODE = "java -jar distribution/node.jar ";
  private static final String POWER_CUT = "whether a vote survives a power cut";
  private static final Pattern LEADS = Pattern.compile("node \\d leads in term (\\d+)");
  private static final List<Program> STARTED = new ArrayList<>();

  private FirstScreen() {}

  public static void main(String[] arguments) throws Exception {
    System.out.println(System.getProperty("os.name") + ", Java " + Runtime.version());
    delete(Path.of("data"));
    try {
      switch (arguments[0]) {
        case "story" -> story();
        case "nodes" -> nodes();
        case "dev" -> dev();
        default -> throw new AssertionError("there is no step " + arguments[0]);
      }
    } finally {
      for (Program program : STARTED) {
        program.kill();
        System.out.println("$ " + program.command() + "\n" + program.output());
      }
    }
  }

  private static void story() throws Exception {
    Program cluster = start(ELECTION + "cluster --nodes 5");
    // The launcher builds the jar first.
    await("the cluster starts", 30, () -> cluster.says("starting 5 nodes"));
    awaitLeader(cluster, 5);
    check("the dashboard answers", status(1, "/") == 200);
    check("the build has made a class archive", !cluster.output().contains("class-data"));
    long term = 0;
    for (int running = 5; running > 2; running--) {
      awaitLeader(cluster, running);
      long earlier = term;
      await("the console shows a later term", () -> latestTerm(cluster) > earlier);
      term = latestTerm(cluster);
      killLeader(cluster);
    }
    await("two nodes are left", () -> answering("/election") == 2);
    for (int look = 0; look < 25; look++) {
      check("a minority has no leader", answering("/leader") == 0);
      Thread.sleep(200);
    }
    cluster.type("start all");
    awaitLeader(cluster, 5);
    long lost = term;
    await("the cluster recovers in a later term", () -> latestTerm(cluster) > lost);
    cluster.type("quit");
    check("quit succeeds", cluster.exitCode() == 0);
    check("quit stops all nodes", answering("/election") == 0);
  }

  /** The console refuses the command between two leaders, which a busy machine can cause. */
  private static void killLeader(Program cluster) throws Exception {
    long killed = cluster.count("was killed");
    for (int attempt = 0; cluster.count("was killed") == killed; attempt++) {
      check("the console finds a leader", attempt < 100);
      long answers = cluster.count("was killed|name a node by its id");
      Thread.sleep(500);
      cluster.type("kill leader");
      await(
          "the console answers", () -> cluster.count("was killed|name a node by its id") > answers);
    }
  }

  private static long latestTerm(Program cluster) throws IOException {
    return LEADS
        .matcher(cluster.output())
        .results()
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .max()
        .orElse(0);
  }

  private static void nodes() throws Exception {
    // The second start reads what a killed node has stored. It has the arguments of PowerShell.
    for (String id : List.of("-Dnode.id=", "-Dnode .id=")) {
      List<Program> nodes =
          List.of(
              start(NODE + id + "1 -Dquarkus.profile=file"),
              start(NODE + id + "2"),
              start(NODE + id + "3 -Dquarkus.profile=h2"));
      for (Program node : nodes) {
        await("each node knows a leader", () -> node.says("leads in term"));
        check("the node can sync its directory", node.count(POWER_CUT) == 0);
      }
      if (id.equals("-Dnode.id=")) {
        commands();
      } else {
        for (Program node : nodes) {
          check("the node has read its record", node.says("this is start 2"));
        }
      }
      for (Program node : nodes) {
        node.kill();
      }
    }
    for (String file : List.of("1/election.record", "2/election.record", "3/election.mv.db")) {
      check("there is data/node-" + file, Files.exists(Path.of("data/node-" + file)));
    }
  }

  private static void commands() throws Exception {
    await("status shows a leader", () -> start(ELECTION + "status").exitCode() == 0);
    // Its verdict on the timings depends on the load of this machine.
    Program doctor = start(ELECTION + "doctor");
    doctor.exitCode();
    check("doctor measures the disk", doctor.count("(ok|warn) +disk .*synced") > 0);
    Program run = start(ELECTION + "run --election job -- java -version");
    check("the exit code of run", run.exitCode() == 0);
    check("the output of run", run.count("Runtime Env") > 0);
  }

  private static void dev() throws Exception {
    Path source = Path.of("election-engine/src/main/java/io/election/engine/NodeState.java");
    String original = Files.readString(source);
    Program maven = start("mvn -B quarkus:dev");
    await("the node leads", 30, () -> maven.says("elected by a majority"));
    try {
      Files.writeString(source, original.replace("elected by a majority", "elected after an edit"));
      await(
          "a request reloads it", () -> status(1, "/election") > 0 && maven.says("after an edit"));
    } finally {
      Files.writeString(source, original);
    }
  }

  private static void awaitLeader(Program cluster, int running) throws Exception {
    await(
        "one of " + running + " nodes leads",
        () ->
            cluster.says("leads in term")
                && answering("/election") == running
                && answering("/leader") == 1);
  }

  private static long answering(String path) {
    return IntStream.rangeClosed(1, 5).filter(node -> status(node, path) == 200).count();
  }

  /** Returns 0 without an answer. */
  private static int status(int node, String path) {
    try {
      URI uri = URI.create("http://127.0.0.1:" + (7100 + node) + path);
      HttpURLConnection call = (HttpURLConnection) uri.toURL().openConnection();
      try {
        call.setConnectTimeout(5000);
        call.setReadTimeout(5000);
        return call.getResponseCode();
      } finally {
        call.disconnect();
      }
    } catch (IOException away) {
      return 0;
    }
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    await(what, 4, condition);
  }

  private static void await(String what, int minutes, Callable<Boolean> condition)
      throws Exception {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
    while (!condition.call()) {
      check(what, System.nanoTime() - deadline < 0);
      Thread.sleep(500);
    }
  }

  private static void check(String what, boolean holds) {
    if (!holds) {
      throw new AssertionError("expected: " + what);
    }
  }

  private static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private static Program start(String command) throws IOException {
    Path log = Files.createTempFile(Files.createDirectories(Path.of("data")), "output", ".txt");
    ProcessBuilder builder = new ProcessBuilder(command.split(" ", -1));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Program program = new Program(command, process, log);
    STARTED.add(program);
    return program;
  }

  private record Program(String command, Process process, Path log) {

    String output() throws IOException {
      return Files.readString(log, ISO_8859_1);
    }

    long count(String pattern) throws IOException {
      return Pattern.compile(pattern).matcher(output()).results().count();
    }

    /** Fails if the program has ended. */
    boolean says(String text) throws IOException {
      check(command + " is running", process.isAlive());
      return output().contains(text);
    }

    void type(String line) throws IOException {
      process.getOutputStream().write((line + System.lineSeparator()).getBytes(ISO_8859_1));
      process.getOutputStream().flush();
    }

    int exitCode() throws InterruptedException {
      check(command + " ends", process.waitFor(4, TimeUnit.MINUTES));
      return process.exitValue();
    }

    void kill() throws InterruptedException {
      if (process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
      }
      process.destroyForcibly().waitFor();
    }
  }
}
