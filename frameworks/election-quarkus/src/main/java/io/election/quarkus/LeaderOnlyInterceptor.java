package io.election.quarkus;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.tasks.LeaderCalls;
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
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link LeaderOnly} methods from running where this node does not lead. The lease is checked
 * at the call; for a method that returns a {@link Uni} at each subscription, since only then work
 * begins.
 *
 * <p>A hand-over waits for the calls that run, see {@link LeaderCalls}; only a stop interrupts
 * them, after its drain. A call runs until it returns, or until its {@link Uni} or stage has ended.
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
  private final Map<String, Election> known = new ConcurrentHashMap<>();

  /** Of elections that wait for nobody, as those of tests. */
  private final LeaderCalls unawaited = new LeaderCalls();

  LeaderOnlyInterceptor(@Any Instance<Election> elections, CallThreads threads) {
    this.elections = elections;
    this.threads = threads;
  }

  private Election election(InvocationContext context) {
    return known.computeIfAbsent(
        context.getInterceptorBinding(LeaderOnly.class).value(),
        name ->
            elections
                .select(name.isEmpty() ? Default.Literal.INSTANCE : NamedLiteral.of(name))
                .get());
  }

  private LeaderCalls calls(Election election) {
    return election instanceof LeaderCalls.Awaited awaited ? awaited.leaderCalls() : unawaited;
  }

  @AroundInvoke
  @Nullable Object call(InvocationContext context) throws Exception {
    Class<?> returned = context.getMethod().getReturnType();
    if (returned == Uni.class) {
      return Uni.createFrom().deferred(() -> whenSubscribed(context));
    }
    Election election = election(context);
    LeaderCalls calls = calls(election);
    CompletableFuture<Void> call = calls.begin(description(context));
    CompletionStage<?> end = call;
    try {
      Object result =
          election.isLeader() ? proceed(context, calls, call) : onFollower(context, returned);
      if (result instanceof CompletionStage<?> stage) {
        end = stage;
      }
      return result;
    } finally {
      if (end == call) {
        call.complete(null);
      } else {
        end.whenComplete((value, failure) -> call.complete(null));
      }
    }
  }

  private @Nullable Object proceed(
      InvocationContext context, LeaderCalls calls, CompletableFuture<Void> call) throws Exception {
    // No drain has waited for the calls of other elections, so a stop leaves them alone.
    return calls == unawaited
        ? calls.proceed(call, context::proceed)
        : threads.run(description(context), () -> calls.proceed(call, context::proceed));
  }

  private @Nullable Object onFollower(InvocationContext context, Class<?> returned) {
    if (returned == CompletionStage.class) {
      return isSkipped(context)
          ? CompletableFuture.completedFuture(null)
          : CompletableFuture.failedFuture(notLeader(context));
    }
    if (isSkipped(context) && returned == void.class) {
      return null;
    }
    throw notLeader(context);
  }

  private Uni<?> whenSubscribed(InvocationContext context) {
    Election election = election(context);
    LeaderCalls calls = calls(election);
    CompletableFuture<Void> call = calls.begin(description(context));
    return begun(context, election, calls, call).onTermination().invoke(() -> call.complete(null));
  }

  private Uni<?> begun(
      InvocationContext context,
      Election election,
      LeaderCalls calls,
      CompletableFuture<Void> call) {
    if (!election.isLeader()) {
      return isSkipped(context)
          ? Uni.createFrom().voidItem()
          : Uni.createFrom().failure(notLeader(context));
    }
    try {
      return Objects.requireNonNull(
          (Uni<?>) proceed(context, calls, call), () -> context.getMethod() + " returned no Uni");
    } catch (Throwable failure) {
      // Whatever goes wrong, the call has to come to its end.
      return Uni.createFrom().failure(failure);
    }
  }

  private static String description(InvocationContext context) {
    Method method = context.getMethod();
    return method.getDeclaringClass().getName() + "." + method.getName() + "()";
  }

  private static boolean isSkipped(InvocationContext context) {
    return context.getInterceptorBinding(LeaderOnly.class).onFollower() == OnFollower.SKIP;
  }

  private NotLeaderException notLeader(InvocationContext context) {
    Method method = context.getMethod();
    String name = expanded(context.getInterceptorBinding(LeaderOnly.class).value());
    Optional<Leader> leader = election(context).leader();
    return new NotLeaderException(
        String.format(
            Locale.ROOT,
            "%s.%s() is for the leader%s only: this %s does not lead, %s",
            method.getDeclaringClass().getName(),
            method.getName(),
            name.isEmpty() ? "" : " of " + name,
            name.isEmpty() ? "node" : "application",
            leader
                .map(known -> inWords(known, name.isEmpty() ? "node " : ""))
                .orElse("and knows nobody who does")),
        leader.orElse(null));
  }

  private static String expanded(String written) {
    try {
      return NameExpression.expand(written, ConfigProvider.getConfig());
    } catch (IllegalArgumentException ofOwnBean) {
      // The application has made the bean of this name itself, or the start would have failed.
      return written;
    }
  }

  private static String inWords(Leader leader, String kind) {
    return String.format(
        Locale.ROOT,
        "%s%s%s does, in term %s",
        kind,
        leader.id(),
        leader.address().isEmpty() ? "" : " at " + leader.address(),
        leader.term());
  }
}
