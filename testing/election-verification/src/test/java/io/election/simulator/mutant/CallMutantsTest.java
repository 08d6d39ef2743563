package io.election.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The checker of data catches the mutants that name it. They need a framework and a database, so
 * each runs in a JVM with the class path of the starter's tests.
 */
@Tag("long")
class CallMutantsTest {
  static final String JUDGE = "CombinationContract ";

  /** Some of the bugs show only if a thread wins a race. */
  private static final int PLAYS = 100;

  private static final String STARTER = "frameworks/election-spring-boot-starter";

  static List<Mutant> ofCalls() {
    return Mutant.all().stream().filter(mutant -> mutant.seenBy().startsWith(JUDGE)).toList();
  }

  @ParameterizedTest
  @MethodSource("ofCalls")
  @Timeout(900)
  void breaksTheInvariantThatItNames(Mutant mutant, @TempDir Path directory) throws Exception {
    String[] invariantAndCase = mutant.seenBy().substring(JUDGE.length()).split(" ", 2);
    String cases = String.join(",", Collections.nCopies(PLAYS, invariantAndCase[1]));
    Path report = directory.resolve("report.txt");

    MutantProcess replay =
        MutantProcess.run(
            mutant,
            STARTER,
            directory,
            "-Dcombinations.only=" + cases,
            "io.election.layers.calls.Replay",
            "org.acme.SpringCombinationsTest",
            report.toString());

    assertThat(replay.status()).as("%s", replay.output()).isZero();
    assertThat(Files.readAllLines(report))
        .anyMatch(line -> line.contains(": " + invariantAndCase[0] + ":"));
  }
}
