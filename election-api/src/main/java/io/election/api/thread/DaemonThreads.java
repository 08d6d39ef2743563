package io.election.api.thread;

import java.util.concurrent.ThreadFactory;

/** Makes the threads of this project, which never keep a process alive. */
public final class DaemonThreads {

  private DaemonThreads() {}

  /** Returns a thread that is not started yet. */
  public static Thread named(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns a factory for an executor. All of its threads have the same name. */
  public static ThreadFactory factory(String name) {
    return task -> named(name, task);
  }
}
