package io.election.quarkus;

import io.election.api.Exclusive;
import io.election.quarkus.internal.ElectionBeans;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/** Binds the {@link LeaderOnlyInterceptor} to {@link Exclusive}, at the same place in the chain. */
@Exclusive("")
@Interceptor
@Priority(LeaderOnlyInterceptor.OUTSIDE_TRANSACTIONS)
class ExclusiveInterceptor {

  private final LeaderOnlyInterceptor guard;

  ExclusiveInterceptor(ElectionBeans beans) {
    this.guard = new LeaderOnlyInterceptor(beans);
  }

  @AroundInvoke
  @Nullable Object call(InvocationContext context) throws Exception {
    return guard.call(context);
  }

  /** Binds the {@link BodyInterceptor} likewise. */
  @Exclusive("")
  @Interceptor
  @Priority(Integer.MAX_VALUE)
  static class OfBody {

    private final BodyInterceptor body = new BodyInterceptor();

    @AroundInvoke
    @Nullable Object showCall(InvocationContext context) throws Exception {
      return body.showCall(context);
    }
  }
}
