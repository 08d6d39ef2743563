package io.election.transport.stream;

import io.election.api.transport.Sender;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fills every component of a record by reflection, so a field that the codec lacks is noticed. */
final class RandomMessages {

  private final Random random;

  RandomMessages(long seed) {
    random = new Random(seed);
  }

  <T> T of(Class<T> type) {
    return type.cast(value(type));
  }

  private Object value(Type type) {
    if (type instanceof ParameterizedType collection) {
      List<Object> values =
          Stream.generate(() -> value(collection.getActualTypeArguments()[0]))
              .limit(random.nextInt(4))
              .toList();
      return collection.getRawType() == Set.class ? Set.copyOf(values) : values;
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isSealed() && plain.isInterface()) {
      return value(oneOf(plain.getPermittedSubclasses()));
    } else if (plain.isEnum()) {
      return oneOf(plain.getEnumConstants());
    } else if (plain.isRecord()) {
      return record(plain);
    } else if (plain == long.class || plain == Long.class) {
      return random.nextLong() >>> (1 + random.nextInt(63));
    } else if (plain == int.class || plain == Integer.class) {
      return 1 + (random.nextInt() >>> (2 + random.nextInt(30)));
    } else if (plain == boolean.class) {
      return random.nextBoolean();
    } else if (plain == UUID.class) {
      return new UUID(random.nextLong(), random.nextLong());
    }
    return (random.nextBoolean() ? "t" : "ä€") + random.nextInt(1_000_000);
  }

  private <T> T oneOf(T[] values) {
    return values[random.nextInt(values.length)];
  }

  /** Draws until the constructor takes the values. */
  private Object record(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    for (int attempt = 1; ; attempt++) {
      try {
        Object[] values = Arrays.stream(components).map(this::component).toArray();
        return type.getDeclaredConstructor(types).newInstance(values);
      } catch (ReflectiveOperationException refused) {
        if (attempt == 10_000) {
          throw new LinkageError("no valid " + type, refused);
        }
      }
    }
  }

  private @Nullable Object component(RecordComponent component) {
    if (component.getAnnotatedType().isAnnotationPresent(Nullable.class) && random.nextBoolean()) {
      return null;
    }
    return switch (component.getName()) {
      case "protocolVersion" -> Sender.CURRENT_PROTOCOL_VERSION;
      case "clusterId", "host" -> "name" + random.nextInt(100);
      case "port", "priority" -> 1 + random.nextInt(100);
      case "token" -> random.nextLong(1, Long.MAX_VALUE);
      case "waitMillis", "ageMillis", "ttlMillis" -> random.nextLong(1L << 40);
      default -> value(component.getGenericType());
    };
  }
}
