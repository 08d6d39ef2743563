package io.election.cli.run;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A second process that kills the work if this one no longer can: because it was killed itself, or,
 * where the shell's {@code read} has a time limit, because it stands still.
 *
 * <p>It is a shell that waits for the next line from this process. Each says how long to wait at
 * most for the one after it, and whom to kill if that does not come. If the time is over before the
 * program was started, it kills the program as soon as that appears.
 */
final class Guard implements AutoCloseable {

  /** A signal to the process group is meant for the program. */
  static final String IGNORE_SIGNALS =
      """
      number=1
      while [ $number -le 64 ]; do
        command trap '' $number
        number=$((number + 1))
      done
      trap - CHLD
      """;

  /** Bash 4 and BusyBox wait for fractions of a second, bash 3 for whole ones, dash not at all. */
  static final String SCRIPT =
      IGNORE_SIGNALS
          + """
      timed=
      echo | read -r -t 9 line && timed=whole
      echo | read -r -t 9.5 line && timed=exact
      limit=
      tree=
      while read -r $limit seconds tree_now; do
        tree=$tree_now
        case $timed,$seconds in
        exact,*) limit="-t $seconds" ;;
        whole,0.*) limit="-t 1" ;;
        whole,*) limit="-t ${seconds%.*}" ;;
        esac
      done
      # Without a tree the program may be about to start: wait for its id, or for the end of input.
      limit=
      [ "$timed${BASH_VERSION:+ bash}" != "exact bash" ] || limit="-t 0.05"
      while [ -z "$tree" ]; do
        read -r $limit seconds tree
        [ $? -ne 1 ] || break
        [ -n "$tree" ] || tree=$(grep -las "$1" /proc/[0-9]*/environ | while IFS=/ read -r _ _ id _; do echo "$id"; done)
      done
      [ -z "$tree" ] || kill -KILL $tree
      rounds=0
      while [ $rounds -lt 100 ]; do
        marked=$(grep -las "$1" /proc/[0-9]*/environ)
        [ -n "$marked" ] || break
        for file in $marked; do
          process=${file#/proc/}
          kill -KILL "${process%/environ}"
        done
        rounds=$((rounds + 1))
      done 2>/dev/null
      """;

  private final @Nullable Process shell;

  private Guard(@Nullable Process shell) {
    this.shell = shell;
  }

  /**
   * Starts it; where there is no shell, there is no guard.
   *
   * @param mark of the work, see {@link WorkTree}
   */
  static Guard start(String mark) {
    String shell = isInstalled("bash") ? "bash" : "sh";
    return new Guard(startShell(List.of(shell, "-c", SCRIPT, "election-guard", mark(mark))));
  }

  /** Starts a shell that reads from this process and prints nothing; null if there is none. */
  static @Nullable Process startShell(List<String> command) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    // Nothing that was meant for the work shall change what the shell does.
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> !name.equals("PATH"));
    try {
      return builder.start();
    } catch (IOException noShell) {
      return null;
    }
  }

  private static String mark(String mark) {
    return WorkTree.MARK + "=" + mark;
  }

  private static boolean isInstalled(String program) {
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    return Stream.of(path.split(":"))
        .filter(directory -> !directory.isEmpty())
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }

  /**
   * Keeps it quiet for a while.
   *
   * @param nanos until it kills if nothing more is heard
   * @param processIds whom
   * @return whether it could be told so
   */
  synchronized boolean renew(long nanos, Stream<Long> processIds) {
    if (shell == null) {
      return false;
    }
    // A shell takes a limit of zero for "do not wait at all".
    double seconds = Math.max(TimeUnit.MILLISECONDS.toNanos(1), nanos) / 1e9;
    String line =
        String.format(Locale.ROOT, "%.3f ", seconds)
            + processIds.map(String::valueOf).collect(Collectors.joining(" "))
            + "\n";
    try {
      OutputStream input = shell.getOutputStream();
      input.write(line.getBytes(StandardCharsets.US_ASCII));
      input.flush();
      return true;
    } catch (IOException ended) {
      return false;
    }
  }

  /** Whether there is a shell on this machine to be a guard. */
  boolean isPossible() {
    return shell != null || isInstalled("sh");
  }

  /** Sends it away; the work is over. */
  @Override
  public void close() {
    if (shell != null) {
      shell.destroyForcibly();
    }
  }
}
