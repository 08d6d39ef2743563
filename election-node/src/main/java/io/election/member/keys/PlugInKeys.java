package io.election.member.keys;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys {@code election.store.NAME.*} and {@code election.transport.NAME.*}, which belong to a
 * store or a transport of the user's own. Their values may be secrets, so no message shows one.
 */
public final class PlugInKeys {

  private static final Pattern KEY = Pattern.compile("election\\.(store|transport)\\.([^.]+)\\..+");

  private final KeySource source;
  private final String kind;

  /**
   * @param kind {@code store} or {@code transport}
   */
  PlugInKeys(KeySource source, String kind) {
    this.source = source;
    this.kind = kind;
  }

  /** The built-in stores and transports have no such keys. */
  static boolean isKey(String name) {
    Matcher key = KEY.matcher(name);
    return key.matches() && !KeyFormat.isOwnName(key.group(2));
  }

  /**
   * Refuses a key that nothing would read. A variable may belong to another program.
   *
   * @param installed the names of all stores, or of all transports
   */
  public void refuseOthersThan(Collection<String> installed) {
    for (String key : source.names()) {
      if (key.startsWith("election." + kind + ".")
          && !source.isVariable(key)
          && installed.stream().map(this::prefix).noneMatch(key::startsWith)) {
        throw new StartRefusedException(
            "unknown key %s; it names no %s on the class path; there are %s",
            key, kind, String.join(", ", installed));
      }
    }
  }

  /** Returns the keys of one store or transport, without their prefix and without empty ones. */
  public Map<String, String> of(String name) {
    String prefix = prefix(name);
    Map<String, String> keysByVariable = new TreeMap<>();
    for (String key : source.names()) {
      if (key.startsWith(prefix) && !source.isVariable(key)) {
        keysByVariable.put(KeySpelling.asVariable(key), key);
      }
    }
    for (String written : source.variables()) {
      String variable = KeySpelling.asVariable(written);
      if (variable.startsWith(KeySpelling.asVariable(prefix))) {
        String end = variable.substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '-');
        keysByVariable.putIfAbsent(variable, prefix + end);
      }
    }
    Map<String, String> values = new TreeMap<>();
    for (String key : keysByVariable.values()) {
      Settings.unchecked(source)
          .text(key)
          .ifPresent(value -> values.put(key.substring(prefix.length()), asWritten(key, value)));
    }
    return Map.copyOf(values);
  }

  /** Quarkus would make one dollar sign of two, also in a password that is no expression. */
  private String asWritten(String key, String value) {
    String raw = source.rawValue(key);
    return raw != null && raw.contains("$$") && !raw.contains("${") ? raw.strip() : value;
  }

  private String prefix(String name) {
    return "election." + kind + "." + name + ".";
  }
}
