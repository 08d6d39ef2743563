package io.election.transport.rest.lastwords;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.nodes.ScriptedNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code executor.sh} beside a process that stands in for a node. The test holds the pipe, so the
 * two signs of a death come apart.
 */
class ExecutorScriptTest {

  private static final String SILENT = "";

  /** How often it looks: a process that lives is soon seen to, and one that dies is waited for. */
  private static final int SOON = 5;

  private static final int LONG = 100_000;

  private final ScriptedNode heir = new ScriptedNode().answers("/heir", 200, "");
  private Process node;
  private Process executor;

  @BeforeEach
  void startBoth() throws IOException {
    node = new ProcessBuilder("sleep", "600").start();
    executor = execute("sh", node.pid());
  }

  @AfterEach
  void endBoth() {
    heir.close();
    node.destroyForcibly();
    executor.destroyForcibly();
  }

  private static ProcessBuilder script(String shell, long pid) throws IOException {
    try (InputStream script = ExecutorProcess.class.getResourceAsStream("executor.sh")) {
      List<String> command = new ArrayList<>(List.of(shell.split(" ")));
      command.addAll(
          List.of(
              "-c",
              new String(script.readAllBytes(), StandardCharsets.UTF_8),
              "last-words",
              String.valueOf(pid)));
      return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    }
  }

  private static Process execute(String shell, long pid) throws IOException {
    Process process = script(shell, pid).start();
    assertThat(process.inputReader().readLine()).startsWith("started ");
    return process;
  }

  private static boolean works(String command) throws IOException, InterruptedException {
    return new ProcessBuilder("sh", "-c", command).start().waitFor() == 0;
  }

  private void write(String text) throws IOException {
    OutputStream pipe = executor.getOutputStream();
    pipe.write(text.getBytes(StandardCharsets.UTF_8));
    pipe.flush();
  }

  private static String will(int looks, String message, String... urls) {
    return "%d\t10\t%s\t%s\n".formatted(looks, message, String.join("\t", urls));
  }

  private static void kill(Process process) throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** What the heir has heard when everything is over. */
  private String heardAtTheEnd() throws Exception {
    executor.getOutputStream().close();
    executor.waitFor();
    return String.join(" and ", heard(heir));
  }

  private static String told(String message) {
    return "POST /heir application/json " + message;
  }

  static Stream<String> shells() {
    List<String> directories = Arrays.asList(System.getenv("PATH").split(":"));
    return Stream.of("sh", "dash", "bash", "busybox sh")
        .filter(
            shell ->
                directories.stream()
                    .anyMatch(path -> Files.exists(Path.of(path, shell.split(" ")[0]))));
  }

  @ParameterizedTest
  @MethodSource("shells")
  void tellsTheNewestWhenTheNodeIsDead(String shell) throws Exception {
    executor.destroyForcibly();
    executor = execute(shell, node.pid());
    write(will(LONG, "{\"number\":\"a\"}", url(heir)));
    write(will(LONG, "{\"number\":\"b\"}", url(heir)));
    write("10\thalf a line");

    kill(node);

    assertThat(heardAtTheEnd()).isEqualTo(told("{\"number\":\"b\"}"));
  }

  @Test
  void tellsNothingWhileTheNodeLives() throws Exception {
    write(will(SOON, "{}", url(heir)));

    assertThat(heardAtTheEnd()).isEqualTo(SILENT);
    assertThat(executor.exitValue()).as("it saw the node live").isEqualTo(1);
  }

  @Test
  void tellsNothingWhileTheNodeIsStopped() throws Exception {
    write(will(SOON, "{}", url(heir)));
    new ProcessBuilder("kill", "-STOP", String.valueOf(node.pid())).start().waitFor();

    assertThat(heardAtTheEnd()).isEqualTo(SILENT);
    assertThat(executor.exitValue()).as("it saw the node live").isEqualTo(1);
  }

  @Test
  void tellsNothingThatWasRevoked() throws Exception {
    write(will(LONG, "{}", url(heir)));
    write("\n");

    kill(node);

    assertThat(heardAtTheEnd()).isEqualTo(SILENT);
    assertThat(executor.exitValue()).isZero();
  }

