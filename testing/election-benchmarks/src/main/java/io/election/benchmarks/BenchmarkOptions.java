package io.election.benchmarks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The options of a benchmark. It reads each with its default, and then calls {@link #check}. */
final class BenchmarkOptions {

  private final Map<String, String> given = new LinkedHashMap<>();
  private final List<String> known = new ArrayList<>();

  /** The benchmark cannot start, and the message says why. */
  static final class Unusable extends RuntimeException {
    Unusable(String message) {
      super(message);
    }
  }

  BenchmarkOptions(List<String> words) {
    for (int i = 0; i < words.size(); i += 2) {
      if (i + 1 == words.size() && !words.get(i).equals("--help")) {
        throw new Unusable(words.get(i) + " has no value; --help lists the options");
      }
      given.put(words.get(i), i + 1 < words.size() ? words.get(i + 1) : "");
    }
  }

  boolean has(String name) {
    return given.containsKey(name);
  }

  String text(String name, String usual) {
    known.add(name + " '" + usual + "'");
    return Objects.requireNonNullElse(given.remove(name), usual);
  }

  /** A number above zero, unless the default is zero. */
  int number(String name, int usual) {
    return parse(name, text(name, String.valueOf(usual)), Math.min(usual, 1));
  }

  /** A number that may be zero. */
  int count(String name, int usual) {
    return parse(name, text(name, String.valueOf(usual)), 0);
  }

  List<Integer> numbers(String name, String usual) {
    return Stream.of(text(name, usual).split(",")).map(each -> parse(name, each, 1)).toList();
  }

  private static int parse(String name, String value, int least) {
    if (!value.matches("\\d{1,9}") || Integer.parseInt(value) < least) {
      throw new Unusable(name + " needs a whole number from " + least + ", not '" + value + "'");
    }
    return Integer.parseInt(value);
  }

  /** A list with commas, of which each word is one of the choices. */
  List<String> choices(String name, String usual, String choices) {
    List<String> chosen = Stream.of(text(name, usual).split(",", -1)).distinct().toList();
    if (!usual.equals(choices)) {
      known.add("(of " + choices + ")");
    }
    if (!List.of(choices.split(",")).containsAll(chosen)) {
      throw new Unusable(
          name + " takes any of " + choices + ", not '" + String.join(",", chosen) + "'");
    }
    return chosen;
  }

  /** Refuses options that were not read, and answers {@code --help}. */
  void check() {
    if (!given.isEmpty()) {
      String name = given.keySet().iterator().next();
      String refusal = name.equals("--help") ? "" : "there is no option " + name + "; ";
      throw new Unusable(refusal + "the options are " + String.join(" ", known));
    }
  }
}
