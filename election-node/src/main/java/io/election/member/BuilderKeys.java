package io.election.member;

import io.election.member.keys.KeySource;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys that were set on a builder, over those of the source that it began with. */
record BuilderKeys(Map<String, String> set, KeySource source) implements KeySource {

  private static final String TRANSPORT = "election.transport";

  @Override
  public @Nullable String value(String key) {
    String value = set.containsKey(key) ? set.get(key) : source.value(key);
    // The default of the key needs Quarkus.
    return key.equals(TRANSPORT) && (value == null || value.isBlank()) ? "stream" : value;
  }

  @Override
  public @Nullable String rawValue(String key) {
    return set.containsKey(key) ? set.get(key) : source.rawValue(key);
  }

  @Override
  public Collection<String> names() {
    return Stream.concat(set.keySet().stream(), source.names().stream()).toList();
  }

  @Override
  public Collection<String> variables() {
    return source.variables();
  }

  @Override
  public boolean isVariable(String key) {
    return !set.containsKey(key) && source.isVariable(key);
  }

  @Override
  public boolean isWritten(String key) {
    return set.containsKey(key) || source.isWritten(key);
  }
}
