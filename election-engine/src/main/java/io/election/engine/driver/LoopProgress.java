package io.election.engine.driver;

/** How far the loop's thread is. Written by that thread alone, read by any. */
public final class LoopProgress {

  private long lastStep;
  private volatile long steps;
  private volatile boolean underWay;
  private volatile long wakeUpAtNanos = Long.MAX_VALUE;

  public void begin() {
    underWay = true;
    steps = ++lastStep;
  }

  public void end() {
    underWay = false;
  }

  public void scheduleWakeUp(long nanos) {
    wakeUpAtNanos = nanos;
  }

  /** When the thread has something to do, whatever arrives until then. */
  long wakeUpAtNanos() {
    return wakeUpAtNanos;
  }

  /** How many steps it has begun. */
  public long steps() {
    return steps;
  }

  /** Whether it is at a step, or should be. */
  public boolean isDue(long nowNanos) {
    return underWay || nowNanos > wakeUpAtNanos;
  }
}
