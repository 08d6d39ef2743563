package io.election.cdi;

import io.election.api.log.QueuedLogger;
import io.election.framework.calls.LeaderOnlyMethod;
import io.election.framework.jobs.CronGuard;
import jakarta.interceptor.InvocationContext;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides about the calls and firings of one method of one bean class. */
final class MethodGuard {

  private final String description;
  private final LeaderOnlyMethod method;
  private final @Nullable CronGuard cron;
  private final boolean hasRunAt;
  private final boolean isEjb;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /**
   * Guards a method that has passed the rules.
   *
   * @param cron null if no schedule calls the method
   */
  MethodGuard(GuardedUse use, LeaderOnlyMethod method, @Nullable CronGuard cron) {
    this.description = use.description();
    this.method = method;
    this.cron = cron;
    this.hasRunAt = use.hasRunAt();
    this.isEjb =
        Stream.of(use.bean().getAnnotations())
            .anyMatch(each -> each.annotationType().getPackageName().equals("jakarta.ejb"));
  }

  @Nullable Object call(InvocationContext context) throws Exception {
    if (hasRunAt) {
      return fireRunAt(context);
    }
    Object timer = context.getTimer();
    if (timer != null && OptionalApis.EJB && !runs(timer)) {
      return null;
    }
    if (isEjb && OptionalApis.TRANSACTIONS) {
      EjbTransactions.holdUntilCompletion(method);
    }
    return method.call(context::proceed);
  }

  private boolean runs(Object timer) {
    if (EjbTimers.isPersistent(timer) && !hasWarned.getAndSet(true)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              description
                  + " is @LeaderOnly and has a persistent timer, which may fire on one replica only; a follower skips the firing, so create the timer with persistent = false on each replica");
    }
    return cron == null || EjbTimers.due(timer, Instant.now()).map(cron::runs).orElse(true);
  }

  /** A follower returns null, since any other result ends the schedule for good. */
  private @Nullable Object fireRunAt(InvocationContext context) throws Exception {
    if (cron != null && !cron.runs(Instant.now().truncatedTo(ChronoUnit.SECONDS))) {
      return null;
    }
    AtomicBoolean hasRun = new AtomicBoolean();
    Object result =
        method.call(
            () -> {
              hasRun.set(true);
              return context.proceed();
            });
    return hasRun.get() ? result : null;
  }
}