  /** Nobody asks for the end of this one, as nobody does in a container without an init. */
  @Test
  void aZombieIsDead() throws Exception {
    Process parent =
        new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec sleep 600")
            .redirectErrorStream(true)
            .start();
    try {
      long child = Long.parseLong(parent.inputReader().readLine());
      executor.destroyForcibly();
      executor = execute("sh", child);
      write(will(LONG, "{}", url(heir)));

      ProcessHandle.of(child).orElseThrow().destroyForcibly();

      assertThat(heardAtTheEnd()).isEqualTo(told("{}"));
      assertThat(Path.of("/proc", String.valueOf(child))).as("a zombie").exists();
    } finally {
      parent.destroyForcibly();
    }
  }

  @Test
  void goesOnToTheNextHeirUntilOneAccepts() throws Exception {
    try (ScriptedNode refuses = new ScriptedNode().answers("/heir", 409, "");
        ScriptedNode isNotAsked = new ScriptedNode().answers("/heir", 200, "")) {
      ScriptedNode isGone = new ScriptedNode().answers("/heir", 200, "");
      isGone.close();
      write(will(LONG, "{}", url(isGone), url(refuses), url(heir), url(isNotAsked)));

      kill(node);

      assertThat(heardAtTheEnd()).isEqualTo(told("{}"));
      assertThat(heard(refuses)).containsExactly(told("{}"));
      assertThat(heard(isNotAsked)).isEmpty();
    }
  }

  @Test
  void findsAnHeirWithAnAddressOfIpVersion6() throws Exception {
    try (ScriptedNode six =
        new ScriptedNode(InetAddress.getByName("::1")).answers("/heir", 200, "")) {
      write(will(LONG, "{}", "http://[::1]:" + six.port() + "/heir"));

      kill(node);

      heardAtTheEnd();
      assertThat(heard(six)).containsExactly(told("{}"));
    }
  }

  @Test
  void theSignalsThatEndANodeDoNotEndIt() throws Exception {
    write(will(LONG, "{}", url(heir)));
    for (String signal : List.of("-INT", "-TERM", "-HUP")) {
      new ProcessBuilder("kill", signal, String.valueOf(executor.pid())).start().waitFor();
    }

    kill(node);

    assertThat(heardAtTheEnd()).isEqualTo(told("{}"));
  }

  @Test
  void saysThatThereIsNoCurl(@TempDir Path empty) throws Exception {
    ProcessBuilder script = script("sh", node.pid());
    script.environment().put("PATH", empty.toString());

    assertThat(script.start().inputReader().readLine()).isEqualTo("there is no curl");
  }

  /** From there every node would look dead. */
  @Test
  void refusesToWatchFromAnotherPidNamespace() throws Exception {
    String elsewhere = "unshare --pid --fork --mount-proc ";
    assumeTrue(works(elsewhere + "true"), "needs root and unshare");

    assertThat(script(elsewhere + "sh", node.pid()).start().inputReader().readLine())
        .isEqualTo("/proc does not show this node");
  }

  /** The system shows it as a zombie. */
  @Test
  void aNodeLivesWhoseFirstThreadIsGone(@TempDir Path directory) throws Exception {
    assumeTrue(works("gcc --version"), "needs gcc");
    Files.writeString(
        directory.resolve("node.c"),
        """
      #include <pthread.h>
      #include <unistd.h>
      static void *work(void *nothing) { sleep(600); return 0; }
      int main(void) { pthread_t other; pthread_create(&other, 0, work, 0); pthread_exit(0); }
      """);
    assertThat(works("cd '" + directory + "' && gcc -pthread -o node node.c")).isTrue();
    kill(node);
    kill(executor);
    node = new ProcessBuilder(directory.resolve("node").toString()).start();
    while (!Files.readString(Path.of("/proc/" + node.pid() + "/stat")).contains(") Z ")) {
      Thread.yield();
    }
    executor = execute("sh", node.pid());
    write(will(SOON, "{}", url(heir)));

    assertThat(heardAtTheEnd()).isEqualTo(SILENT);
    assertThat(executor.exitValue()).as("it saw the node live").isEqualTo(1);
  }

  private static String url(ScriptedNode node) {
    return node.url() + "/heir";
  }

  private static List<String> heard(ScriptedNode node) {
    return node.heard().stream()
        .map(
            sent ->
                String.join(
                    " ", sent.method(), sent.target(), sent.header("Content-Type"), sent.body()))
        .toList();
  }
}
