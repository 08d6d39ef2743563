package io.election.node;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Turns off HotSpot's second compiler, whose work takes processor time from elections. A plain
 * {@code java -jar} lacks {@code node.flags}, and a jar cannot carry flags. Hot methods then end in
 * code of the first compiler, without profiling.
 */
final class FirstCompilerOnly {

  /** Java lists the flags of all sources, and those of a flags file without their prefix. */
  private static final Pattern COMPILER_FLAG =
      Pattern.compile("(-XX:)?[+-]?\\w*(Tier|Compil|JVMCI|Inlin|C1|C2)|-X(int|comp|batch)");

  private FirstCompilerOnly() {}

  /** Does nothing if the JVM has a flag for its compilers. */
  static void install() {
    if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(argument -> COMPILER_FLAG.matcher(argument).lookingAt())) {
      return;
    }
    try {
      MBeanServer server = ManagementFactory.getPlatformMBeanServer();
      // HotSpot reads a directive only from a file.
      Path file = Files.createTempFile("election-compiler", ".json");
      try {
        Files.writeString(file, "[{match: \"*.*\", c2: {Exclude: true}}]");
        server.invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"),
            "compilerDirectivesAdd",
            new Object[] {new String[] {"\"" + file + "\""}},
            new String[] {String[].class.getName()});
      } finally {
        Files.delete(file);
      }
    } catch (IOException | JMException | RuntimeException | LinkageError unavailable) {
      // No usable temporary directory, or another JVM: the node only takes more processor time.
    }
  }
}
