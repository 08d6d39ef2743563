package io.election.api.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.named.ElectionName;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names of locks for keys: {@code election-key/LOCK=PARTS}. They are a stored format. Only this
 * class decides whether a name is one of them.
 */
public final class KeyedNames {

  /** Begins each such name. */
  public static final String PREFIX = "election-key/";

  /** The types of a part, for messages. */
  public static final String TYPES =
      "a String, a whole number, a UUID, an enum, a LocalDate, or a record with one such component";

  /** The most rows that one sweep reads. Without the right to delete, a table has no bound. */
  public static final int MOST_LISTED = 20_000;

  private static final int LONGEST = 240;
  private static final Pattern READABLE = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  /** The {@code toString} of these is specified. */
  private static final Set<Class<?>> VALUES =
      Set.of(
          String.class,
          byte.class,
          Byte.class,
          short.class,
          Short.class,
          int.class,
          Integer.class,
          long.class,
          Long.class,
          BigInteger.class,
          UUID.class,
          LocalDate.class);

  private KeyedNames() {}

  /** Returns whether a name is that of a key. */
  public static boolean isKey(String name) {
    return name.startsWith(PREFIX) && name.indexOf('=') > PREFIX.length();
  }

  /**
   * Returns a name that is to serve as something other than a lock.
   *
   * @param use such as "an election"
   * @throws IllegalArgumentException if it is that of a key
   */
  public static String requireNoKey(String name, String use) {
    if (isKey(name)) {
      throw new IllegalArgumentException(
          ElectionName.shown(name)
              + " is the lock for a key, and cannot name "
              + use
              + "; pass it to runExclusively, or choose a name that does not begin with "
              + PREFIX);
    }
    return name;
  }

  /** Returns the lock of a key's name, and any other name as it is. */
  public static String lockOf(String name) {
    return isKey(name) ? name.substring(PREFIX.length(), name.indexOf('=')) : name;
  }

  /**
   * Returns the text with which the names of all keys of a lock begin.
   *
   * @throws IllegalArgumentException if a lock with keys cannot have this name
   */
  public static String prefixOf(String lock) {
    if (!READABLE.matcher(lock).matches()) {
      throw new IllegalArgumentException(
          "the name of a lock with keys must have 1 to 64 ASCII letters, digits, dots, underscores and hyphens, unlike '"
              + ElectionName.shown(lock)
              + "'");
    }
    return PREFIX + lock + "=";
  }

  /** Returns whether each value of a declared type can be a part. */
  public static boolean isPart(Class<?> type) {
    return isValue(isWrapper(type) ? type.getRecordComponents()[0].getType() : type);
  }

  private static boolean isValue(Class<?> type) {
    return VALUES.contains(type) || Enum.class.isAssignableFrom(type);
  }

  private static boolean isWrapper(Class<?> type) {
    return type.isRecord() && type.getRecordComponents().length == 1;
  }

  /** See {@link io.election.api.LockNames#of}. */
  public static String of(String lock, @Nullable Object @Nullable [] parts) {
    String prefix = prefixOf(lock);
    if (parts == null) {
      throw refusal(lock, "is null");
    } else if (parts.length == 0) {
      throw refusal(lock, "is missing; pass at least one part");
    }
    StringJoiner key = new StringJoiner(",");
    for (Object part : parts) {
      String text = text(lock, part);
      key.add(READABLE.matcher(text).matches() ? text : "~" + digest(text));
    }
    return prefix
        + (prefix.length() + key.length() > LONGEST ? "~~" + digest(key.toString()) : key);
  }

  private static String text(String lock, @Nullable Object part) {
    Object value =
        part != null && isWrapper(part.getClass())
            ? read(part.getClass().getRecordComponents()[0].getAccessor(), part)
            : part;
    if (value == null) {
      throw refusal(lock, "is null");
    } else if (!isValue(value.getClass())) {
      throw refusal(lock, "has the type " + value.getClass().getName() + "; pass " + TYPES);
    }
    String text = value instanceof Enum<?> constant ? constant.name() : value.toString();
    if (text.isEmpty()) {
      throw refusal(lock, "is an empty text");
    } else if (ElectionName.hasLoneSurrogate(text)) {
      throw refusal(lock, "contains a lone surrogate, which UTF-8 cannot encode");
    }
    return text;
  }

  /**
   * Calls the getter of a part. Its unchecked exception is passed on.
   *
   * @throws IllegalArgumentException if it cannot be called
   */
  public static @Nullable Object read(Method getter, Object owner) {
    try {
      getter.trySetAccessible();
      return getter.invoke(owner);
    } catch (InvocationTargetException thrown) {
      if (thrown.getCause() instanceof Error error) {
        throw error;
      }
      throw thrown.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalArgumentException(getter + " has failed", thrown.getCause());
    } catch (IllegalAccessException closed) {
      throw new IllegalArgumentException(
          "a key cannot be read from " + getter + "; open its package to election.api", closed);
    }
  }

  private static String digest(String text) {
    return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(UTF_8)));
  }

  private static IllegalArgumentException refusal(String lock, String problem) {
    return new IllegalArgumentException("a key of the lock " + lock + " " + problem);
  }
}
