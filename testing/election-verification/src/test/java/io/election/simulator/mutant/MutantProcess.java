package io.election.simulator.mutant;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A JVM that has run with a mutant's classes in front of the class path of a module's tests. */
record MutantProcess(int status, String output) {

  /**
   * Compiles the mutant, and waits for the JVM to end.
   *
   * @param module its folder in the project
   * @param directory gets the classes and the log
   * @param arguments further options of the JVM, the main class and its arguments
   * @throws IllegalStateException if the mutant does not apply or does not compile
   */
  static MutantProcess run(Mutant mutant, String module, Path directory, String... arguments)
      throws IOException, InterruptedException {
    Path home = Modules.project().resolve(module);
    String classPath = classPath(home.resolve("target"));
    Path classes = directory.resolve("classes");
    for (Map.Entry<String, byte[]> each : MutantCompiler.compile(mutant, classPath).entrySet()) {
      Path file = classes.resolve(each.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, each.getValue());
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-ea", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", classes + File.pathSeparator + classPath));
    command.addAll(List.of(arguments));
    Path log = directory.resolve("log.txt");
    Process process =
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      return new MutantProcess(process.waitFor(), new String(Files.readAllBytes(log), UTF_8));
    } finally {
      process.destroy();
    }
  }

  private static String classPath(Path target) throws IOException {
    Path libraries = target.resolve("test-classpath.txt");
    assertThat(libraries).as("written by .ci/long mutants, for the modules that it lists").exists();
    return String.join(
        File.pathSeparator,
        target.resolve("test-classes").toString(),
        target.resolve("classes").toString(),
        Files.readString(libraries).strip());
  }
}
