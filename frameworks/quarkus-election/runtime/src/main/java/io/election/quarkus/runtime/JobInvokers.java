package io.election.quarkus.runtime;

import io.election.api.thread.CallScope;
import io.election.framework.jobs.UnrecordedCalls;
import io.election.quarkus.KeyValues;
import io.election.quarkus.internal.ElectionBeans;
import io.election.tasks.internal.calls.Diagnostics;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCall.Work;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.internal.calls.RunIdentity;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.common.vertx.VertxContext;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scheduled method inside the call that has claimed its firing. An interceptor cannot do
 * that, since a {@code void} method on an event loop cannot wait for the claim. It is no API.
 */
public class JobInvokers {

  /** Identifies the context that the build gives to the schedulers. */
  public static final String CONTEXT = "election-jobs";

  /** The scheduler tells nobody if an observer throws an error on the way to the invoker. */
  private static final Duration LONGEST_WAY = Duration.ofMinutes(1);

  /** A claim on its way from the skip predicate to the method's invoker. */
  private record Passed(
      CompletableFuture<Optional<GuardedCall>> claim, CompletableFuture<Void> arrival) {}

  /** The keys are weak, since an execution may never arrive, or may arrive too late. */
  private final Map<ScheduledExecution, Passed> claims =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final UnrecordedCalls unrecorded = new UnrecordedCalls();

  /** By the id of a trigger. */
  private final Map<String, Optional<String>> cronNames = new ConcurrentHashMap<>();

  private final ElectionBeans beans;
  private final PlainFirings plain;

  JobInvokers(ElectionBeans beans, Config config) {
    this.beans = beans;
    this.plain = new PlainFirings(beans, AwaitedMethods.of(config));
  }

  /** A proxy also passes on the methods that a later Quarkus adds. */
  @Produces
  @Identifier(CONTEXT)
  SchedulerContext context(@Default SchedulerContext plain) {
    return (SchedulerContext)
        Proxy.newProxyInstance(
            SchedulerContext.class.getClassLoader(),
            new Class<?>[] {SchedulerContext.class},
            (proxy, method, arguments) -> {
              Object result = method.invoke(plain, arguments);
              return result instanceof ScheduledInvoker invoker
                  ? new Around(invoker, execution -> invoke(plain, invoker, execution))
                  : result;
            });
  }

  /**
   * Returns false if the claim is refused already.
   *
   * @param report hears if the run fails because it does not arrive (rule J5)
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The timeout is the only failure.
  boolean pass(
      ScheduledExecution execution,
      CompletableFuture<Optional<GuardedCall>> claim,
      Consumer<Throwable> report) {
    if (claim.isDone() && claim.join().isEmpty()) {
      return false;
    }
    CompletableFuture<Void> arrival = new CompletableFuture<>();
    claims.put(execution, new Passed(claim, arrival));
    arrival
        .orTimeout(LONGEST_WAY.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(late -> claim.thenAccept(call -> giveUp(call, report)));
    return true;
  }

  private static void giveUp(Optional<GuardedCall> claimed, Consumer<Throwable> report) {
    if (claimed.isPresent() && !claimed.get().hasEnded()) {
      IllegalStateException failure = notArrived();
      claimed.get().end(failure);
      report.accept(failure);
    }
  }

  private static IllegalStateException notArrived() {
    return new IllegalStateException(
        "the scheduler has not called the method within a minute of its claim; mend the observer of its events, or the JobInstrumenter, that throws an Error or blocks");
  }

  /**
   * Goes on in the calling thread's context when the claim is answered. A failure on the way ends
   * the run, and the result fails with it.
   */
  static CompletionStage<Void> afterClaim(
      CompletableFuture<Optional<GuardedCall>> claim,
      Function<Optional<GuardedCall>, CompletionStage<Void>> next) {
    Function<Optional<GuardedCall>, CompletionStage<Void>> steps =
        call -> {
          try {
            return GuardedCalls.start(call, () -> next.apply(call));
          } catch (RuntimeException | Error failure) {
            return CompletableFuture.failedStage(failure);
          }
        };
    if (claim.isDone()) {
      return steps.apply(claim.join());
    }
    Context loop = Vertx.currentContext();
    // The scheduler's span is current only until this method returns.
    Executor onLoop = Diagnostics.inPresentSpan(work -> loop.runOnContext(now -> work.run()));
    return claim.thenComposeAsync(
        steps, work -> GuardedCalls.start(claim.join(), Work.of(() -> onLoop.execute(work))));
  }

  /** The scheduler applies {@code concurrentExecution = SKIP} after the predicate. */
  void skipped(@Observes @Priority(0) SkippedExecution event) {
    Passed passed = claims.remove(event.getExecution());
    if (passed != null && passed.arrival().complete(null)) {
      CompletionStage<Optional<GuardedCall>> claim = passed.claim();
      claim.thenAccept(
          call ->
              call.ifPresent(
                  begun ->
                      begun.end(
                          begun.job().isPresent()
                              ? new IllegalStateException(event.getDetail())
                              : null)));
    }
  }

