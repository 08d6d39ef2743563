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
  private final Map<String, Object> before = new HashMap<>();

  InnerContext(Context shared, String key, Object value) {
    this.shared = shared;
    this.key = key;
    for (String name : shared.keys()) {
      Object entry = shared.getOrElse(name, () -> null);
      if (entry != null && !name.equals(key)) {
        before.put(name, entry);
      }
    }
    this.context = Context.from(before).put(key, value);
  }

  /** Applies the changes of the copy to the shared context. */
  void close() {
    before.keySet().stream().filter(name -> !context.contains(name)).forEach(shared::delete);
    for (String name : context.keys()) {
      Object entry = context.getOrElse(name, () -> null);
      if (entry != null && !name.equals(key) && !entry.equals(before.get(name))) {
        shared.put(name, entry);
      }
    }
  }
}
