package io.election.spring.internal.guard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.Exceptions;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Reactor throws an error of the JVM on instead of signalling it, so a guarded call would never
 * end. This class catches it in the subscription, and in the tasks of Reactor's schedulers. One on
 * a thread of another library is out of reach. Only an application with Reactor loads this class.
 */
final class FatalErrors {

  private final CompletableFuture<?> stopped;

  private FatalErrors(CompletableFuture<?> stopped) {
    this.stopped = stopped;
  }

  /**
   * Adds the hook, or replaces it. It must come before that of context propagation, whose wrapper
   * hides the subscriber of a task.
   */
  static void watchSchedulers() {
    Schedulers.onScheduleHook(FatalErrors.class.getName(), FatalErrors::watched);
  }

  /** Fails a future if this work throws such an error. Wrapped, the error passes all operators. */
  static Flux<Object> failing(CompletableFuture<?> stopped, Flux<Object> work) {
    FatalErrors errors = new FatalErrors(stopped);
    return new Flux<Object>() {
      @Override
      public void subscribe(CoreSubscriber<? super Object> subscriber) {
        try {
          work.subscribe(subscriber);
        } catch (LinkageError | VirtualMachineError fatal) {
          errors.report(fatal);
        }
      }
    }.onErrorMap(Exceptions::isJvmFatal, CompletionException::new)
        .contextWrite(context -> context.put(FatalErrors.class, errors));
  }

  private void report(Error fatal) {
    // Reactor takes the outer wrapper off the failure of a future.
    stopped.completeExceptionally(new CompletionException(new CompletionException(fatal)));
  }

  /** Leaves the tasks of all other publishers as they are. */
  private static Runnable watched(Runnable task) {
    FatalErrors errors = of(task);
    if (errors == null) {
      return task;
    }
    return () -> {
      try {
        task.run();
      } catch (LinkageError | VirtualMachineError fatal) {
        errors.report(fatal);
        throw fatal;
      }
    };
  }

  /** The task of an operator knows its subscriber, whose context names the innermost call. */
  private static @Nullable FatalErrors of(Runnable task) {
    return task instanceof Scannable operator
            && operator.scanUnsafe(Scannable.Attr.ACTUAL) instanceof CoreSubscriber<?> subscriber
        ? subscriber.currentContext().getOrDefault(FatalErrors.class, null)
        : null;
  }
}
