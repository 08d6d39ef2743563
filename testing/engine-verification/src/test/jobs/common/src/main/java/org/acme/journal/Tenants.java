package org.acme.journal;

import java.util.List;
import java.util.stream.IntStream;

/** The jobs of the profile {@code tenants}, which are all due together. */
public final class Tenants {

  public static final String CRON = System.getProperty("tenants.cron", "");

  private static final int MILLIS = Integer.getInteger("tenants.millis", 0);

  private Tenants() {}

  public static List<String> ids() {
    return IntStream.range(0, Integer.getInteger("tenants", 0))
        .mapToObj(number -> "tenant-" + number)
        .toList();
  }

  /** Sleeps for {@code tenants.millis}, by default not at all, and prints the journal's line. */
  public static void run(String id) {
    if (MILLIS > 0) {
      try {
        Thread.sleep(MILLIS);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    System.out.println("RAN " + id + " " + System.currentTimeMillis());
  }
}
