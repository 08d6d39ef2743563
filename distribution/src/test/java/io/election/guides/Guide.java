package io.election.guides;

import io.election.fixtures.servers.LocalHost;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A page of the documentation, as the shell script of somebody who does what it says. */
final class Guide {

  private static final Pattern STEP =
      Pattern.compile(
          "<!-- (?<mark>test|not run|long|long from here|as in):\\s(?<detail>.*?)\\s-->"
              + "|^ *```(?<language>\\S*)\n(?<text>.*?)^ *```$",
          Pattern.DOTALL | Pattern.MULTILINE);

  /** A command with all its lines, and in some blocks what it prints. */
  private static final Pattern COMMAND =
      Pattern.compile("(?<command>(?:.*\\\\\n)*.*\n)(?<output>(?:(?!\\$ ).*\n)*)");

  /** These go on until somebody stops them, so a reader opens another terminal. */
  private static final Pattern STAYS =
      Pattern.compile(
          "^(java (?!(?s:.* members )).*-Dnode\\.id=|(\\./election|java -jar node\\.jar) run "
              + "|\\./election (cluster|-Dnode\\.id=(?!.* members ))|examples/\\S*/run|mvn quarkus:dev|java -cp |java -jar payara|java -jar target/\\S+ --server\\.port=|go run |haproxy -f|prometheus )");

  private final Path project;
  private final String name;
  private final boolean whole;
  private final StringBuilder script = new StringBuilder();

  /**
   * Returns the parts of a page, each of which has a reader of its own.
   *
   * @param whole with what takes long
   */
  static List<Guide> partsOf(Path project, String page, boolean whole) {
    String[] parts = LocalHost.read(project.resolve(page)).split("<!-- new reader -->", -1);
    return IntStream.range(0, parts.length)
        .mapToObj(n -> new Guide(project, n == 0 ? page : page + "-" + (n + 1), parts[n], whole))
        .toList();
  }

  private Guide(Path project, String name, String text, boolean whole) {
    this.project = project;
    this.name = name;
    this.whole = whole;
    translate(text);
  }

  @Override
  public String toString() {
    return name;
  }

  /** Empty if there is nothing to do. */
  String script() {
    return script.toString();
  }

  private void translate(String text) {
    if (!whole && text.contains("<!-- all long: ")) {
      return;
    }
    Matcher step = STEP.matcher(text);
    String mark = "";
    String detail = "";
    int end = 0;
    while (step.find()) {
      if (step.group("mark") != null) {
        mark = step.group("mark");
        detail = step.group("detail").strip();
        if (mark.equals("test")) {
          commands(unindented(detail) + "\n");
        } else if (mark.equals("long from here") && !whole) {
          return;
        }
        continue;
      }
      String block = step.group("text").stripTrailing().stripIndent() + "\n";
      if (mark.equals("as in")) {
        if (!unindented(read(detail)).contains(unindented(block))) {
          throw new AssertionError("%s: this is not in %s:%n%s".formatted(name, detail, block));
        }
      } else if (!mark.equals("not run") && (whole || !mark.equals("long"))) {
        block(step.group("language"), block, text.substring(end, step.start()));
      }
      mark = "";
      end = step.end();
    }
  }

  private static String unindented(String text) {
    return text.replaceAll("(?m)^ +", "");
  }

  private String read(String page) {
    return LocalHost.read(project.resolve(page));
  }

  private void block(String language, String block, String before) {
    switch (language) {
      case "", "sh" -> {
        if (block.startsWith("$ ")) {
          outputs(block);
        } else {
          commands(block);
        }
      }
      case "java", "go" -> input("put", named(language, before), block);
      case "text" -> script.append("prints <<'END'\n" + block + "END\n");
      case "ini", "properties" -> input("add", named(language, before), block);
      case "xml" -> input("depend", "pom.xml", block);
      default ->
          throw new AssertionError(
              "%s: what does a reader do with a block of %s?".formatted(name, language));
    }
  }

  /** The text says where a block goes, or else its reader has to guess. */
  private String named(String language, String before) {
    Matcher file = Pattern.compile("`([^`\\s]+\\.(" + language + "|service))`").matcher(before);
    String last = null;
    while (file.find()) {
      last = file.group(1);
    }
    if (last == null) {
      throw new AssertionError(
          "%s: into which file goes this?%n%s".formatted(name, before.strip()));
    }
    return last;
  }

  private void input(String command, String file, String block) {
    script.append("%s %s <<'END'\n%sEND\n".formatted(command, quoted(file), block));
  }

  private void commands(String commands) {
    Matcher command = Pattern.compile("(.*\\\\\n)*.*\n").matcher(commands);
    while (command.find()) {
      boolean stays = STAYS.matcher(command.group()).find();
      script.append(stays ? "stays " + quoted(command.group().strip()) + "\n" : command.group());
    }
  }

  private void outputs(String block) {
    Matcher command = COMMAND.matcher(block);
    while (command.find()) {
      script.append(
          "shows %s %s\n"
              .formatted(
                  quoted(command.group("command").substring(2)), quoted(command.group("output"))));
    }
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
