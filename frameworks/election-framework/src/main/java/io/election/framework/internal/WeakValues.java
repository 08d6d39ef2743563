package io.election.framework.internal;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Shares one value for each name while anything else refers to it. An application may use a name
 * for each tenant, and a job, a call or a retired record may outlast any of its steps. Safe for use
 * by any thread.
 */
public final class WeakValues<V> {

  /**
   * A new value.
   *
   * @param forget runs some time after the value has gone, and must not refer to it
   */
  public record Made<V>(V value, Runnable forget) {}

  private static final class Entry<V> extends WeakReference<V> {
    private final String name;
    private final Runnable forget;

    Entry(String name, Made<V> made, ReferenceQueue<V> gone) {
      super(made.value(), gone);
      this.name = name;
      this.forget = made.forget();
    }
  }

  private final Map<String, Entry<V>> entries = new ConcurrentHashMap<>();
  private final ReferenceQueue<V> gone = new ReferenceQueue<>();

  /** Returns the value of a name. It holds no lock while it makes one, which may call it again. */
  public V get(String name, Supplier<Made<V>> making) {
    for (Object next = gone.poll(); next instanceof Entry<?> entry; next = gone.poll()) {
      if (entries.remove(entry.name, entry)) {
        entry.forget.run();
      }
    }
    Made<V> made = null;
    while (true) {
      Entry<V> known = entries.get(name);
      V value = known == null ? null : known.get();
      if (value != null) {
        if (made != null) {
          made.forget().run();
        }
        return value;
      } else if (known != null) {
        if (entries.remove(name, known)) {
          known.forget.run();
        }
      } else if (made == null) {
        made = making.get();
      } else if (entries.putIfAbsent(name, new Entry<>(name, made, gone)) == null) {
        return made.value();
      }
    }
  }
}
