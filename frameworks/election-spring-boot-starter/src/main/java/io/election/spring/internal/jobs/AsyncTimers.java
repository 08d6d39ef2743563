package io.election.spring.internal.jobs;

import io.election.api.thread.CallScope;
import io.election.framework.jobs.CronTimer;
import io.election.spring.internal.guard.GuardedMethods;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/** Carries the firing of an {@code @Async} cron method to the executor's thread (rule J27). */
final class AsyncTimers {

  private static final String FIRING = AsyncTimers.class.getName();
  private static final MethodInterceptor ON_TIMER = AsyncTimers::onTimer;
  private static final MethodInterceptor ON_EXECUTOR = AsyncTimers::onExecutor;

  private static final Pointcut SCHEDULED =
      new StaticMethodMatcherPointcut() {
        @Override
        public boolean matches(Method method, Class<?> type) {
          return GuardedMethods.isScheduled(AopUtils.getMostSpecificMethod(method, type));
        }
      };

  private AsyncTimers() {}

  /** Surrounds the advice of {@code @Async}, if the bean has that and a scheduled method. */
  static void addTo(Advised proxy, Class<?> type) {
    Advisor[] present = proxy.getAdvisors();
    // The same object may be a bean under two names.
    if (Arrays.stream(present).anyMatch(other -> ON_TIMER.equals(other.getAdvice()))) {
      return;
    }
    for (int index = 0; index < present.length; index++) {
      if (present[index] instanceof AsyncAnnotationAdvisor && AopUtils.canApply(SCHEDULED, type)) {
        proxy.addAdvisor(index + 1, new DefaultPointcutAdvisor(SCHEDULED, ON_EXECUTOR));
        proxy.addAdvisor(index, new DefaultPointcutAdvisor(SCHEDULED, ON_TIMER));
        return;
      }
    }
  }

  private static @Nullable Object onTimer(MethodInvocation call) throws Throwable {
    CronTimer.current()
        .ifPresent(firing -> ((ProxyMethodInvocation) call).setUserAttribute(FIRING, firing));
    return call.proceed();
  }

  private static @Nullable Object onExecutor(MethodInvocation call) throws Throwable {
    Object firing = ((ProxyMethodInvocation) call).getUserAttribute(FIRING);
    try (CallScope _ = firing == null ? null : CallScope.enter(firing)) {
      return call.proceed();
    }
  }
}
