package io.election.framework.jobs;

import java.util.stream.Stream;

/** Tells why the JVM runs its shutdown hooks. No API does, so it reads the threads' stacks. */
final class JvmExit {

  private JvmExit() {}

  /**
   * Returns whether the JVM exits because only daemon threads are left. A signal and {@code
   * System.exit} enter {@code Shutdown.exit} instead.
   */
  static boolean isForLackOfThreads() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Stream::of)
        .anyMatch(
            frame ->
                frame.getClassName().equals("java.lang.Shutdown")
                    && frame.getMethodName().equals("shutdown"));
  }
}
