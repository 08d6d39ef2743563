package io.election.spring.internal.guard;

import io.election.api.log.QueuedLogger;
import io.election.framework.calls.internal.GuardDeclaration;
import java.lang.System.Logger.Level;
import java.lang.reflect.AnnotatedElement;
import java.util.Collection;

/** Warns of other libraries' annotations that do not work together with a lock. */
final class ResilienceRules {

  private static final String LIMIT = "org.springframework.resilience.annotation.ConcurrencyLimit";

  private ResilienceRules() {}

  /**
   * Checks one guarded method.
   *
   * @param ofBean all guarded methods of its bean
   */
  static void warn(GuardDeclaration use, Collection<GuardDeclaration> ofBean) {
    if (!use.isExclusive()) {
      return;
    }
    // A job takes the lock before its place in the limit, and a direct call takes it afterwards.
    if (sharesLimit(use)
        && GuardedMethods.isJob(use.method())
        && ofBean.stream()
            .filter(call -> call.election().equals(use.election()) && sharesLimit(call))
            .anyMatch(call -> !GuardedMethods.isJob(call.method()))) {
      warn(
          use,
          " and the direct calls of its lock can wait for each other until a call fails, because they share a @ConcurrencyLimit; move that annotation from the class to the other methods");
    }
  }

  private static boolean sharesLimit(GuardDeclaration use) {
    return has(use.bean(), LIMIT) && !has(use.method(), LIMIT);
  }

  private static boolean has(AnnotatedElement element, String annotation) {
    return SpringRules.find(element, annotation).isPresent();
  }

  private static void warn(GuardDeclaration use, String text) {
    QueuedLogger.create().log(Level.WARNING, use.description() + text);
  }
}
