package org.acme.journal;

import java.util.concurrent.atomic.AtomicLong;

/** The body of the job. It prints the journal, which therefore needs no database. */
public final class Work {

  public static final String CRON = "*/2 * * * * ?";
  public static final long PERIOD_MILLIS = 2_000;

  /** Stands for the due time of the previous run, when a retry is not told its own. */
  public static final long AS_BEFORE = 0;

  private static final long MILLIS = Long.getLong("work.millis", 500);
  private static final AtomicLong RUNS = new AtomicLong();

  private Work() {}

  /** Returns the due time of a timer that fires now, or a moment early. */
  public static long firingOfNow() {
    return (System.currentTimeMillis() + 50) / PERIOD_MILLIS * PERIOD_MILLIS;
  }

  /** Runs one firing, and with it those between two times. All are milliseconds of the epoch. */
  public static void run(long due, long coversFrom, long coversUntil) {
    long run = RUNS.incrementAndGet();
    System.out.println(
        "BEGAN "
            + run
            + " "
            + System.nanoTime()
            + " "
            + due
            + " "
            + coversFrom
            + " "
            + coversUntil);
    try {
      Thread.sleep(MILLIS);
      System.out.println("ENDED " + run + " " + System.nanoTime());
    } catch (InterruptedException interrupted) {
      System.out.println("INTERRUPTED " + run + " " + System.nanoTime());
      Thread.currentThread().interrupt();
    }
  }
}
