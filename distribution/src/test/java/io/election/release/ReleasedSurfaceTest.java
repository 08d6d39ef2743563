package io.election.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.election.cli.ElectionCommandLine;
import io.election.cli.control.ForceNewClusterCommand;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.ExitCode;
import io.election.fixtures.release.Baseline;
import io.election.fixtures.release.Internals;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What scripts and operators rely on. Other tests hold the reference pages and the OpenAPI document
 * against a running node, so those stand for the code here.
 */
class ReleasedSurfaceTest {

  private static final Set<String> PROSE =
      Set.of("description", "summary", "example", "examples", "tags");
  private static final Set<String> FOLLOW_THE_MACHINE = Set.of("--threads");

  /** The metrics of an application stand outside the table, each with its name in Prometheus. */
  private static final Pattern METRIC_IN_PROSE =
      Pattern.compile("`(election\\.[a-z.]+)` \\(`(election_\\w+)`\\)");

  @Test
  void keysKeepTheirNamesAndDefaults() throws IOException {
    Baseline.ofProject().isKeptBy("configuration.txt", rows("configuration.md", 3, 2));
  }

  @Test
  void metricsKeepTheirNamesKindsAndTags() throws IOException {
    List<String> metrics = new ArrayList<>(rows("metrics.md", 5, 4));
    METRIC_IN_PROSE
        .matcher(Files.readString(Path.of("../docs/reference/metrics.md")))
        .results()
        .forEach(metric -> metrics.add(metric.group(1) + " | " + metric.group(2)));
    Baseline.ofProject().isKeptBy("metrics.txt", metrics);
  }

  /** The first cells of each row about one of our names, in the tables with so many columns. */
  private static List<String> rows(String page, int columns, int cells) throws IOException {
    return Files.readAllLines(Path.of("../docs/reference", page)).stream()
        .filter(line -> line.matches("\\| `(election|node)\\..*"))
        .map(line -> List.of(line.substring(1).replace("`", "").split("\\|")))
        .filter(row -> row.size() == columns)
        .map(row -> String.join("|", row.subList(0, cells)).strip())
        .toList();
  }

  @Test
  void commandsKeepTheirOptionsAndExitCodes() throws IOException {
    List<String> lines = new ArrayList<>();
    CommandLine election = new CommandLine(ElectionCommandLine.class);
    ((List<?>) Internals.field(election.getCommand(), "COMMANDS"))
        .forEach(command -> election.addSubcommand(new CommandLine(command)));
    election.getSubcommands().get("members").addSubcommand(new ForceNewClusterCommand(null));
    describe(election.getCommandSpec(), lines);
    describeComputedDefaults(election, lines);
    Stream.of(ExitCode.values()).forEach(code -> lines.add("exit " + code.number() + " " + code));
    Baseline.ofProject().isKeptBy("command-line.txt", lines);
  }

  /** Picocli does not report these defaults. No command runs here. */
  private static void describeComputedDefaults(CommandLine election, List<String> lines) {
    Object run = election.getSubcommands().get("run").getCommand();
    lines.add("election run --lease=" + Internals.field(run, "DEFAULT_LEASE"));
    lines.add("election run --ttl=" + Internals.field(run, "DEFAULT_TTL"));
    Object simulate = election.getSubcommands().get("simulate").getCommand();
    Object network = Internals.field(Internals.field(simulate, "conditionOptions"), "network");
    lines.add("election simulate --rtt=" + Internals.field(network, "roundTrip"));
    lines.add("without --url: " + Internals.call(new NodeAddresses(), "toAsk", ""));
    CommandLine cluster = election.getSubcommands().get("cluster");
    election.setCaseInsensitiveEnumValuesAllowed(true).parseArgs("cluster");
    lines.add(
        "election cluster --data-dir="
            + Internals.field(Internals.call(cluster.getCommand(), "plan"), "dataDirectory")
                .toString()
                .replace(File.separatorChar, '/'));
  }

  private static void describe(CommandSpec command, List<String> lines) {
    String name = command.qualifiedName();
    lines.add(name);
    for (OptionSpec option : command.options()) {
      String value =
          option.required()
              ? " (required)"
              : option.defaultValue() == null ? "" : "=" + option.defaultValue();
      Stream.of(option.names()).forEach(written -> lines.add(name + " " + written + value));
      // Without a declared default, an option keeps the value with which its field begins.
      Object initial = option.initialValue();
      if (value.isEmpty()
          && initial != null
          && !FOLLOW_THE_MACHINE.contains(option.longestName())) {
        lines.add(name + " " + option.longestName() + "=" + initial);
      }
    }
    command
        .positionalParameters()
        .forEach(word -> lines.add(name + " argument " + word.index() + " times " + word.arity()));
    command.subcommands().values().forEach(below -> describe(below.getCommandSpec(), lines));
  }

  @Test
  void httpKeepsItsPathsStatusesFieldsAndEvents() throws IOException {
    JsonNode document =
        new YAMLMapper().readTree(Path.of("src/main/resources/META-INF/openapi.yaml").toFile());
    List<String> lines = new ArrayList<>();
    describe("", document.get("paths"), lines);
    describe("", document.get("components"), lines);
    Baseline.ofProject().isKeptBy("http.txt", lines);
  }

  private static void describe(String place, JsonNode json, List<String> lines) {
    if (json.isArray()) {
      json.forEach(element -> describe(place, element, lines));
    } else if (json.isObject()) {
      List<Map.Entry<String, JsonNode>> fields =
          json.properties().stream().filter(field -> !PROSE.contains(field.getKey())).toList();
      fields.forEach(field -> describe(place + field.getKey() + " ", field.getValue(), lines));
      if (place.matches(".* responses \\d+ ")) {
        lines.add(place.strip());
      }
    } else {
      lines.add(place + json.asText());
    }
  }
}
