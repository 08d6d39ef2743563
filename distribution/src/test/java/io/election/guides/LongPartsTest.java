package io.election.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A part of {@code .ci/long} cannot pass without its tests. No long test lacks a part, and no part
 * lacks a group.
 */
class LongPartsTest {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern ARTIFACT = Pattern.compile("(?m)^  <artifactId>(.*)</artifactId>");
  private static final Pattern BUILT = Pattern.compile(" -pl (\\S+)");
  private static final Pattern SELECTED = Pattern.compile(" -D(?:it\\.)?test='?([^' ]+)");
  private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?abstract class ");
  private static final Pattern GROUP = Pattern.compile("(?m)^#   ([a-z]+): ");
  private static final Pattern FUNCTION = Pattern.compile("(?m)^([a-z]+)\\(\\) ");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| .* \\| `(.*)` \\|$");
  private static final Path SCRIPT = PROJECT.resolve(".ci/long");

  @TempDir Path build;

  @Test
  void eachLongClassHasAPart() throws IOException {
    List<String> calls =
        LocalHost.read(SCRIPT)
            .replace("\\\n", " ")
            .lines()
            .filter(line -> line.contains("-Dexcluded.tests=pictures"))
            .toList();
    List<String> withPart = new ArrayList<>();
    List<String> withoutPart = new ArrayList<>();
    for (String module : modules()) {
      for (String name : longClasses(module)) {
        boolean hasPart = calls.stream().anyMatch(call -> runs(call, module, name));
        (hasPart ? withPart : withoutPart).add(name);
      }
    }

    assertThat(withPart).contains("io/election/faults/SoakIT");
    assertThat(withoutPart).isEmpty();
  }

  @Test
  void allGroupsTogetherRunEachPartOnce() throws IOException {
    // Apart from the wrapper of Maven, each function that is no part has an underscore.
    List<String> parts =
        words(FUNCTION, LocalHost.read(SCRIPT)).filter(name -> !name.equals("mvn")).toList();

    assertThat(parts).contains("soak").doesNotContainAnyElementsOf(groups());
    assertThat(listed(List.of())).containsExactlyInAnyOrderElementsOf(parts);
    assertThat(listed(groups())).containsExactlyInAnyOrderElementsOf(parts);
  }

  @Test
  void partsAndGroupsCanBeMixed() throws IOException {
    assertThat(listed(List.of("load", "soak", "stress"))).containsExactly("load", "soak", "fuzz");
  }

  @Test
  void anUnknownNameIsRefused() throws IOException {
    try (LoggedProcess script = list(List.of("storage", "stor.*"))) {
      assertThat(script.exitCode()).isEqualTo(2);
      assertThat(script.errors()).startsWith("there is no group or part 'stor.*'");
      assertThat(script.output()).isEmpty();
    }
  }

  @Test
  void theGuideForContributorsHasOneRowForEachGroup() {
    String guide = LocalHost.read(PROJECT.resolve("CONTRIBUTING.md"));
    String table = guide.substring(guide.indexOf("| group of `.ci/long` |")).split("\n\n", 2)[0];

    assertThat(words(ROW, table)).containsExactlyInAnyOrderElementsOf(groups());
  }

  @Test
  void aCallPassesIfEachSelectedClassRanATest() throws IOException {
    report("surefire", "a.b.FirstTest", "<testcase/>");
    report("failsafe", "a.b.SecondIT$Inner", "<testcase/>");

    assertThat(unmatched("-Dtest=a/b/*Test,!OtherTest", "-Dit.test=SecondIT#some*")).isEmpty();
    assertThat(unmatched("-Dtest=none", "-DskipTests", "package")).isEmpty();
  }

