package io.election.spring.internal;

import io.election.api.internal.LibraryMismatch;
import io.election.framework.calls.MessageRules;
import java.lang.reflect.Field;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Reads the objects of optional libraries by reflection. */
public final class LibraryObjects {

  private LibraryObjects() {}

  public static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, LibraryObjects.class.getClassLoader());
  }

  /** Returns whether the simple name of the object's class or of a supertype matches a pattern. */
  public static boolean isA(@Nullable Object object, String simpleName) {
    return object != null
        && MessageRules.supertypes(object.getClass())
            .map(Class::getSimpleName)
            .anyMatch(Pattern.compile(simpleName).asMatchPredicate());
  }

  /** Calls a public getter; null if there is none. */
  public static @Nullable Object property(@Nullable Object owner, String name) {
    BeanWrapper properties = owner == null ? null : new BeanWrapperImpl(owner);
    return properties != null && properties.isReadableProperty(name)
        ? properties.getPropertyValue(name)
        : null;
  }

  /** Reads a field, even if it is private; null if there is none. */
  public static @Nullable Object field(@Nullable Object owner, String name) {
    Field field = owner == null ? null : ReflectionUtils.findField(owner.getClass(), name);
    return field != null && field.trySetAccessible()
        ? ReflectionUtils.getField(field, owner)
        : null;
  }

  /** Warns once of this loss if the object's class has none of these fields. */
  public static void expectField(Object owner, List<String> names, String loss) {
    if (names.stream()
        .allMatch(name -> ReflectionUtils.findField(owner.getClass(), name) == null)) {
      LibraryMismatch.warn(owner.getClass().getName(), String.join(" or ", names), loss);
    }
  }
}
