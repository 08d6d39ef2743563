package io.election.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.simulator.mutant.ModuleJudge.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests of the frameworks and backends catch the mutants that name them. */
@Tag("long")
class ModuleMutantsTest {

  /** A regular expression for the names of the mutants to try. */
  private static final String ONLY = System.getProperty("mutants.only", ".*");

  static List<Mutant> ofModules() {
    return Mutant.all().stream()
        .filter(mutant -> ModuleJudge.of(mutant).isPresent() && mutant.name().matches(ONLY))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("ofModules")
  @Timeout(900)
  void failsTheTestThatPassesWithoutIt(Mutant mutant, @TempDir Path directory) throws Exception {
    long startedAt = System.nanoTime();
    assertVerdict(mutant.withoutItsBug(), directory.resolve("right"), Verdict.PASSED);
    assertVerdict(mutant, directory.resolve("wrong"), Verdict.OBJECTED);
    System.out.println(
        mutant + " is caught (" + (System.nanoTime() - startedAt) / 1_000_000 + " ms)");
  }

  private static void assertVerdict(Mutant mutant, Path directory, Verdict expected)
      throws Exception {
    ModuleJudge judge = ModuleJudge.of(mutant).orElseThrow();
    MutantProcess test =
        MutantProcess.run(
            mutant,
            judge.module(),
            directory,
            "org.junit.platform.console.ConsoleLauncher",
            "execute",
            "--disable-ansi-colors",
            "--details=summary",
            "--select-class=" + judge.className(),
            "--include-methodname=.*#" + judge.method(),
            "--reports-dir=" + directory);

    Path report = directory.resolve("TEST-junit-jupiter.xml");
    assertThat(report).as("%s: %s", mutant, test.output()).exists();
    assertThat(judge.verdict(report)).as("%s: %s", mutant, test.output()).isEqualTo(expected);
  }
}
