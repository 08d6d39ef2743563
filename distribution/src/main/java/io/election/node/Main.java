package io.election.node;

import io.election.cli.ElectionCommandLine;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Runs a node, or a command of the command line without starting a server. */
@QuarkusMain
public final class Main {

  /** Quarkus makes this class a bean, and dev mode complains about a private constructor. */
  Main() {}

  /**
   * Exit codes of a node: 0 stopped, 1 could not start, lost its jar or found another record, 2
   * wrong usage, 3 out of memory.
   */
  public static void main(String... arguments) {
    // Logs and answers have the same digits everywhere.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    NodeArguments parsed = NodeArguments.parse(arguments);
    parsed.addTo(System.getProperties());
    // Quarkus needs this manager. It also keeps the log of libraries out of the output of commands.
    System.getProperties()
        .putIfAbsent("java.util.logging.manager", "org.jboss.logmanager.LogManager");
    if (parsed.command().isEmpty()) {
      Runnable stopped = takeOverProcess();
      ExposedSecrets.in(System.getProperties()).forEach(System.err::println);
      LauncherWatch.endWithLauncher();
      // Otherwise each start prints four lines of warnings about Netty.
      System.getProperties().putIfAbsent("io.netty.noUnsafe", "true");
      BiConsumer<Integer, Throwable> exit =
          arguments.length == 0 ? Main::helpAndExit : StartFailure::exit;
      Quarkus.run(
          null,
          (exitCode, failure) -> {
            stopped.run();
            exit.accept(exitCode, failure);
          });
    } else {
      System.exit(runCommand(parsed.command().toArray(String[]::new)));
    }
  }

  private static int runCommand(String... command) {
    // N31: this makes the hello shorter than an application's, so that it waits in another line.
    System.getProperties().putIfAbsent("jdk.tls.client.enableSessionTicketExtension", "false");
    try {
      return ElectionCommandLine.run(new ConfiguredNode(), command);
    } catch (LinkageError broken) {
      System.err.println("election: a jar on the class path is missing or does not fit: " + broken);
      return 1;
    }
  }

  /**
   * Sets up what concerns the whole JVM, unless that belongs to dev mode or a test.
   *
   * @return to be run when the node has stopped
   */
  private static Runnable takeOverProcess() {
    if (!ClassLoader.getSystemClassLoader().equals(Main.class.getClassLoader())) {
      return () -> {};
    }
    Runnable stopped = QueuedOutput.install();
    OutOfMemoryExit.install();
    OverwrittenJarExit.install();
    return stopped;
  }

  /** Whoever types no more than the name of the jar wants to know what there is. */
  private static void helpAndExit(int exitCode, Throwable failure) {
    if (StartFailure.isWithoutId(failure)) {
      ElectionCommandLine.run(new ConfiguredNode(), "help");
      // The help says how to give an id. The exit code still tells a service manager that no node
      // ran.
      StartFailure.exit(exitCode, null);
    } else {
      StartFailure.exit(exitCode, failure);
    }
  }
}
