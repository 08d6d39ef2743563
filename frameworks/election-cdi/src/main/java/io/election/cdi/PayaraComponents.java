package io.election.cdi;

import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and sets the transaction that Payara keeps for the calling component. No API shows it. */
record PayaraComponents(
    TransactionManager manager,
    TransactionSynchronizationRegistry registry,
    Object invocations,
    Method current,
    Method getter,
    Method setter) {

  /** Returns nothing if the server hides these classes from the application. */
  static Optional<PayaraComponents> find() {
    try {
      Method service =
          Class.forName("org.glassfish.internal.api.Globals").getMethod("get", Class.class);
      Class<?> invocations = Class.forName("org.glassfish.api.invocation.InvocationManager");
      Class<?> invocation = Class.forName("org.glassfish.api.invocation.ComponentInvocation");
      return Optional.of(
          new PayaraComponents(
              service(service, TransactionManager.class),
              service(service, TransactionSynchronizationRegistry.class),
              service(service, invocations),
              invocations.getMethod("getCurrentInvocation"),
              invocation.getMethod("getTransaction"),
              invocation.getMethod("setTransaction", Object.class)));
    } catch (ReflectiveOperationException hidden) {
      return Optional.empty();
    }
  }

  private static <T> T service(Method service, Class<T> type) throws ReflectiveOperationException {
    Object found = service.invoke(null, type);
    if (found == null) {
      throw new ClassNotFoundException(type.getName());
    }
    return type.cast(found);
  }

  /** Returns whether a connection that is borrowed now joins the thread's transaction. */
  boolean followsThread() {
    Object component = call(current, invocations);
    return component == null || Objects.equals(call(getter, component), ofThread());
  }

  /** Gives the calling component the thread's transaction. The result takes that back. */
  Runnable followThread() {
    Object component = Objects.requireNonNull(call(current, invocations));
    Object before = call(getter, component);
    call(setter, component, ofThread());
    return () -> call(setter, component, before);
  }

  private @Nullable Object ofThread() {
    try {
      return manager.getTransaction();
    } catch (SystemException failure) {
      throw new IllegalStateException("the server does not tell its transaction", failure);
    }
  }

  private static @Nullable Object call(Method method, Object target, @Nullable Object... values) {
    try {
      return method.invoke(target, values);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("the server refuses " + method.getName(), failure);
    }
  }
}
