package io.election.framework.calls.internal;

import io.election.api.LockEach;
import io.election.api.LockKey;
import io.election.api.internal.keys.KeyEncoding;
import io.election.api.internal.keys.KeySets;
import io.election.framework.internal.KeyMark;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link LockKey} or each {@link LockEach} from the arguments of a call.
 *
 * @param sources one for each mark
 */
public record MethodKey(List<Source> sources, boolean isEach) {

  /**
   * A marked parameter.
   *
   * @param hasElements whether each of its elements has a key
   * @param paths the getters that lead to each part of a key. An empty path leads to the value
   */
  record Source(int index, boolean hasElements, List<List<Method>> paths) {

    /** Returns the parts of each key. */
    Stream<@Nullable Object[]> keys(@Nullable Object[] arguments) {
      Object argument = arguments[index];
      if (!hasElements || argument == null) {
        return Stream.<@Nullable Object[]>of(new Object[][] {partsOf(argument)});
      } else if (argument instanceof Collection<?> elements) {
        return elements.stream().map(this::partsOf);
      }
      return IntStream.range(0, Array.getLength(argument))
          .mapToObj(position -> partsOf(Array.get(argument, position)));
    }

    @Nullable Object[] partsOf(@Nullable Object value) {
      return paths.stream().map(path -> read(path, value)).toArray();
    }

    private static @Nullable Object read(List<Method> path, @Nullable Object start) {
      Object value = start;
      for (Method getter : path) {
        value = value == null ? null : KeyEncoding.read(getter, value);
      }
      return value;
    }
  }

  /**
   * Finds the parts of a method's marks, which are all of one kind.
   *
   * @throws IllegalArgumentException if one is missing, or has no type of a key
   */
  static MethodKey of(List<KeyMark> marks) {
    List<Source> sources = marks.stream().map(MethodKey::sourceOf).toList();
    if (sources.stream().map(source -> source.paths().size()).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "its marks have different numbers of parts, so they could never name the same key; name as many properties in each");
    }
    return new MethodKey(sources, marks.get(0).isEach());
  }

  private static Source sourceOf(KeyMark mark) {
    Class<?> type = mark.type();
    boolean hasElements = mark.isEach() && mark.hasElements();
    if (!mark.properties().isEmpty()) {
      return new Source(
          mark.index(),
          hasElements,
          mark.properties().stream().map(property -> path(mark, property)).toList());
    } else if (KeyEncoding.isPart(type)) {
      return new Source(mark.index(), hasElements, List.of(List.of()));
    } else if (mark.hasElements() && !mark.isEach()) {
      throw new IllegalArgumentException(
          "its parameter has the type "
              + type.getSimpleName()
              + "; write @LockEach for a key for each element, or pass "
              + KeyEncoding.TYPES);
    }
    throw new IllegalArgumentException(
        (hasElements ? "its elements have the type " : "its parameter has the type ")
            + type.getSimpleName()
            + "; pass "
            + KeyEncoding.TYPES
            + ". For an entity, pass its id and load it inside the lock; for a request, name a property, as in "
            + mark.annotation()
            + "(\"orderNo\")");
  }

  private static List<Method> path(KeyMark mark, String property) {
    List<Method> path = new ArrayList<>();
    Class<?> type = mark.type();
    for (String step : property.split("\\.", -1)) {
      Method getter = getter(type, step).orElse(null);
      if (getter == null) {
        throw new IllegalArgumentException(
            type.getSimpleName() + " has no property '" + step + "'; " + remedy(mark, property));
      }
      path.add(getter);
      type = KeyMark.resolve(getter.getGenericReturnType(), getter.getReturnType(), type);
    }
    if (!KeyEncoding.isPart(type)) {
      throw new IllegalArgumentException(
          "the property '"
              + property
              + "' has the type "
              + type.getSimpleName()
              + "; name one that is "
              + KeyEncoding.TYPES);
    }
    return path;
  }

  private static String remedy(KeyMark mark, String property) {
    if (KeyEncoding.isPart(mark.type())) {
      return "it is a key itself, so remove the value and write only " + mark.annotation();
    }
    return property.startsWith("#")
        ? "the value is no expression, so remove # and the parameter's name, as in "
            + mark.annotation()
            + "(\"user.id\")"
        : "name a record component or a public getter, without the parameter's own name";
  }

  private static Optional<Method> getter(Class<?> type, String property) {
    return Stream.concat(
            Stream.ofNullable(type.getRecordComponents())
                .flatMap(Stream::of)
                .filter(component -> component.getName().equals(property))
                .map(RecordComponent::getAccessor),
            Stream.of(type.getMethods()).filter(method -> isGetter(method, property)))
        // A bridge has the wider type of the getter that it overrides.
        .min((one, other) -> Boolean.compare(one.isBridge(), other.isBridge()));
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
    return sources.get(0).paths().size();
  }

  /**
   * Returns the name of a call's key, or of its {@linkplain KeySets set of keys}.
   *
   * @throws IllegalArgumentException if a key is null or empty, or there are too many
   */
  String nameOf(String lock, @Nullable Object[] arguments) {
    Source first = sources.get(0);
    return isEach
        ? KeySets.of(lock, sources.stream().flatMap(source -> source.keys(arguments)))
        : KeyEncoding.of(lock, first.partsOf(arguments[first.index()]));
  }
}
