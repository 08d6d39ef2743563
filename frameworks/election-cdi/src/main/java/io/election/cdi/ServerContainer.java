package io.election.cdi;

import io.election.api.thread.DaemonThreads;
import io.election.engine.loop.Container;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs listeners and tasks with the application's class loader, JNDI names and a request context.
 */
final class ServerContainer implements Container {

  private final BeanManager beans;
  private final ClassLoader loader;
  private volatile Optional<ThreadFactory> managedThreads = Optional.empty();
  private volatile Optional<ScheduledExecutorService> scheduler = Optional.empty();
  private volatile Executor context = Runnable::run;
  private volatile @Nullable Thread starting;

  ServerContainer(BeanManager beans, ClassLoader loader) {
    this.beans = beans;
    this.loader = loader;
  }

  /** Called on a thread of the server, since only those see the application's JNDI names. */
  void startBegins() {
    starting = Thread.currentThread();
    managedThreads =
        OptionalApis.lookUp("java:comp/DefaultManagedThreadFactory", ThreadFactory.class);
    scheduler =
        OptionalApis.lookUp(
            "java:comp/DefaultManagedScheduledExecutorService", ScheduledExecutorService.class);
    if (OptionalApis.CONCURRENCY) {
      context = ServerContext.capture();
    }
  }

  void startEnds() {
    starting = null;
  }

  @Override
  public void run(Runnable work) {
    context.execute(() -> runInRequest(work));
  }

  /** Uses the server's scheduler, which runs nothing while WildFly is suspended. */
  Future<?> submit(Runnable work) {
    if (scheduler.isEmpty()) {
      return CompletableFuture.runAsync(
          () -> run(work), task -> newThread("election-catch-up", task).start());
    }
    CompletableFuture<Future<?>> task = new CompletableFuture<>();
    context.execute(
        () ->
            task.complete(scheduler.orElseThrow().schedule(() -> run(work), 0, TimeUnit.SECONDS)));
    return task.join();
  }

  private void runInRequest(Runnable work) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try (Instance.Handle<RequestContextController> handle =
        beans.createInstance().select(RequestContextController.class).getHandle()) {
      boolean isOurs = handle.get().activate();
      try {
        work.run();
      } finally {
        if (isOurs) {
          handle.get().deactivate();
        }
      }
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Override
  public Thread newThread(String name, Runnable work) {
    Thread thread = managedThread(work).orElseGet(() -> DaemonThreads.named(name, work));
    thread.setName(name);
    return thread;
  }

  private Optional<Thread> managedThread(Runnable work) {
    try {
      return managedThreads.map(factory -> factory.newThread(work));
    } catch (RuntimeException stopped) {
      // The server may stop its factory before the application hears that it has lost leadership.
      return Optional.empty();
    }
  }

  @Override
  public void requireMayWait() {
    if (Thread.currentThread().equals(starting)) {
      throw new IllegalStateException(
          "awaitLeadership would wait in vain: the application campaigns only after its observers of Startup; use whenLeader() or runAsLeader()");
    }
  }

  @Override
  public Optional<CompletionStage<Void>> transactionEnd() {
    return OptionalApis.TRANSACTIONS ? EjbTransactions.completion() : Optional.empty();
  }
}
