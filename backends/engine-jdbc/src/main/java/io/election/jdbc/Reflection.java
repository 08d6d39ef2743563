package io.election.jdbc;

import io.election.api.internal.LibraryMismatch;
import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reaches into pools and drivers, on none of which this module depends. */
final class Reflection {
  private static final System.Logger LOG = QueuedLogger.create();

  private Reflection() {}

  /** Finds a class of the application, or of this module's class path. */
  static Optional<Class<?>> find(String name) {
    return find(name, Thread.currentThread().getContextClassLoader())
        .or(() -> find(name, Reflection.class.getClassLoader()));
  }

  /** Looks beside this object first: an application server hides its drivers in modules. */
  static Optional<Class<?>> findBeside(Object neighbour, String name) {
    return find(name, neighbour.getClass().getClassLoader()).or(() -> find(name));
  }

  private static Optional<Class<?>> find(String name, @Nullable ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException | LinkageError absent) {
      return Optional.empty();
    }
  }

  /** Returns the wrapper, or the object behind it, that has the class with this name. */
  static Optional<Object> unwrap(Wrapper wrapper, String name) {
    return findBeside(wrapper, name)
        .map(
            type -> {
              try {
                return type.isInstance(wrapper) ? wrapper : type.cast(wrapper.unwrap(type));
              } catch (SQLException | RuntimeException another) {
                return null;
              }
            });
  }

  /** Calls a public method without parameters. The result is empty if that fails. */
  static Optional<Object> get(Object owner, String getter) {
    try {
      return Optional.ofNullable(owner.getClass().getMethod(getter).invoke(owner));
    } catch (ReflectiveOperationException none) {
      return Optional.empty();
    }
  }

  /** Calls the method with this name and number of parameters, even if it is private. */
  static Object call(Object owner, String name, Object... arguments)
      throws ReflectiveOperationException {
    return method(owner, name, arguments.length).invoke(owner, arguments);
  }

  static Method method(Object owner, String name, int parameters) throws NoSuchMethodException {
    for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        if (method.getName().equals(name)
            && method.getParameterCount() == parameters
            && method.trySetAccessible()) {
          return method;
        }
      }
    }
    throw new NoSuchMethodException(name);
  }

  /** Reads a field, even if it is private. It also throws if the field is null. */
  static Object field(Object owner, String name) throws ReflectiveOperationException {
    for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getName().equals(name) && field.trySetAccessible()) {
          return Optional.ofNullable(field.get(owner))
              .orElseThrow(() -> new ReflectiveOperationException(name + " is not set"));
        }
      }
    }
    throw new NoSuchFieldException(name);
  }

  /** Warns if a failure shows that a library has changed, rather than that its own code threw. */
  static void report(Throwable failure, String library, String loss) {
    if (failure instanceof NoSuchFieldException
        || failure instanceof NoSuchMethodException
        || failure instanceof IllegalAccessException
        || failure instanceof IllegalArgumentException
        || failure instanceof ClassCastException
        || failure instanceof LinkageError) {
      LibraryMismatch.warn(library, failure.toString(), loss);
    } else {
      LOG.log(Level.TRACE, () -> "a call of " + library + " failed", failure);
    }
  }
}
