package org.acme.shop;

import io.election.member.keys.KeySource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The application's own configuration, written as {@code key=value,key=value}. */
final class OwnKeys implements KeySource {

  private final Map<String, String> values = new HashMap<>();

  OwnKeys(String text) {
    for (String entry : text.split(",", -1)) {
      String[] parts = entry.split("=", 2);
      values.put(parts[0], parts[1]);
    }
  }

  @Override
  public String value(String key) {
    return values.get(key);
  }

  @Override
  public Collection<String> names() {
    return values.keySet();
  }
}
