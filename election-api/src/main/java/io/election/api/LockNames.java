package io.election.api;

import io.election.api.internal.keys.KeyEncoding;
import io.election.api.internal.keys.KeySets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes the name of the lock for one key, such as an account or an order. The calls of one key do
 * not overlap, and different keys run at once. Unlike other names, it leaves no row and no Lease
 * behind, so the keys need no bound. A {@link LockKey} takes the same lock.
 *
 * <pre>{@code
 * elections.callExclusively(LockNames.of("account", accountId), () -> withdraw(accountId));
 * }</pre>
 *
 * <p>Such a name is only ever a lock: elections, partitions and jobs refuse it. It begins with the
 * reserved prefix {@code election-key/}, and is the same in every version. Its tokens need 64 bits.
 *
 * @since 1.1.0
 */
public final class LockNames {

  private LockNames() {}

  /**
   * Returns the name for {@link Elections#runExclusively} and {@link Elections#callExclusively}.
   *
   * <p>A part is a {@code String}, a whole number, a {@code UUID}, an enum, a {@code LocalDate}, a
   * {@code YearMonth}, a {@code Year}, or a record with one such component. {@code 42}, {@code 42L}
   * and {@code "42"} are one key. Text is compared exactly, and may have any length. A part that
   * could not be the name of a lock is stored and logged only as its SHA-256.
   *
   * @param lock 1 to 64 ASCII letters, digits, dots, underscores and hyphens
   * @param parts the key; at least one part
   * @throws IllegalArgumentException if no lock can have that name, or if a part is null, empty, of
   *     another type, or a text with a lone surrogate
   */
  public static String of(String lock, Object... parts) {
    return KeyEncoding.of(lock, parts);
  }

  /**
   * Returns a name that stands for several keys of one lock. {@link Elections#runExclusively} and
   * {@link Elections#callExclusively} take them as {@link LockEach} does: in one fixed order,
   * within one wait, and all or none.
   *
   * <pre>{@code
   * elections.runExclusively(LockNames.each("account", List.of(from, to)), () -> move(from, to));
   * }</pre>
   *
   * <p>One fence of {@link LeaderCall#current} covers all keys.
   *
   * @param keys each is the only part of a key, or a {@code List} of its parts; see {@link #of}.
   *     Without any, the task runs at once
   * @throws IllegalArgumentException if {@link #of} refuses a key, or if more than 1,000 differ
   * @since 2.0.0
   */
  public static String each(String lock, Collection<?> keys) {
    return KeySets.of(
        lock,
        keys.stream()
            .<@Nullable Object[]>map(
                key -> key instanceof List<?> parts ? parts.toArray() : new Object[] {key}));
  }

  /**
   * Returns the name with which a call takes a lock as it was before its key was added or changed.
   * A replica otherwise refuses to take one lock both with and without a key, or with different
   * numbers of parts, because such calls do not exclude each other. If no method declares the lock,
   * its first call on each replica sets the number of parts.
   *
   * <pre>{@code
   * // Excludes the replicas whose bill(tenant) has no @LockKey yet.
   * elections.runExclusively(LockNames.former("billing"), () -> billing.bill(tenant));
   * }</pre>
   *
   * <p>The call takes exactly the given name, and excludes only the calls of that name. Only {@link
   * Elections#runExclusively} and {@link Elections#callExclusively} accept the result.
   *
   * @param name that of a lock without a key, or a result of {@link #of} or {@link #each}
   * @since 2.0.0
   */
  public static String former(String name) {
    return KeyEncoding.FORMER + Objects.requireNonNull(name, "name");
  }
}
