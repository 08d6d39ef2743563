package io.election.node;

import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.lang.management.ManagementFactory;

/**
 * Collects the garbage of the start before the node takes part in elections.
 *
 * <p>The serial collector, which Java chooses on a small machine, would otherwise move all objects
 * of the start in one pause, about half a minute later. On a small share of a processor that pause
 * lasts an election timeout, and costs a leader its lease. Other collectors are left alone.
 */
@Singleton
class FirstCollection {

  void collect(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER - 1) StartupEvent startup) {
    // Dev mode and tests share their JVM.
    if (LaunchMode.current() == LaunchMode.NORMAL && isCollectorSerial()) {
      System.gc();
    }
  }

  private static boolean isCollectorSerial() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"));
  }
}
