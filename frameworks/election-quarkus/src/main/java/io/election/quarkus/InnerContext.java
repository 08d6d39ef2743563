package io.election.quarkus;

import io.smallrye.mutiny.Context;
import java.util.HashMap;
import java.util.Map;

/**
 * A copy of a Mutiny context with one entry of its own. All parts of a subscription share one
 * context, so only a copy tells the code upstream of a call from its siblings (rule O7).
 */
final class InnerContext {
  final Context context;

  private final Context shared;
  private final String key;
  private final Map<Object, Object> before = new HashMap<>();

  InnerContext(Context shared, String key, Object value) {
    this.shared = shared;
    this.key = key;
    for (Object name : ContextEntries.keys(shared)) {
      Object entry = ContextEntries.get(shared, name);
      if (entry != null && !name.equals(key)) {
        before.put(name, entry);
      }
    }
    this.context = Context.empty();
    before.forEach((name, entry) -> ContextEntries.put(context, name, entry));
    ContextEntries.put(context, key, value);
  }

  /** Applies the changes of the copy to the shared context. */
  void close() {
    before.keySet().stream()
        .filter(name -> ContextEntries.get(context, name) == null)
        .forEach(name -> ContextEntries.delete(shared, name));
    for (Object name : ContextEntries.keys(context)) {
      Object entry = ContextEntries.get(context, name);
      if (entry != null && !name.equals(key) && !entry.equals(before.get(name))) {
        ContextEntries.put(shared, name, entry);
      }
    }
  }
}
