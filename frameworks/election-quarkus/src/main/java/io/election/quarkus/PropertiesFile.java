package io.election.quarkus;

import io.election.api.file.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the files that have a key and a value on each line. A clean file means what it means to
 * {@link Properties}. It refuses as {@link TextFile} does, and never repeats a value.
 */
public final class PropertiesFile {

  /** The last two are no comments to Java, but people use them as such, and they set nothing. */
  private static final Pattern COMMENT = Pattern.compile("(?s)[\\h\\f\\p{Cf}]*((#|!|;|//).*)?");

  private static final Pattern OUR_KEY =
      Pattern.compile("(%[^.]+\\.|)((election|quarkus)\\..+|node\\.id)");

  /** The start of a line that is meant to set one of our keys. */
  private static final Pattern MEANT_FOR_US =
      Pattern.compile(
          "(?i)[^a-z0-9%]*((export|set) +|(?<=-)D|)(%[^.]+\\.|)"
              + "(?<key>(election|quarkus)(?![a-z])[\\w.-]*|node[._-]?id\\b)");

  private static final Pattern EXPORT = Pattern.compile("^\\s*export\\s+(?=\\w+=)");
  private static final Pattern QUOTED_VARIABLE =
      Pattern.compile(
          "\\s*(?<key>[^\\s=]+)\\s*=\\s*(?:'(?<single>[^']*)'|\"(?<double>(?:[^\"\\\\]|\\\\.)*+)\")"
              + "\\s*(#.*)?");

  private static final Pattern WINDOWS_PATH = Pattern.compile("[^=]*=\\s*[A-Za-z]:\\\\[^\\\\].*");

  private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^:${}]+)");

  private static final Pattern DECORATED_TRUE =
      Pattern.compile("(?i)[\"'“„]true[\"'”“].*|true *([#;,\\u00A0]|//).*");

  /** A blank at the end of these may be meant. */
  private static final Pattern EXACT_VALUE = Pattern.compile("(?i).*(password|secret|format)$");

  /** A line together with those that continue it. */
  private record Line(int number, String text) {}

  private PropertiesFile() {}

  /** A node's configuration. A line that misses one of its keys by its spelling is refused. */
  public static Map<String, String> configuration(TextFile file) {
    Map<String, String> values = new LinkedHashMap<>();
    List<Line> lines = lines(file, PropertiesFile::isForeign);
    Set<String> referredTo =
        lines.stream()
            .flatMap(line -> EXPRESSION.matcher(line.text()).results())
            .map(found -> found.group(1))
            .collect(Collectors.toSet());
    for (Line line : lines) {
      parse(file, line)
          .forEach(
              (key, value) -> {
                // Other keys may be there for expressions to refer to.
                if (!referredTo.contains(key)) {
                  refuseNearKey(file, line, key);
                }
                values.put(key, checked(file, line, key, value));
              });
    }
    return values;
  }

  /** A file {@code .env}, which may have {@code export} and quotes as for a shell. */
  public static Map<String, String> environment(TextFile file) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Line line : lines(file, PropertiesFile::isForeign)) {
      String text = EXPORT.matcher(line.text()).replaceFirst("");
      Matcher quoted = QUOTED_VARIABLE.matcher(text);
      if (quoted.matches()) {
        String single = quoted.group("single");
        String value = single == null ? quoted.group("double") : single.replace("\\", "\\\\");
        text = quoted.group("key") + "=" + value.replaceFirst("^ ", "\\\\ ");
      }
      for (Map.Entry<String, String> variable :
          parse(file, new Line(line.number(), text)).entrySet()) {
        if (!variable
            .getKey()
            .matches("(?i)_\\w+|(%[^.]+\\.|)(export|election|quarkus|node)[\\w.\"-]*")) {
          refuseNearKey(file, line, variable.getKey());
        }
        String key = variable.getKey().toLowerCase(Locale.ROOT).replace('_', '.');
        values.put(variable.getKey(), checked(file, line, key, variable.getValue()));
      }
    }
    return values;
  }

  /** Any other file in the format of {@link Properties}, whose values are lists of names. */
  public static Map<String, String> plain(TextFile file) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Line line : lines(file, text -> false)) {
      if (line.text().codePoints().anyMatch(TextFile::isInvisible)) {
        throw file.refusal(line.number(), "the line has an invisible character; type it again");
      }
      values.putAll(parse(file, line));
    }
    return values;
  }

  /** Other programs may share the file, and write their lines in another encoding. */
  private static boolean isForeign(String line) {
    return !MEANT_FOR_US.matcher(line).lookingAt();
  }

  private static List<Line> lines(TextFile file, Predicate<String> hasAnyEncoding) {
    List<String> all = file.lines(hasAnyEncoding.or(COMMENT.asMatchPredicate()));
    List<Line> lines = new ArrayList<>();
    int next = 0;
    while (next < all.size()) {
      int number = next + 1;
      StringBuilder text = new StringBuilder(all.get(next++));
      if (!COMMENT.matcher(text).matches()) {
        while (isContinued(all.get(next - 1)) && next < all.size()) {
          text.append('\n').append(all.get(next++));
        }
        lines.add(new Line(number, text.toString()));
      }
    }
    return lines;
  }

  private static boolean isContinued(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\\') {
      end--;
    }
    return (line.length() - end) % 2 != 0;
  }

  private static Map<String, String> parse(TextFile file, Line line) {
    String advice = "a backslash begins an escape here; write / or \\\\";
    if (WINDOWS_PATH.matcher(line.text()).matches()
        && MEANT_FOR_US.matcher(line.text()).lookingAt()) {
      throw file.refusal(line.number(), advice);
    }
    Properties parsed = new Properties();
    try {
      parsed.load(new StringReader(line.text()));
    } catch (IllegalArgumentException | IOException malformedEscape) {
      throw file.refusal(line.number(), advice);
    }
    Map<String, String> values = new LinkedHashMap<>();
    parsed.forEach((key, value) -> values.put(key.toString(), value.toString()));
    return values;
  }

  private static void refuseNearKey(TextFile file, Line line, String key) {
    if (OUR_KEY.matcher(key).matches()) {
      if (key.codePoints().anyMatch(TextFile::isInvisible)) {
        throw file.refusal(line.number(), "the key has an invisible character; type it again");
      }
      return;
    }
    Matcher meant = MEANT_FOR_US.matcher(line.text());
    boolean isMeantForUs = meant.lookingAt();
    String written = isMeantForUs ? line.text().substring(0, meant.end()).strip() : key;
    String advice =
        KeyNames.nearest(isMeantForUs ? meant.group("key") : key)
            .map(right -> "did you mean " + right + "?")
            .orElse(isMeantForUs ? "write each key in full, like election.cluster-id=orders" : "");
    if (!advice.isEmpty()) {
      throw file.refusal(line.number(), "unknown key " + TextFile.visible(written) + "; " + advice);
    }
  }

  /** The value without blanks at its end, unless they may be meant. */
  private static String checked(TextFile file, Line line, String key, String value) {
    if (key.contains("quarkus.") && DECORATED_TRUE.matcher(value).matches()) {
      throw file.refusal(
          line.number(),
          "Quarkus would read this as false; write true without quotes or a comment");
    }
    boolean isHash = value.matches("\\p{XDigit}{32,}\\s+");
    boolean mayBeMeant =
        !OUR_KEY.matcher(key).matches()
            || EXACT_VALUE.matcher(key).matches()
            || (key.contains(".embedded.users.") && !isHash)
            || key.matches(".*[.-](password|secret)\\..*");
    return mayBeMeant ? value : value.stripTrailing();
  }
}
