package io.election.cdi;

import io.election.api.Exclusive;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** Binds the {@link GuardInterceptor} to {@link Exclusive}, at the same place in the chain. */
@Exclusive("")
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 50)
class LockInterceptor implements Serializable {

  private static final long serialVersionUID = 1;

  private final GuardInterceptor guard;

  @Inject
  LockInterceptor(ElectionExtension extension) {
    this.guard = new GuardInterceptor(extension);
  }

  @AroundInvoke
  @Nullable Object call(InvocationContext context) throws Exception {
    return guard.call(context);
  }

  @AroundTimeout
  @Nullable Object fire(InvocationContext context) throws Exception {
    return guard.fire(context);
  }
}
