package io.election.cli.run;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the signals that this process gets on to the program, once each, and goes on itself.
 *
 * <p>A signal to the process group, such as Ctrl-C, has reached the program already. Java does not
 * say how a signal was sent, so a shell in the same group passes on only those that it did not get
 * itself.
 */
final class ForwardedSignals implements AutoCloseable {

  /** Those that ask a process to end. */
  private static final List<String> ENDING = List.of("HUP", "INT", "TERM");

  /** The JVM keeps the signals of faults, SIGQUIT, SIGPIPE and SIGXFSZ for itself. */
  private static final List<String> ALL =
      List.of(
          "HUP", "INT", "TERM", "USR1", "USR2", "ALRM", "VTALRM", "PROF", "WINCH", "URG", "IO",
          "PWR", "XCPU", "SYS", "TRAP", "ABRT");

  /** A line names a signal, the program, and whether signals to this group reach it. */
  private static final String RELAY =
      Guard.IGNORE_SIGNALS
          + """
          for signal; do
            command trap "got_$signal=yes interrupted=yes" "$signal"
          done
          while interrupted=; read -r signal program in_group || [ -n "$interrupted" ]; do
            [ -n "$program" ] || continue
            eval "got=\\$got_$signal got_$signal="
            [ "$got$in_group" = yesyes ] || kill -s "$signal" "$program"
          done
          """;

  private final @Nullable Process relay;
  private final Set<String> early = new LinkedHashSet<>();
  private @Nullable Process program;
  private volatile boolean askedToEnd;

  private ForwardedSignals(@Nullable Process relay) {
    this.relay = relay;
  }

  /** Until there is a program, SIGUSR2 ends this process like any other, and is no JVM crash. */
  static void prepare() {
    install("USR2", number -> exit(128 + number));
  }

  /** Ends this process because of a signal; its shutdown hooks run. */
  @SuppressWarnings("SystemExitOutsideMain")
  static void exit(int exitCode) {
    System.exit(exitCode);
  }

  /** From now on no signal ends this process; each waits until there is one to pass it on to. */
  static ForwardedSignals collect() {
    List<String> command = new ArrayList<>(List.of("sh", "-c", RELAY, "election-signals"));
    command.addAll(ALL);
    ForwardedSignals signals = new ForwardedSignals(Guard.startShell(command));
    ALL.forEach(name -> install(name, number -> signals.received(name)));
    return signals;
  }

  synchronized void passTo(Process process) {
    program = process;
    early.forEach(name -> send(name, process, false));
  }

  /** Whether SIGHUP, SIGINT or SIGTERM has come. */
  boolean isAskedToEnd() {
    return askedToEnd;
  }

  private synchronized void received(String name) {
    if (ENDING.contains(name)) {
      askedToEnd = true;
    }
    if (program == null) {
      early.add(name);
    } else if (program.isAlive()) {
      send(name, program, group(program.pid()).equals(group(ProcessHandle.current().pid())));
    }
  }

  private void send(String name, Process process, boolean inGroup) {
    if (!tellRelay(name + " " + process.pid() + (inGroup ? " yes\n" : " no\n"))
        && ENDING.contains(name)) {
      // Without a shell, Java can send nothing but SIGTERM.
      process.destroy();
    }
  }

  private boolean tellRelay(String line) {
    if (relay == null) {
      return false;
    }
    try {
      OutputStream input = relay.getOutputStream();
      input.write(line.getBytes(StandardCharsets.US_ASCII));
      input.flush();
      return true;
    } catch (IOException ended) {
      return false;
    }
  }

  /**
   * The platform's only way to handle a signal without ending is not part of the standard library,
   * so the compiler is not told of it. A signal that was ignored stays so, as under {@code nohup}.
   */
  private static void install(String name, IntConsumer action) {
    try {
      Class<?> type = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object signal = type.getConstructor(String.class).newInstance(name);
      int number = (Integer) type.getMethod("getNumber").invoke(signal);
      Object proxy =
          Proxy.newProxyInstance(
              handler.getClassLoader(),
              new Class<?>[] {handler},
              (self, method, arguments) -> {
                action.accept(number);
                return null;
              });
      Method handle = type.getMethod("handle", type, handler);
      Object ignore = handler.getField("SIG_IGN").get(null);
      if (ignore.equals(handle.invoke(null, signal, proxy))) {
        handle.invoke(null, signal, ignore);
      }
    } catch (ReflectiveOperationException exception) {
      // A platform without this signal: it cannot come, or ends this process as ever.
    }
  }

  /** The process group; without {@code /proc}, all processes count as one group. */
  private static String group(long processId) {
    try {
      return group(
          Files.readString(Path.of("/proc/" + processId + "/stat"), StandardCharsets.ISO_8859_1));
    } catch (IOException notOnThisPlatform) {
      return "";
    }
  }

  /**
   * Reads the process group.
   *
   * @param stat a {@code /proc/PID/stat}: behind the name come state, parent and group
   */
  static String group(String stat) {
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[2];
  }

  @Override
  public void close() {
    if (relay != null) {
      relay.destroyForcibly();
    }
  }
}
