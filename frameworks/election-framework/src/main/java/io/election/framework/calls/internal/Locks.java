package io.election.framework.calls.internal;

import io.election.tasks.internal.calls.LockRequest;
import io.election.tasks.internal.calls.SetQueue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The entrance to an application's locks, for methods, keys and exclusive tasks alike. */
public interface Locks {

  /**
   * Asks for a lock without blocking. The caller takes the answer, and closes the request after the
   * part of the call that runs on its thread.
   *
   * @param description names the call in messages
   * @param wait null for the wait of the application
   * @param allowsSkip whether a busy lock skips the method, so that its usual wait is short
   * @param context calls that share this object run one after the other under one lease
   * @throws IllegalStateException if the name has a lasting leader
   */
  LockRequest request(
      String name,
      String description,
      @Nullable Duration wait,
      boolean allowsSkip,
      @Nullable Object context);

  /** Returns the queue that all calls of several keys share. */
  SetQueue sets();
}