  @Test
  void aCallFailsForAClassThatIsMissingOrEmptyOrRanEarlier() throws IOException {
    report("surefire", "a.FirstTest", "<testcase/>");
    report("surefire", "a.EmptyTest", "<testsuite tests=\"0\"/>");
    Files.setLastModifiedTime(
        report("failsafe", "a.EarlierIT", "<testcase/>"), FileTime.fromMillis(0));

    assertThat(unmatched("-Dtest=FirstTest,RenamedTest,EmptyTest,stTest", "-Dit.test=EarlierIT"))
        .containsExactly("RenamedTest", "EmptyTest", "stTest", "EarlierIT");
  }

  private static List<String> groups() {
    return words(GROUP, LocalHost.read(SCRIPT)).toList();
  }

  private List<String> listed(List<String> names) throws IOException {
    try (LoggedProcess script = list(names)) {
      assertThat(script.exitCode()).as(script.report()).isZero();
      return script.output().lines().toList();
    }
  }

  private LoggedProcess list(List<String> names) throws IOException {
    List<String> command = new ArrayList<>(List.of(SCRIPT.toString(), "--list"));
    command.addAll(names);
    return LoggedProcess.start(build, Map.of(), command);
  }

  private Path report(String plugin, String name, String content) throws IOException {
    Path reports = Files.createDirectories(build.resolve("module/target/" + plugin + "-reports"));
    return Files.writeString(reports.resolve("TEST-" + name + ".xml"), content);
  }

  private List<String> unmatched(String... mavenArguments) throws IOException {
    Path began = Files.writeString(build.resolve("began"), "");
    Files.setLastModifiedTime(began, FileTime.fromMillis(1_000));
    List<String> command = new ArrayList<>();
    command.addAll(List.of(PROJECT.resolve(".ci/require-selected").toString(), "began"));
    command.addAll(List.of(mavenArguments));
    try (LoggedProcess check = LoggedProcess.start(build, Map.of(), command)) {
      int status = check.exitCode();
      assertThat(status).as(check.report()).isEqualTo(check.errors().isEmpty() ? 0 : 1);
      return check.errors().lines().map(line -> line.replace("no test ran for ", "")).toList();
    }
  }

  private static boolean runs(String call, String module, String name) {
    return words(SELECTED, call).anyMatch(pattern -> selects(pattern, name))
        && words(SELECTED, call).noneMatch(pattern -> excludes(pattern, name))
        && words(BUILT, call).anyMatch(built -> needs(built, module));
  }

  private static boolean selects(String pattern, String name) {
    return name.matches("(.*/)?" + pattern.replaceFirst("#.*", "").replace("*", "[^/]*"));
  }

  private static boolean excludes(String pattern, String name) {
    return pattern.startsWith("!") && !pattern.contains("#") && selects(pattern.substring(1), name);
  }

  /** Whether Maven's option {@code -am} builds the second module for the first. */
  private static boolean needs(String built, String module) {
    String pom = pom(built);
    return built.equals(module)
        || modules().stream()
            .filter(other -> !other.equals(built) && !other.endsWith("-bom"))
            .filter(other -> pom.contains("  <artifactId>" + artifact(other) + "</artifactId>"))
            .anyMatch(dependency -> needs(dependency, module));
  }

  private static List<String> longClasses(String module) throws IOException {
    Path sources = PROJECT.resolve(module).resolve("src/test/java");
    if (!Files.isDirectory(sources)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(sources)) {
      return files
          .filter(file -> file.toString().endsWith(".java") && isLong(LocalHost.read(file)))
          .map(file -> sources.relativize(file).toString().replace(".java", ""))
          .toList();
    }
  }

  private static boolean isLong(String source) {
    return source.contains("@Tag(\"long\")") && !ABSTRACT.matcher(source).find();
  }

  private static List<String> modules() {
    return words(MODULE, pom(".")).toList();
  }

  private static String artifact(String module) {
    return words(ARTIFACT, pom(module)).findFirst().orElseThrow();
  }

  private static String pom(String module) {
    return LocalHost.read(PROJECT.resolve(module).resolve("pom.xml"));
  }

  private static Stream<String> words(Pattern list, String text) {
    return list.matcher(text).results().flatMap(found -> Stream.of(found.group(1).split(",", -1)));
  }
}
