package io.election.quarkus;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.framework.calls.LeaderOnlyMethod;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link LeaderOnly} methods from running where this node does not lead. The lease is checked
 * at the call; for a method that returns a {@link Uni} at each subscription, since only then work
 * begins.
 *
 * <p>It stands outside transactions, request contexts, fault tolerance and metrics: a call that is
 * skipped begins no transaction and is no failure to retry. The build has seen to it that only what
 * can be skipped is.
 */
@LeaderOnly
@Interceptor
@Priority(LeaderOnlyInterceptor.OUTSIDE_TRANSACTIONS)
class LeaderOnlyInterceptor {

  /** Security comes earlier, at 0; request contexts come at 100 and transactions at 200. */
  static final int OUTSIDE_TRANSACTIONS = Interceptor.Priority.PLATFORM_BEFORE + 50;

  private final Instance<Election> elections;
  private final CallThreads threads;
  private final Map<Use, LeaderOnlyMethod> methods = new ConcurrentHashMap<>();

  /** An inherited method may have another annotation in each bean. */
  private record Use(Method method, LeaderOnly annotation) {}

  LeaderOnlyInterceptor(@Any Instance<Election> elections, CallThreads threads) {
    this.elections = elections;
    this.threads = threads;
  }

  @AroundInvoke
  @Nullable Object call(InvocationContext context) throws Exception {
    return context.getMethod().getReturnType() == Uni.class
        ? Uni.createFrom().deferred(() -> whenSubscribed(context))
        : method(context).call(context::proceed);
  }

  private Uni<?> whenSubscribed(InvocationContext context) {
    LeaderOnlyMethod.Call call = method(context).begin();
    return begun(context, call).onTermination().invoke(call::end);
  }

  private static Uni<?> begun(InvocationContext context, LeaderOnlyMethod.Call call) {
    if (!call.leads()) {
      return call.refusal().map(Uni.createFrom()::failure).orElseGet(Uni.createFrom()::nullItem);
    }
    try {
      return Objects.requireNonNull(
          (Uni<?>) call.proceed(context::proceed), () -> context.getMethod() + " returned no Uni");
    } catch (Throwable failure) {
      // Whatever goes wrong, the call has to come to its end.
      return Uni.createFrom().failure(failure);
    }
  }

  private LeaderOnlyMethod method(InvocationContext context) {
    return methods.computeIfAbsent(
        new Use(context.getMethod(), context.getInterceptorBinding(LeaderOnly.class)), this::guard);
  }

  private LeaderOnlyMethod guard(Use use) {
    String name = use.annotation().value();
    return new LeaderOnlyMethod(
        use.method(),
        use.annotation().onFollower(),
        expanded(name),
        elections.select(name.isEmpty() ? Default.Literal.INSTANCE : NamedLiteral.of(name)).get(),
        QuarkusRules.LEADER_ONLY,
        threads);
  }

  private static String expanded(String written) {
    try {
      return NameExpression.expand(written, ConfigProvider.getConfig());
    } catch (IllegalArgumentException ofOwnBean) {
      // The application has made the bean of this name itself, or the start would have failed.
      return written;
    }
  }
}
