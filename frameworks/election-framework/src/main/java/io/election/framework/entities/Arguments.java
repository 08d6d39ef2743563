package io.election.framework.entities;

import io.election.api.Elections;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;

/** Finds the objects that a body gets: its arguments, their elements, and what a task captures. */
final class Arguments {

  private static final int DEPTH = 4;

  /** A task in a loop may capture the whole list of that loop. */
  private static final int CAPTURED_ELEMENTS = 20;

  private final List<Object> found = new ArrayList<>();

  private Arguments() {}

  static List<Object> reachedFrom(List<Object> arguments) {
    Arguments all = new Arguments();
    arguments.forEach(argument -> all.add(argument, DEPTH, Integer.MAX_VALUE));
    return all.found;
  }

  private void add(@Nullable Object value, int depth, int mostElements) {
    if (value == null || depth < 0) {
      return;
    }
    found.add(value);
    Class<?> type = value.getClass();
    Collection<?> elements = Hibernate.isInitialized(value) ? elementsOf(value) : List.of();
    if (elements.size() <= mostElements) {
      elements.forEach(element -> add(element, depth - 1, mostElements));
      if (!elements.isEmpty() && value instanceof Map<?, ?> map) {
        map.keySet().forEach(key -> add(key, depth - 1, mostElements));
      }
    }
    if (type.isRecord()) {
      addFields(value, depth, mostElements);
    } else if (type.isSynthetic()
        || type.isAnonymousClass()
        || type.getPackageName().startsWith(Elections.class.getPackageName())) {
      addFields(value, depth, CAPTURED_ELEMENTS);
    }
  }

  private static Collection<?> elementsOf(Object value) {
    return switch (value) {
      case Object[] array -> Arrays.asList(array);
      case Map<?, ?> map -> map.values();
      case Collection<?> all -> all;
      case Optional<?> optional -> optional.stream().toList();
      case Iterable<?> page when isPage(page.getClass()) ->
          StreamSupport.stream(page.spliterator(), false).toList();
      default -> List.of();
    };
  }

  /** Spring Data's pages hold their elements. Another iterable may give them only once. */
  private static boolean isPage(@Nullable Class<?> type) {
    return type != null
        && (type.getPackageName().equals("org.springframework.data.domain")
            || isPage(type.getSuperclass()));
  }

  private void addFields(Object value, int depth, int mostElements) {
    for (Field field : value.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
        try {
          add(field.get(value), depth - 1, mostElements);
        } catch (IllegalAccessException impossible) {
          throw new LinkageError(field + " is not accessible", impossible);
        }
      }
    }
  }
}
