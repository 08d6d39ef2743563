package io.election.framework.calls.internal;

import io.election.api.LockKey;
import io.election.api.internal.keys.KeyEncoding;
import io.election.framework.internal.KeyMark;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link LockKey} from the arguments of a call.
 *
 * @param index that of the marked parameter
 * @param getters those of the key's parts; empty if the argument is the key
 */
public record MethodKey(int index, List<Method> getters) {

  /**
   * Finds the parts of a mark.
   *
   * @throws IllegalArgumentException if one is missing, or has no type of a key
   */
  static MethodKey of(KeyMark mark) {
    Class<?> type = mark.type();
    if (mark.properties().isEmpty() && !KeyEncoding.isPart(type)) {
      throw new IllegalArgumentException(
          "its parameter has the type "
              + type.getSimpleName()
              + "; pass "
              + KeyEncoding.TYPES
              + ". For an entity, pass its id and load it inside the lock; for a request, name a property, as in @LockKey(\"orderNo\")");
    }
    return new MethodKey(
        mark.index(), mark.properties().stream().map(name -> getter(type, name)).toList());
  }

  private static Method getter(Class<?> type, String property) {
    Method getter =
        Stream.concat(
                Stream.ofNullable(type.getRecordComponents())
                    .flatMap(Stream::of)
                    .filter(component -> component.getName().equals(property))
                    .map(RecordComponent::getAccessor),
                Stream.of(type.getMethods()).filter(method -> isGetter(method, property)))
            // A bridge has the wider type of the getter that it overrides.
            .min((one, other) -> Boolean.compare(one.isBridge(), other.isBridge()))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        type.getSimpleName()
                            + " has no property '"
                            + property
                            + "'; name a record component or a public getter of the argument itself"));
    Class<?> part = KeyMark.resolve(getter.getGenericReturnType(), getter.getReturnType(), type);
    if (!KeyEncoding.isPart(part)) {
      throw new IllegalArgumentException(
          "the property '"
              + property
              + "' has the type "
              + part.getSimpleName()
              + "; name one that is "
              + KeyEncoding.TYPES);
    }
    return getter;
  }

  /** Kotlin appends a hyphen and a hash to the getter of a value class, which returns its value. */
  private static boolean isGetter(Method method, String property) {
    return !property.isEmpty()
        && method.getParameterCount() == 0
        && !Modifier.isStatic(method.getModifiers())
        && method
            .getName()
            .replaceFirst("-.*", "")
            .equals(
                "get" + property.substring(0, 1).toUpperCase(Locale.ROOT) + property.substring(1));
  }

  int parts() {
    return Math.max(1, getters.size());
  }

  /**
   * Returns the name of a call's lock.
   *
   * @throws IllegalArgumentException if the key is null or empty
   */
  String nameOf(String lock, @Nullable Object[] arguments) {
    Object argument = arguments[index];
    return KeyEncoding.of(
        lock,
        argument == null || getters.isEmpty()
            ? new Object[] {argument}
            : getters.stream().map(getter -> KeyEncoding.read(getter, argument)).toArray());
  }
}
