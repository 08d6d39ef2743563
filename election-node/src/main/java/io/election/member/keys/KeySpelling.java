package io.election.member.keys;

import io.election.api.file.TextFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds keys and environment variables that are meant for Election and would be ignored. */
public final class KeySpelling {

  public static final String NAMES_OF_USERS = "election.security.elect.";

  private static final String PREFIX = "election.";
  private static final String MEMBER = "election.members.ID=host:port, with an ID from 1";

  /** The most letters by which a mistyped key differs from the right one. */
  private static final int MOST_EDITS = 2;

  private static final Pattern DISGUISE = Pattern.compile("^[\\h\\p{Cf}]*(-D)?");

  private static final List<String> KEYS = List.copyOf(KeyTable.DEFAULTS.keySet());

  private record Spelling(String key, String letters) {}

  /** A file may have thousands of foreign keys, and each is compared with all of these. */
  private static final List<Spelling> SPELLINGS =
      KEYS.stream().map(key -> new Spelling(key, letters(key))).toList();

  private KeySpelling() {}

  /**
   * Refuses what is certainly a mistake.
   *
   * @param read refuses a key whose value cannot be resolved
   * @throws StartRefusedException if a key is unknown, or a member is written in a way that is not
   *     read
   */
  static void refuseUnknown(KeySource config, Consumer<String> read) {
    for (String name : config.names()) {
      if (name.startsWith(PREFIX)) {
        read.accept(name);
        if (!config.isVariable(name) && !isKnown(name) && !ListKeys.isItem(name, config::value)) {
          throw new StartRefusedException("unknown key %s; %s", name, advice(name));
        }
      } else {
        refuseDisguised(config, name);
      }
    }
    for (String variable : variables(config)) {
      if (dropsMembers(config, variable) && !isReferredTo(config, variable)) {
        throw new StartRefusedException(
            "unknown variable %s; give each member one like ELECTION_MEMBERS_1=host:port, with an ID from 1",
            variable);
      }
    }
  }

  /** {@code ELECTION_MEMBERS} does harm only if a node would take the default members instead. */
  private static boolean dropsMembers(KeySource config, String variable) {
    return variable.matches("ELECTION_MEMBERS_(0[0-9]*|[0-9]{10,})")
        || (variable.equals("ELECTION_MEMBERS")
            && config.isWritten("node.id")
            && !config.isWritten("election.join")
            && Settings.unchecked(config).otherEngine().isEmpty()
            && Settings.unchecked(config).members().isEmpty());
  }

  private static boolean isReferredTo(KeySource config, String variable) {
    return config.names().stream()
        .filter(name -> name.startsWith(PREFIX))
        .map(name -> String.valueOf(config.rawValue(name)))
        .anyMatch(
            raw -> raw.contains("${" + variable + "}") || raw.contains("${" + variable + ":"));
  }

  private static boolean isKnown(String name) {
    return KEYS.contains(name)
        || MemberAddresses.isKey(name)
        || name.startsWith(NAMES_OF_USERS)
        || PlugInKeys.isKey(name);
  }

  /** Quarkus takes a byte order mark for a part of the first key of an application's file. */
  private static void refuseDisguised(KeySource config, String name) {
    String meant = DISGUISE.matcher(name).replaceFirst("").toLowerCase(Locale.ROOT);
    if (isKnown(meant) && !config.isWritten(meant)) {
      throw new StartRefusedException(
          "unknown key %s; write %s%s",
          name,
          meant,
          TextFile.isInvisible(name.charAt(0))
              ? ", and save the file without a byte order mark or other invisible characters"
              : "");
    }
  }

  private static String advice(String name) {
    if (name.matches("election\\.members?([.\\[].*)?")) {
      return "write " + MEMBER;
    }
    if (name.matches("election\\.(store|storage|transport)\\..+")) {
      return "only a store or a transport of your own has keys, like election.store.NAME.KEY or election.transport.NAME.KEY";
    }
    List<String> below = KEYS.stream().filter(key -> key.startsWith(name + ".")).toList();
    if (!below.isEmpty()) {
      return "did you mean " + String.join(" or ", below) + "?";
    }
    return nearest(name)
        .or(() -> withSameEnd(name))
        .map(key -> "did you mean " + key + "?")
        .orElse("docs/reference/configuration.md lists the keys");
  }

  /** A key whose group was left out, like {@code election.protect-reads}. */
  private static Optional<String> withSameEnd(String name) {
    String end = name.substring(name.lastIndexOf('.'));
    return KEYS.stream().filter(key -> key.endsWith(end)).findFirst();
  }

  /**
   * A warning for each variable that is nearly a key. The environment is shared with other
   * programs, so no such variable is refused: {@code ELECTION_URL}, say, is not meant for a node.
   */
  static List<String> warnings(KeySource config) {
    List<String> known = KEYS.stream().map(KeySpelling::asVariable).toList();
    List<String> warnings = new ArrayList<>();
    for (String variable : variables(config)) {
      if (!known.contains(variable)) {
        nearest(variable)
            .map(KeySpelling::asVariable)
            .or(() -> memberFor(variable))
            .filter(meant -> !isReferredTo(config, variable))
            .map(meant -> "the variable " + variable + " is ignored; did you mean " + meant + "?")
            .ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  private static Optional<String> memberFor(String variable) {
    if (variable.equals("ELECTION_MEMBERS")) {
      return Optional.of("ELECTION_MEMBERS_1");
    }
    return variable.matches("ELECTION_(MEMBER_?|MEMBERS)[0-9]+")
        ? Optional.of("ELECTION_MEMBERS_" + variable.replaceAll("[^0-9]", ""))
        : Optional.empty();
  }

  /** The variables {@code ELECTION_*} that have a value. */
  private static Set<String> variables(KeySource config) {
    Set<String> variables = new TreeSet<>();
    config.variables().stream()
        .map(KeySpelling::asVariable)
        .filter(variable -> variable.startsWith("ELECTION_"))
        .forEach(variables::add);
    return variables;
  }

  /** Returns the environment variable that stands for a key. */
  public static String asVariable(String key) {
    return key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
  }

  /** The key that a name is a misspelling of. Case and separators do not count. */
  public static Optional<String> nearest(String name) {
    String letters = letters(name);
    return SPELLINGS.stream()
        .filter(known -> edits(known.letters(), letters) <= MOST_EDITS)
        .min(Comparator.comparingInt(known -> edits(known.letters(), letters)))
        .map(Spelling::key);
  }

  private static String letters(String name) {
    return asVariable(name).replace("_", "");
  }

  /** The Levenshtein distance, or any larger number if that is above {@link #MOST_EDITS}. */
  private static int edits(String from, String to) {
    if (Math.abs(from.length() - to.length()) > MOST_EDITS) {
      return Integer.MAX_VALUE;
    }
    int[] previous = new int[to.length() + 1];
    for (int j = 0; j < previous.length; j++) {
      previous[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int[] row = new int[previous.length];
      row[0] = i;
      int least = i;
      for (int j = 1; j < row.length; j++) {
        int replaced = previous[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replaced, Math.min(previous[j], row[j - 1]) + 1);
        least = Math.min(least, row[j]);
      }
      if (least > MOST_EDITS) {
        return Integer.MAX_VALUE;
      }
      previous = row;
    }
    return previous[to.length()];
  }
}
