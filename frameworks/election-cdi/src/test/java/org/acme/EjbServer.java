package org.acme;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.layers.calls.ThreadTransactions;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerService;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InterceptionType;
import jakarta.enterprise.inject.spi.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;

/** Gives Weld SE the timers, transactions and JNDI names of an application server. */
public final class EjbServer implements InitialContextFactory {

  static final List<Timer> TIMERS = new CopyOnWriteArrayList<>();
  private static final ThreadLocal<List<Synchronization>> TRANSACTION = new ThreadLocal<>();

  /** Payara's has one thread. */
  private static final ScheduledExecutorService SCHEDULER =
      Executors.newSingleThreadScheduledExecutor();

  @SuppressWarnings("ReferenceEquality") // Only the same object counts.
  private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getName().equals("equals")
                    ? proxy == arguments[0]
                    : answers.apply(method.getName(), arguments)));
  }

  @Override
  public Context getInitialContext(Hashtable<?, ?> environment) {
    Map<String, Object> names =
        Map.of(
            "java:comp/DefaultManagedThreadFactory",
            Executors.defaultThreadFactory(),
            "java:comp/DefaultManagedScheduledExecutorService",
            SCHEDULER,
            "java:comp/TimerService",
            fake(TimerService.class, (name, arguments) -> TIMERS),
            "java:comp/TransactionSynchronizationRegistry",
            TRANSACTION.get() == null
                ? new ThreadTransactions()
                : fake(
                    TransactionSynchronizationRegistry.class,
                    (name, arguments) ->
                        switch (name) {
                          case "getTransactionStatus" -> Status.STATUS_ACTIVE;
                          case "getTransactionKey" -> TRANSACTION.get();
                          default -> TRANSACTION.get().add((Synchronization) arguments[0]);
                        }));
    return fake(Context.class, (name, arguments) -> names.get(arguments[0].toString()));
  }

  /** Returns a calendar timer, or an interval timer for null. */
  static Timer timer(ScheduleExpression calendar) {
    return fake(
        Timer.class,
        (name, arguments) ->
            switch (name) {
              case "isPersistent" -> false;
              case "isCalendarTimer" -> calendar != null;
              case "getSchedule" -> calendar;
              case "getNextTimeout" -> Date.from(Instant.now().plusSeconds(3600));
              default -> null;
            });
  }

  /**
   * Delivers a timeout with this body in place of the method's, and leaves its transaction open.
   */
  static List<Synchronization> timeOut(
      BeanManager beans, Object bean, Method method, Timer timer, Runnable body) throws Exception {
    return timeOut(beans, bean, method, timer, 1, body);
  }

  /** The same behind an interceptor that passes the timeout on several times. */
  static List<Synchronization> timeOut(
      BeanManager beans, Object bean, Method method, Timer timer, int times, Runnable body)
      throws Exception {
    Map<String, Object> parts =
        Map.of(
            "getTarget",
            bean,
            "getMethod",
            method,
            "getTimer",
            timer,
            "getContextData",
            new HashMap<>());
    InvocationContext context =
        fake(
            InvocationContext.class,
            (name, arguments) -> {
              if (name.equals("proceed")) {
                body.run();
              }
              return parts.get(name);
            });
    TRANSACTION.set(new CopyOnWriteArrayList<>());
    try {
      for (int call = 0; call < times; call++) {
        intercept(
            beans,
            InterceptionType.AROUND_TIMEOUT,
            method.getAnnotation(LeaderOnly.class),
            context);
      }
      return TRANSACTION.get();
    } finally {
      TRANSACTION.remove();
    }
  }

  /** Delivers a timeout to a session bean, through the interceptor that all of those get. */
  static void timeOutUnguarded(
      BeanManager beans, Object bean, Method method, Timer timer, Runnable body) throws Exception {
    Map<String, Object> parts =
        Map.of(
            "getTarget",
            bean,
            "getMethod",
            method,
            "getTimer",
            timer,
            "getContextData",
            new HashMap<>());
    InvocationContext context =
        fake(
            InvocationContext.class,
            (name, arguments) -> {
              if (name.equals("proceed")) {
                body.run();
              }
              return parts.get(name);
            });
    Annotation binding =
        Class.forName("io.election.cdi.FenceInterceptor$OfSessionBean")
            .getAnnotation(
                Class.forName("io.election.cdi.FenceInterceptor$SessionBeanBinding")
                    .asSubclass(Annotation.class));
    intercept(beans, InterceptionType.AROUND_TIMEOUT, binding, context);
  }

  /** Calls a locked method with this body. As on Payara, the call has null for no arguments. */
  static Object callLocked(BeanManager beans, Object bean, Method method, Supplier<Object> body)
      throws Exception {
    Map<String, Object> parts =
        Map.of("getTarget", bean, "getMethod", method, "getContextData", new HashMap<>());
    return intercept(
        beans,
        InterceptionType.AROUND_INVOKE,
        method.getAnnotation(Exclusive.class),
        fake(
            InvocationContext.class,
            (name, arguments) -> name.equals("proceed") ? body.get() : parts.get(name)));
  }

  private static Object intercept(
      BeanManager beans, InterceptionType type, Annotation binding, InvocationContext context)
      throws Exception {
    return intercept(beans, type, beans.resolveInterceptors(type, binding).get(0), context);
  }

  private static <T> Object intercept(
      BeanManager beans, InterceptionType type, Interceptor<T> guard, InvocationContext context)
      throws Exception {
    return guard.intercept(type, guard.create(beans.createCreationalContext(guard)), context);
  }
}
