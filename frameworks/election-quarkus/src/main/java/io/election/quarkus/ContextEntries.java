package io.election.quarkus;

import io.smallrye.mutiny.Context;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the entries of a Mutiny context. Its keys are strings before Mutiny 3.2 and any objects
 * since, and 3.2.0 has no methods for strings, so no compiled call serves all versions.
 */
final class ContextEntries {

  private static final Class<?> KEY =
      Stream.of(Context.class.getMethods())
              .anyMatch(
                  method ->
                      method.getName().equals("put")
                          && method.getParameterTypes()[0] == Object.class)
          ? Object.class
          : String.class;

  private static final Method GET = method("getOrElse", KEY, Supplier.class);
  private static final Method PUT = method("put", KEY, Object.class);
  private static final Method DELETE = method("delete", KEY);

  private ContextEntries() {}

  static Set<?> keys(Context context) {
    return context.keys();
  }

  static @Nullable Object get(Context context, Object key) {
    Supplier<@Nullable Object> absent = () -> null;
    return call(GET, context, key, absent);
  }

  static void put(Context context, Object key, Object value) {
    call(PUT, context, key, value);
  }

  static void delete(Context context, Object key) {
    call(DELETE, context, key);
  }

  private static Method method(String name, Class<?>... parameters) {
    try {
      return Context.class.getMethod(name, parameters);
    } catch (NoSuchMethodException changed) {
      throw new LinkageError("Election does not support this version of Mutiny", changed);
    }
  }

  private static @Nullable Object call(Method method, Context context, Object... arguments) {
    try {
      return method.invoke(context, arguments);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("Mutiny's context refuses " + method.getName(), failure);
    }
  }
}
