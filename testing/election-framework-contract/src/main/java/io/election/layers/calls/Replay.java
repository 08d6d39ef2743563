package io.election.layers.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.SqlServer;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays a framework's cases in a JVM of their own, on the classes of a release or a mutant. */
public final class Replay {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /** The checker and its helpers stay those of this checkout. */
  private static final List<String> OF_CHECKER =
      List.of("testing/election-framework-contract", "testing/election-fixtures");

  /** One line of a report: a case, a word for how it went, and a text. */
  private record Line(String combination, String verdict, String text) {
    static Line parse(String line) {
      String[] parts = line.split("\t", 3);
      return new Line(parts[0], parts[1], parts[2]);
    }

    @Override
    public String toString() {
      return String.join("\t", combination, verdict, text);
    }
  }

  private static final String RIGHT = "RIGHT";
  private static final String WRONG = "WRONG";

  private Replay() {}

  /** Takes the class of a {@link CombinationContract}, and the file for the report. */
  public static void main(String[] arguments)
      throws ReflectiveOperationException, IOException, SQLException {
    Constructor<?> test = Class.forName(arguments[0]).getDeclaredConstructor();
    test.setAccessible(true);
    List<History> played = ((CombinationContract) test.newInstance()).playPlan();
    Files.write(
        Path.of(arguments[1]),
        played.stream().flatMap(history -> report(history).stream()).map(Line::toString).toList());
    // A stopped application of 0.4.0 can leave a thread that keeps the JVM alive.
    System.exit(0);
  }

  /** The data of a case is right if it is counted and atomic, and no call is lost. */
  private static List<Line> report(History history) {
    String combination = history.combination.toString();
    List<Line> lines = new ArrayList<>();
    for (DataChecker.Finding finding : DataChecker.judge(history)) {
      Limit limit = finding.limit();
      lines.add(new Line(combination, limit == null ? WRONG : limit.name(), finding.text()));
    }
    Checker.judge(history).forEach(violation -> lines.add(new Line(combination, WRONG, violation)));
    if (lines.stream()
        .noneMatch(line -> line.text.matches("(Counted|Atomic):.*|.*did not run.*"))) {
      lines.add(new Line(combination, RIGHT, ""));
    }
    return lines;
  }

  /**
   * Checks the invariant No worse against the compiled checkouts in {@code released.checkouts},
   * which commas separate. The reports and logs are in {@code target/replays}.
   */
  public static void assertNoWorse(Class<? extends CombinationContract> test, SqlServer.Kind kind)
      throws IOException {
    String checkouts = System.getProperty("released.checkouts", "");
    assumeTrue(!checkouts.isEmpty(), "released.checkouts names no compiled release");
    List<Line> now = play(test, kind, ROOT);
    assertThat(now).noneMatch(line -> line.verdict.equals(WRONG));
    for (String checkout : checkouts.split(",", -1)) {
      Set<String> right =
          play(test, kind, Path.of(checkout)).stream()
              .filter(line -> line.verdict.equals(RIGHT))
              .map(Line::combination)
              .collect(Collectors.toSet());
      assertThat(right).as("the cases that are right on %s", checkout).isNotEmpty();
      assertThat(now)
          .filteredOn(line -> right.contains(line.combination) && !line.verdict.equals(RIGHT))
          .as("No worse: these cases were right on %s", checkout)
          .allMatch(line -> Limit.valueOf(line.verdict).mayBeWorse);
    }
  }

  private static List<Line> play(Class<?> test, SqlServer.Kind kind, Path checkout)
      throws IOException {
    Path directory = Files.createDirectories(Path.of("target", "replays"));
    String name = checkout.getFileName() + "-" + kind;
    Path report = directory.resolve(name + ".tsv");
    List<String> command =
        LocalHost.java(
            "-Dcombinations.only=" + System.getProperty("combinations.only", "calm"),
            "-Dcombinations.replay=true",
            "-Dcombinations.database=" + kind,
            "-cp",
            classPathWith(checkout),
            Replay.class.getName(),
            test.getName(),
            report.toString());
    Path log = Files.writeString(directory.resolve(name + ".txt"), "");
    try (LoggedProcess replay = new LoggedProcess(command, log)) {
      assertThat(replay.exitCode(Duration.ofHours(1))).as("the exit code in %s", log).isZero();
    }
    return Files.readAllLines(report).stream().map(Line::parse).toList();
  }

  /** Replaces the classes or the jar of each module of the product with that of a checkout. */
  private static String classPathWith(Path checkout) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(entry -> inCheckout(Path.of(entry), checkout).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static Path inCheckout(Path entry, Path checkout) {
    boolean isOfProduct =
        entry.startsWith(ROOT)
            && !entry.endsWith("test-classes")
            && OF_CHECKER.stream().map(ROOT::resolve).noneMatch(entry::startsWith);
    return isOfProduct ? checkout.resolve(ROOT.relativize(entry.resolveSibling("classes"))) : entry;
  }
}
