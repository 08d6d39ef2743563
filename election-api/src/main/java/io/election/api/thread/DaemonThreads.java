package io.election.api.thread;

import io.election.api.thread.internal.ContextLoader;
import java.util.concurrent.ThreadFactory;

/** Makes the threads of this project, which never keep a process alive. */
public final class DaemonThreads {

  private DaemonThreads() {}

  /** Returns a thread that is not started yet. */
  public static Thread named(String name, Runnable task) {
    return daemon(new Thread(task, name));
  }

  /** The same for a thread that must not see the inheritable thread-local values of its maker. */
  public static Thread withoutInheritedValues(String name, Runnable task) {
    Thread thread = new Thread(null, task, name, 0, false);
    ContextLoader.inherit(thread);
    return daemon(thread);
  }

  /** Returns a factory for an executor. All of its threads have the same name. */
  public static ThreadFactory factory(String name) {
    return task -> named(name, task);
  }

  private static Thread daemon(Thread thread) {
    thread.setDaemon(true);
    return thread;
  }
}
