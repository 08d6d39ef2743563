package org.acme.journal;

import java.util.List;
import java.util.stream.IntStream;

/** The empty jobs of the profile {@code tenants}, which are all due together. */
public final class Tenants {

  public static final String CRON = System.getProperty("tenants.cron", "");

  private Tenants() {}

  public static List<String> ids() {
    return IntStream.range(0, Integer.getInteger("tenants", 0))
        .mapToObj(number -> "tenant-" + number)
        .toList();
  }

  /** Prints the journal's line for one run. */
  public static void run(String id) {
    System.out.println("RAN " + id + " " + System.currentTimeMillis());
  }
}
