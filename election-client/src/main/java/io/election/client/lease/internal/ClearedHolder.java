package io.election.client.lease.internal;

import io.election.api.lease.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a holder that an operator has removed from its record (rule G9). A release also clears
 * the instance, so an instance without a name shows that the holder may still lead.
 */
public final class ClearedHolder {
  private static final String NAME = "(cleared)";

  private ClearedHolder() {}

  /** Returns the holder of a record that names none; null if the record was released. */
  public static @Nullable Owner of(String instance) {
    return instance.isEmpty() ? null : new Owner(NAME, "", instance);
  }

  /** Whether {@link #of} made this holder. */
  public static boolean is(Owner holder) {
    return holder.name().equals(NAME);
  }
}
