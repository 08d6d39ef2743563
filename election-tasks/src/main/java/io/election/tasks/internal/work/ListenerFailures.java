package io.election.tasks.internal.work;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Logs and counts what an application does wrong when it is told something: listeners that throw or
 * hang, leader tasks that fail. Safe for use by any thread.
 */
public final class ListenerFailures implements LongSupplier {

  private static final Logger LOG = QueuedLogger.create();

  private final String owner;
  private final AtomicLong count;

  /**
   * @param owner whose application it is, like {@code node 3}
   */
  ListenerFailures(String owner) {
    this(owner, new AtomicLong());
  }

  private ListenerFailures(String owner, AtomicLong count) {
    this.owner = owner;
    this.count = count;
  }

  /** Shares this count, and names an election in each line. */
  ListenerFailures about(String election) {
    return new ListenerFailures(owner + ", " + election, count);
  }

  /** Logs a problem that is not the application's fault, and does not count it. */
  void warn(String problem) {
    LOG.log(Level.WARNING, owner + ": " + problem);
  }

  /**
   * Logs and counts one failure.
   *
   * @param what what failed, in one line for people
   * @param failure how, or where it hangs
   */
  public void add(String what, Throwable failure) {
    count.incrementAndGet();
    LOG.log(Level.WARNING, owner + ": " + what, failure);
  }

  /** How many there were since this process started. */
  @Override
  public long getAsLong() {
    return count.get();
  }
}
