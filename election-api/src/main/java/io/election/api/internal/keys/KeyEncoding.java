package io.election.api.internal.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.util.HexFormat;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes the name of a key, {@code election-key/LOCK=PARTS}, which is a stored format. */
public final class KeyEncoding {

  /** Begins each such name. */
  public static final String PREFIX = "election-key/";

  /** Marks the result of {@code LockNames.former}. No name has a control character. */
  public static final String FORMER = "former\t";

  /** The types of a part, for messages. */
  public static final String TYPES =
      "a String, a whole number, a UUID, an enum, a LocalDate, a YearMonth, a Year, or a record with one such component";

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
          LocalDate.class,
          YearMonth.class,
          Year.class);

  private KeyEncoding() {}

  /** Returns the name under which a lock is stored. */
  public static String stored(String name) {
    return name.startsWith(FORMER) ? name.substring(FORMER.length()) : name;
  }

  /**
   * Returns the text with which the names of all keys of a lock begin.
   *
   * @throws IllegalArgumentException if a lock with keys cannot have this name
   */
  public static String prefixOf(String lock) {
    if (!READABLE.matcher(lock).matches()) {
      throw new IllegalArgumentException(
          "the name of a lock with keys must have 1 to 64 ASCII letters, digits, dots, underscores and hyphens, unlike "
              + (lock.matches("[ -~]{0,80}") ? "'" + lock + "'" : "this long or unprintable one"));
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
    StringJoiner written = new StringJoiner(",");
    for (Object part : parts) {
      String text = text(lock, part);
      written.add(text);
      key.add(READABLE.matcher(text).matches() ? text : "~" + digest(text));
    }
    String name =
        prefix + (prefix.length() + key.length() > LONGEST ? "~~" + digest(key.toString()) : key);
    if (name.indexOf('~') >= 0) {
      WrittenKeys.remember(name, written.toString());
    }
    return name;
  }

  /** Counts the parts in a key's name, unless that has only the digest of all parts. */
  public static int partsOf(String name) {
    return 1 + (int) name.chars().filter(each -> each == ',').count();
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
    } else if (!UTF_8.newEncoder().canEncode(text)) {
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
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException inEveryJvm) {
      throw new IllegalStateException(inEveryJvm);
    }
  }

  private static IllegalArgumentException refusal(String lock, String problem) {
    return new IllegalArgumentException("a key of the lock " + lock + " " + problem);
  }
}
