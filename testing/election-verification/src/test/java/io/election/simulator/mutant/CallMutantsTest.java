package io.election.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The checker of data catches the mutants that name it. They need a framework and a database, so
 * each runs in a JVM with the class path of the starter's tests. {@code .ci/long mutants} writes
 * that class path.
 */
@Tag("long")
class CallMutantsTest {
  static final String JUDGE = "CombinationContract ";

  /** Some of the bugs show only if a thread wins a race. */
  private static final int PLAYS = 100;

  private static final Path STARTER =
      Modules.verification().resolve("../../frameworks/election-spring-boot-starter/target");

  static List<Mutant> ofCalls() {
    return Mutant.all().stream().filter(mutant -> mutant.seenBy().startsWith(JUDGE)).toList();
  }

  @ParameterizedTest
  @MethodSource("ofCalls")
  @Timeout(900)
  void breaksTheInvariantThatItNames(Mutant mutant, @TempDir Path classes) throws Exception {
    assertThat(STARTER.resolve("test-classpath.txt")).as("written by .ci/long mutants").exists();
    for (Map.Entry<String, byte[]> compiled : MutantCompiler.compile(mutant).entrySet()) {
      Path file = classes.resolve(compiled.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, compiled.getValue());
    }
    String[] invariantAndCase = mutant.seenBy().substring(JUDGE.length()).split(" ", 2);

    List<String> report = replay(classes, invariantAndCase[1]);

    assertThat(report).anyMatch(line -> line.contains(": " + invariantAndCase[0] + ":"));
  }

  private static List<String> replay(Path classes, String combination)
      throws IOException, InterruptedException {
    Path report = classes.resolve("report.txt");
    Path log = classes.resolve("log.txt");
    String classPath =
        String.join(
            File.pathSeparator,
            classes.toString(),
            STARTER.resolve("test-classes").toString(),
            STARTER.resolve("classes").toString(),
            Files.readString(STARTER.resolve("test-classpath.txt")).strip());
    Process replay =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dcombinations.only=" + String.join(",", Collections.nCopies(PLAYS, combination)),
                "-cp",
                classPath,
                "io.election.layers.calls.Replay",
                "org.acme.SpringCombinationsTest",
                report.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(replay.waitFor()).as("%s", Files.readString(log)).isZero();
    } finally {
      replay.destroy();
    }
    return Files.readAllLines(report);
  }
}
