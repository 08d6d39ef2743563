package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.operations.Program;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./election run} passes on what {@code env} passes on. */
@Tag("long")
class RunLauncherIT {

  private static final List<String> SIGNALS =
      List.of(
          "HUP", "INT", "QUIT", "TERM", "USR1", "USR2", "ALRM", "VTALRM", "PROF", "WINCH", "URG",
          "IO", "PWR", "XCPU", "SYS", "TRAP", "ABRT");

  @TempDir private Path directory;

  private FakeLeader node;

  /** The files of a bundle, so that the launcher builds nothing. */
  @BeforeEach
  void unpack() throws IOException {
    Program.assumeInstalled("bash");
    Path distribution = Files.createDirectory(directory.resolve("distribution"));
    Files.copy(
        Path.of("../election"), directory.resolve("election"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.copy(Path.of("start-run"), distribution.resolve("start-run"));
    Files.createSymbolicLink(distribution.resolve("node.jar"), NodeJar.PATH);
    node = new FakeLeader(Duration.ofSeconds(30));
    node.lead();
  }

  @AfterEach
  void stopNode() throws IOException {
    Files.delete(directory.resolve("distribution/node.jar"));
    node.close();
  }

  @Test
  void theProgramGetsTheDescriptorsAndTheEnvironmentOfTheCaller() throws IOException {
    Files.writeString(
        directory.resolve("show"),
        """
        cat "$1"; read -r line <&7; echo "$line"
        # Not through a pipe, which the shell itself has open for a moment.
        ls /proc/$$/fd >descriptors; grep -v 255 descriptors
        grep SigIgn /proc/$$/status
        tr '\\0' '\\n' </proc/$$/environ | grep -vE '^(ELECTION_(TERM|NODE_ID|LEADER|RUN)|_|SHLVL)=' | sort
        exit 5
        """);
    String script =
        """
        printf 'first\\nsecond\\n' >lines; exec 7<lines; read -r line <&7; trap '' PIPE USR1
        exec env "a.b=it's" home=mine JAVA_TOOL_OPTIONS='-XX:+UseG1GC -Xms128m' \\
          %s bash show <(echo hello) <&-
        """;
    try (LoggedProcess plain = bash(script.formatted(""));
        LoggedProcess run = plain.exitCode() == 5 ? bash(script.formatted("$RUN")) : plain) {
      assertThat(run).as(plain.errors()).isNotSameAs(plain);
      assertThat(run.exitCode()).as(run.errors()).isEqualTo(5);
      assertThat(run.output())
          .contains("hello\nsecond\n1\n2\n", "a.b=it's")
          .isEqualTo(plain.output());
    }
  }

  @Test
  void runItselfCanReadItsPasswordFromStandardInput() {
    String script =
        "echo secret | ./election run --url %s --user ada --password-file /dev/stdin echo started"
            .formatted(node.url());
    try (LoggedProcess run = bash(script)) {
      assertThat(run.exitCode()).as(run.errors()).isZero();
      assertThat(run.output()).isEqualTo("started\n");
    }
  }

  @Test
  void noSignalIsBlockedOrIgnoredInTheProgram() {
    String none = "SigBlk:\t0000000000000000\nSigIgn:\t0000000000000000\n";
    try (LoggedProcess launched = bash("exec $RUN grep -E 'Sig[BI]' /proc/self/status");
        LoggedProcess direct =
            NodeJar.run(
                directory, "run", "--url", node.url(), "grep", "SigBlk", "/proc/self/status")) {
      assertThat(launched.exitCode()).as(launched.errors()).isZero();
      assertThat(direct.exitCode()).as(direct.errors()).isZero();
      // The C library keeps signals 32 and 33, which Java's children inherit as ignored.
      assertThat(launched.output().replace("180000000", "000000000")).isEqualTo(none);
      assertThat(none).startsWith(direct.output());
    }
  }

  @Test
  void eachSignalReachesTheProgramOnceWhetherItIsSentToRunOrToItsGroup() throws IOException {
    Files.writeString(
        directory.resolve("traps"),
        """
        for signal; do trap "echo $signal" $signal; done
        trap 'exit 9' PIPE
        echo ready
        while :; do read -r line; done
        """);
    StringBuilder expected = new StringBuilder("ready\n");
    try (LoggedProcess run = bash("exec setsid $RUN sh traps " + String.join(" ", SIGNALS))) {
      await(() -> run.output().contentEquals(expected));
      for (String target : List.of("", "-")) {
        for (String signal : SIGNALS) {
          assertThat(bash("kill -s " + signal + " -- " + target + run.pid()).exitCode()).isZero();
          expected.append(signal).append('\n');
          await(() -> run.output().length() >= expected.length());
        }
      }
      // Its answer comes behind every signal that was passed on a second time.
      run.signal("TERM");
      await(() -> run.output().endsWith("TERM\n"));

      assertThat(run.output()).isEqualTo(expected + "TERM\n");
      assertThat(run.isAlive()).isTrue();
    }
  }

  @Test
  void theProgramIsKilledWhenTheLeaseEndsAndWhenRunIsKilled() throws Exception {
    String script = "exec $RUN sh -c 'trap \"\" TERM; echo $$; exec sleep 1000'";
    try (LoggedProcess killed = bash(script)) {
      ProcessEnd program = programOf(killed);
      killed.kill();
      program.await();
    }
    try (LoggedProcess run = bash(script)) {
      ProcessEnd program = programOf(run);
      node.stopWork(Duration.ofMillis(200));
      program.await();
      assertThat(run.exitCode()).isEqualTo(128 + 9);
    }
  }

  @Test
  void aFullStandardErrorDoesNotKeepTheProgramAlive() throws Exception {
    String script =
        """
        mkfifo full; exec 8<>full; dd if=/dev/zero of=full oflag=nonblock bs=1024 2>/dev/null
        exec $RUN sh -c 'trap "" TERM; echo $$; exec sleep 1000' 2>full
        """;
    try (LoggedProcess run = bash(script)) {
      programOf(run);
      node.stopWork(Duration.ofMillis(200));
      assertThat(run.exitCode()).isEqualTo(128 + 9);
    }
  }

  @Test
  void orphansAreReapedWhereRunIsTheFirstProcess() throws IOException {
    Files.writeString(
        directory.resolve("orphans"),
        """
        for i in $(seq 50); do (sleep 0 & echo $! >>ids); done
        for id in $(cat ids); do while [ -e /proc/$id ]; do sleep 0.1; done; done
        echo $PPID
        """);
    try (LoggedProcess run =
        bash("exec unshare --map-root-user --pid --fork --mount-proc $RUN sh orphans")) {
      assertThat(run.exitCode()).as(run.errors()).isZero();
      assertThat(run.output()).isEqualTo("1\n");
    }
  }

  @Test
  void aWorkingAndAWaitingRunGoOnAfterAnUpdateOfJava() throws IOException {
    installJava();
    Path checks = Files.createFile(directory.resolve("checks"));
    String run = "JAVA_HOME=$PWD/jdk exec ./election run --url ";
    try (FakeLeader follower = new FakeLeader(Duration.ofSeconds(30));
        LoggedProcess working =
            bash(run + node.url() + " --health-cmd 'echo >>checks' sleep 1000");
        LoggedProcess waiting = bash(run + follower.url() + " echo started")) {
      working.await(() -> !LocalHost.read(checks).isEmpty());
      follower.awaitWorker();

      installJava();
      // The helper of another version refuses the running JVM.
      Files.writeString(directory.resolve("jdk/lib/jspawnhelper"), "#!/bin/sh\nexit 1\n");
      long before = Files.size(checks);
      follower.lead();

      assertThat(waiting.exitCode()).as(waiting.errors()).isZero();
      assertThat(waiting.output()).isEqualTo("started\n");
      // Three failed checks in a row would start a hand-over.
      working.await(
          () ->
              LocalHost.read(checks).length() > before + 3 || working.errors().contains("health"));
      assertThat(working.errors()).doesNotContain("health");
      assertThat(working.isAlive()).isTrue();
    }
  }

  /** Copies this JDK to {@code jdk}. Each file is a new one, as after a package manager's work. */
  private void installJava() throws IOException {
    Path home = Path.of(System.getProperty("java.home"));
    for (String part : List.of("bin", "conf", "lib")) {
      try (Stream<Path> files = Files.walk(home.resolve(part), FileVisitOption.FOLLOW_LINKS)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = directory.resolve("jdk").resolve(home.relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  private static ProcessEnd programOf(LoggedProcess run) {
    await(() -> run.output().endsWith("\n"));
    return ProcessEnd.of(ProcessHandle.of(Long.parseLong(run.output().strip())).orElseThrow());
  }

  private LoggedProcess bash(String script) {
    Map<String, String> environment =
        Map.of(
            "RUN",
            "./election run --url " + node.url() + " --",
            "JAVA_HOME",
            System.getProperty("java.home"));
    return LoggedProcess.start(directory, environment, List.of("bash", "-c", script));
  }

  private static void await(Callable<Boolean> condition) {
    Patiently.await().pollInterval(Duration.ofMillis(10)).until(condition);
  }
}