  private CompletionStage<Void> invoke(
      SchedulerContext all, ScheduledInvoker method, ScheduledExecution execution)
      throws Exception {
    Passed passed = claims.remove(execution);
    if (passed == null) {
      // J27: a claim blocks its thread.
      try (CallScope _ = method.isBlocking() ? enterCronFiring(all, execution) : null) {
        return runPlain(method, execution);
      }
    } else if (!passed.arrival().complete(null)) {
      throw notArrived();
    }
    return afterClaim(passed.claim(), call -> run(method, execution, call));
  }

  private @Nullable CallScope enterCronFiring(SchedulerContext all, ScheduledExecution execution) {
    Trigger trigger = execution.getTrigger();
    return cronNames
        .computeIfAbsent(trigger.getId(), _ -> QuarkusSchedules.nameOfCron(all, trigger))
        .map(name -> beans.cronTimer(name).enter(execution.getScheduledFireTime()))
        .orElse(null);
  }

  private CompletionStage<Void> runPlain(ScheduledInvoker method, ScheduledExecution execution)
      throws Exception {
    try (CallScope watched = CallScope.enter(unrecorded)) {
      return plain.run(
          String.valueOf(execution.getTrigger().getMethodDescription()),
          () -> method.invoke(execution));
    }
  }

  /**
   * O10: a member ends its locks before the shutdown, and waits for the firings that take them. So
   * these must see a paused scheduler then. The others go on during {@code quarkus.shutdown.delay}.
   */
  void drainMember(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(Integer.MIN_VALUE)
          ShutdownDelayInitiatedEvent shutdown,
      @Any Instance<Scheduler> schedulers,
      Config config) {
    if (plain.needsEarlyPause() && KeyValues.haveNode(config)) {
      List<Scheduler> paused = pause(schedulers);
      beans.stopAllButLocks();
      paused.forEach(Scheduler::resume);
    }
  }

  /** O10: first of all, since any observer may close what a firing writes to. */
  void stop(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(Integer.MIN_VALUE)
          ShutdownEvent shutdown,
      @Any Instance<Scheduler> schedulers) {
    plain.close(
        () -> {
          pause(schedulers);
          // In dev mode and tests, the drain has not begun yet.
          beans.stopAllButLocks();
        });
  }

  void afterObservers(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(ElectionBeans.END_OF_LOCKS - 1)
          ShutdownEvent shutdown,
      @Any Instance<Scheduler> schedulers) {
    plain.afterObservers(() -> pause(schedulers));
  }

  private static List<Scheduler> pause(Instance<Scheduler> schedulers) {
    // The composite scheduler throws if one of its parts has no job.
    List<Scheduler> running =
        schedulers.stream()
            .filter(each -> !each.implementation().equals(Scheduled.AUTO) && each.isRunning())
            .toList();
    running.forEach(Scheduler::pause);
    return running;
  }

  private static CompletionStage<Void> run(
      ScheduledInvoker method, ScheduledExecution fired, Optional<GuardedCall> claimed) {
    // It is too late to report a skipped execution, and a successful one would be untrue.
    GuardedCall call =
        claimed.orElseThrow(
            () ->
                new IllegalStateException(
                    "the firing could not be claimed, so it did not run here"));
    if (VertxContext.isOnDuplicatedContext()) {
      // This execution has the context to itself, and the MDC is in it. So the marks can stay, for
      // the later steps of an asynchronous method and the scheduler's line about a failure.
      call.identity().ifPresent(RunIdentity::markLog);
    }
    try {
      // The result keeps its exception as it is, for the observers of FailedExecution.
      return call.execute(() -> method.invoke(withDueTime(fired, call)));
    } catch (Exception | Error failure) {
      return CompletableFuture.failedStage(failure);
    }
  }

  private static ScheduledExecution withDueTime(ScheduledExecution fired, GuardedCall call) {
    return call.job().isPresent()
        ? new DueExecution(fired.getTrigger(), fired.getFireTime(), call.due().orElseThrow())
        : fired;
  }

  /** Other code that needs the same kind of thread as a method. */
  record Around(ScheduledInvoker method, ScheduledInvoker code) implements ScheduledInvoker {
    @Override
    public CompletionStage<Void> invoke(ScheduledExecution execution) throws Exception {
      return code.invoke(execution);
    }

    @Override
    public boolean isBlocking() {
      return method.isBlocking();
    }

    @Override
    public boolean isRunningOnVirtualThread() {
      return method.isRunningOnVirtualThread();
    }
  }
}
