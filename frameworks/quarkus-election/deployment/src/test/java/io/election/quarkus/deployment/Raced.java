package io.election.quarkus.deployment;

import io.election.layers.calls.Body;
import io.election.layers.calls.Race;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Forces the order of an asynchronous method's body and its return. The method's first argument is
 * a {@link Race} or a {@link Body}.
 */
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@interface Raced {

  /** Stands between the lock and Fault Tolerance. */
  @Raced
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  class OfCall {
    @AroundInvoke
    Object hold(InvocationContext context) throws Exception {
      Object result = context.proceed();
      // The body of a Uni begins only with the subscription, which is still a part of the call.
      if (result instanceof Uni<?> work) {
        return Uni.createFrom()
            .deferred(
                () -> {
                  Uni<?> begun =
                      Uni.createFrom().completionStage(work.subscribeAsCompletionStage());
                  race(context).holdCall();
                  return begun;
                });
      }
      race(context).holdCall();
      return result;
    }

    static Race race(InvocationContext context) {
      Object first = context.getParameters()[0];
      return first instanceof Body body ? body.race() : (Race) first;
    }
  }

  /** Stands between Fault Tolerance and the body. */
  @Raced
  @Interceptor
  @Priority(Integer.MAX_VALUE - 1)
  class OfBody {
    @AroundInvoke
    Object hold(InvocationContext context) throws Exception {
      OfCall.race(context).holdBody();
      return context.proceed();
    }
  }
}
