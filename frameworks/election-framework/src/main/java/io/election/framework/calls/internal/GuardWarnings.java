package io.election.framework.calls.internal;

import io.election.api.Exclusive;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.internal.GuardAnnotation;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.List;

/** The warnings of an annotation that has less effect than its author expects. */
public final class GuardWarnings {

  private GuardWarnings() {}

  /**
   * Describes a method that overrides a guarded one, and has no guard itself.
   *
   * @param annotation the simple name of the parent's
   */
  public static String ofOverride(String method, String annotation) {
    return method
        + " overrides a guarded method, but is not guarded itself, nor is its call of super; repeat @"
        + annotation
        + " on it";
  }

  /**
   * Describes a producer whose objects have guarded methods.
   *
   * @param factory the framework's type that intercepts a product
   */
  public static String ofProducer(String producer, String factory) {
    return producer
        + " produces an object with guarded methods, but a product is not intercepted; make the class a bean, or use an "
        + factory;
  }

  /**
   * Warns of each lock that the application's own annotations give a method beside the one that it
   * takes. A method's lock replaces that of its class, and a class's that of its stereotypes.
   *
   * @param taken the name as it is written
   */
  public static void warnOfOtherLocks(Class<?> bean, Method method, String taken) {
    List<String> locks = GuardAnnotation.locksOn(method);
    if (locks.isEmpty() && !bean.isAnnotationPresent(Exclusive.class)) {
      locks = GuardAnnotation.locksOn(bean);
    }
    warnOfOtherLocks(LeaderOnlyRules.describe(bean, method), taken, locks);
  }

  /** The same for a framework that has found the locks in its own way. */
  public static void warnOfOtherLocks(String method, String taken, List<String> locks) {
    for (String lock : locks.stream().filter(name -> !name.equals(taken)).distinct().toList()) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              method
                  + " does not take the lock "
                  + lock
                  + ", because a method has only one @Exclusive, and this one takes "
                  + taken
                  + "; to hold both, let it call a method of another bean that has the lock "
                  + lock);
    }
  }
}
