package io.election.api.thread.internal;

import org.jspecify.annotations.Nullable;

/**
 * The context class loader of one thread, and the rules by which our threads get it.
 *
 * <p>A new thread has the loader of its maker ({@link #inherit}). A thread that serves many callers
 * gets the loader that the application had when it created the service: always if the thread runs
 * only a driver's code ({@link #giveTo}), and otherwise only in place of the system class loader
 * ({@link #replaceSystemLoaderOf}).
 */
public final class ContextLoader {

  private final @Nullable ClassLoader loader;

  private ContextLoader(@Nullable ClassLoader loader) {
    this.loader = loader;
  }

  /** Remembers the loader that the calling thread has now. */
  public static ContextLoader ofThisThread() {
    return new ContextLoader(Thread.currentThread().getContextClassLoader());
  }

  /**
   * Gives the caller's loader to a thread that it has made without inheritable thread-local values,
   * and that Java has therefore given the system class loader. Quarkus passes the loader on to the
   * jobs that the thread submits, and finds their configuration by it.
   */
  public static void inherit(Thread made) {
    ofThisThread().giveTo(made);
  }

  /** Gives this loader to a thread, whichever thread has made it. */
  public void giveTo(Thread thread) {
    thread.setContextClassLoader(loader);
  }

  /**
   * Gives this loader to a thread that has inherited the system class loader, as it does from a
   * caller in the common pool. The system class loader lacks the classes of a Spring Boot jar.
   */
  public void replaceSystemLoaderOf(Thread thread) {
    if (loader != null
        && ClassLoader.getSystemClassLoader().equals(thread.getContextClassLoader())) {
      giveTo(thread);
    }
  }
}
