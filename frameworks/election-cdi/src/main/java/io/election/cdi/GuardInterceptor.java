package io.election.cdi;

import io.election.api.LeaderOnly;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link LeaderOnly} methods from running on a follower. It stands inside Jakarta's
 * {@code @Asynchronous} (priority 5), so the lease is checked when the work begins, and outside
 * {@code @Transactional} (200), so a skipped call begins no transaction.
 */
@LeaderOnly
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 50)
class GuardInterceptor implements Serializable {

  private static final long serialVersionUID = 1;

  private final ElectionExtension extension;

  @Inject
  GuardInterceptor(ElectionExtension extension) {
    this.extension = extension;
  }

  @AroundInvoke
  @Nullable Object call(InvocationContext context) throws Exception {
    return extension.application().guard(context.getTarget(), context.getMethod()).call(context);
  }

  /** An EJB timer passes no {@link AroundInvoke} method. */
  @AroundTimeout
  @Nullable Object fire(InvocationContext context) throws Exception {
    return call(context);
  }
}
