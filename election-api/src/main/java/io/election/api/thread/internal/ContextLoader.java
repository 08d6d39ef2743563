package io.election.api.thread.internal;

import org.jspecify.annotations.Nullable;

/**
 * The context class loader of one thread, and the rules by which our threads get it.
 *
 * <p>A new thread has the loader of its maker ({@link #inherit}). A thread that serves many callers
 * gets the loader that the application had when it created the service: always if the thread runs
 * only a driver's code ({@link #giveTo}), and otherwise only in place of the system class loader
 * ({@link #replaceSystemLoaderOf}).
 *
 * <p>A security manager may refuse to show or to set a loader. The thread then keeps the loader
 * that Java gave it, and still runs.
 */
public final class ContextLoader {

  private final @Nullable ClassLoader loader;
  private final boolean isKnown;

  private ContextLoader(@Nullable ClassLoader loader, boolean isKnown) {
    this.loader = loader;
    this.isKnown = isKnown;
  }

  /** Remembers the loader that the calling thread has now. */
  public static ContextLoader ofThisThread() {
    try {
      return new ContextLoader(Thread.currentThread().getContextClassLoader(), true);
    } catch (SecurityException hidden) {
      return new ContextLoader(null, false);
    }
  }

  /**
   * Gives the caller's loader to a thread that it has made without inheritable thread-local values.
   * Java 17 does this by itself, but Java 21 does not. Quarkus passes the loader on to the jobs
   * that the thread submits, and finds their configuration by it.
   */
  public static void inherit(Thread made) {
    if (Runtime.version().feature() > 17) {
      try {
        made.setContextClassLoader(Thread.currentThread().getContextClassLoader());
      } catch (SecurityException ignored) {
        // The thread keeps its loader.
      }
    }
  }

  /** Gives this loader to a thread, whichever thread has made it. */
  public void giveTo(Thread thread) {
    try {
      if (isKnown) {
        thread.setContextClassLoader(loader);
      }
    } catch (SecurityException ignored) {
      // The thread keeps its loader.
    }
  }

  /**
   * Gives this loader to a thread that has inherited the system class loader, as it does from a
   * caller in the common pool. The system class loader lacks the classes of a Spring Boot jar.
   */
  public void replaceSystemLoaderOf(Thread thread) {
    try {
      ClassLoader inherited = thread.getContextClassLoader();
      if (loader != null
          && !loader.equals(inherited)
          && ClassLoader.getSystemClassLoader().equals(inherited)) {
        thread.setContextClassLoader(loader);
      }
    } catch (SecurityException ignored) {
      // The thread keeps its loader.
    }
  }
}
