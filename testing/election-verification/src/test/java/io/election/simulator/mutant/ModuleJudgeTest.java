package io.election.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.simulator.mutant.ModuleJudge.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mutant counts as caught only if its test has run and objected. */
class ModuleJudgeTest {

  private static final Pattern METHOD = Pattern.compile("void (\\w+)\\(");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "[method:refuses()], '', PASSED",
    "[method:refuses()], <failure>at a.FenceTest.refuses(FenceTest.java:9)</failure>, OBJECTED",
    "[method:refuses()], <failure>at a.FenceTest.startServer(FenceTest.java:5)</failure>, NONE",
    "[method:refuses()], <error>at a.FenceTest.refuses(FenceTest.java:9)</error>, NONE",
    "[method:refuses()], <skipped/>, NONE",
    "[engine:junit-jupiter], '', NONE"
  })
  void onlyAFailedAssertionOfTheMethodIsAnObjection(String id, String result, Verdict expected)
      throws Exception {
    String test = result + "<system-out>unique-id: " + id + "</system-out>";
    Path report =
        Files.writeString(
            directory.resolve("report.xml"),
            "<testsuite><testcase>" + test + "</testcase></testsuite>");

    assertThat(new ModuleJudge("a/b", "FenceTest", "refuses").verdict(report)).isEqualTo(expected);
  }

  /** CI does not run these mutants, and so would not notice a renamed test otherwise. */
  @Test
  void eachNamedTestExists() {
    List<ModuleJudge> judges =
        Mutant.all().stream().flatMap(mutant -> ModuleJudge.of(mutant).stream()).toList();
    Set<String> methods =
        Stream.concat(
                judges.stream().map(judge -> judge.module() + "/src/test/java"),
                Stream.of(
                    "testing/election-contracts/src/main/java",
                    "testing/election-framework-contract/src/main/java"))
            .distinct()
            .flatMap(folder -> Modules.javaFiles(Modules.project().resolve(folder)).stream())
            .flatMap(file -> METHOD.matcher(Modules.read(file)).results())
            .map(found -> found.group(1))
            .collect(Collectors.toSet());

    assertThat(judges).isNotEmpty().allMatch(judge -> methods.contains(judge.method()));
    assertThat(judges).allMatch(judge -> judge.className().endsWith(judge.simpleName()));
  }
}
