package io.election.cdi;

import jakarta.enterprise.concurrent.ContextService;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Carries the application's JNDI names to other threads. A managed thread alone may lack them:
 * WildFly gives it the context of the thread that asks for it. Loaded only where the server has
 * Jakarta Concurrency.
 */
final class ServerContext {

  private ServerContext() {}

  /** Returns an executor that runs work on the calling thread, in the context of this one. */
  static Executor capture() {
    return OptionalApis.lookUp("java:comp/DefaultContextService", ContextService.class)
        .<Executor>map(service -> orWithout(service.currentContextExecutor()))
        .orElse(Runnable::run);
  }

  /** A server may refuse the context of a stopping application, which must still hear events. */
  private static Executor orWithout(Executor context) {
    return work -> {
      AtomicBoolean hasBegun = new AtomicBoolean();
      try {
        context.execute(
            () -> {
              hasBegun.set(true);
              work.run();
            });
      } catch (RuntimeException failure) {
        if (hasBegun.get()) {
          throw failure;
        }
        work.run();
      }
    };
  }
}
