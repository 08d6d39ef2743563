package io.election.cdi;

import io.election.api.thread.CallScope;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Shows the due time of an automatic timer to the methods that it calls (rule J27). It is enabled
 * only in an application with a skippable lock.
 */
@Interceptor
@FenceInterceptor.SessionBeanBinding
class TimerInterceptor implements Serializable {

  private static final long serialVersionUID = 1;

  private final ElectionExtension extension;

  @Inject
  TimerInterceptor(ElectionExtension extension) {
    this.extension = extension;
  }

  @AroundTimeout
  @Nullable Object fire(InvocationContext context) throws Exception {
    EjbCalendar calendar =
        EjbTimers.isAutomatic(context.getMethod())
            ? EjbTimers.calendar(context.getTimer()).orElse(null)
            : null;
    if (calendar == null) {
      return context.proceed();
    }
    Class<?> bean = CdiApplication.beanClass(context.getTarget().getClass());
    // A method's only calendar is no part of the name, so that it can change in a rolling update.
    String name =
        bean.getName()
            + "#"
            + context.getMethod().getName()
            + (calendar.info().isEmpty() ? "" : "/" + calendar.info())
            + (EjbTimers.hasSeveralSchedules(context.getMethod()) ? " at " + calendar.text() : "");
    try (CallScope _ =
        extension.application().cronTimer(name).enter(calendar.lastDue(Instant.now()))) {
      return context.proceed();
    }
  }
}
