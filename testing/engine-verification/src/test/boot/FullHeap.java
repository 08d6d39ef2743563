package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The input {@code fill} makes its job fill the heap for some seconds, and then fail. {@code
 * release} gives the leadership up, and any other line prints the status.
 */
@Component
public class FullHeap {

  private static final long FULL_NANOS = 4_000_000_000L;

  private volatile boolean shallFill;
  private final AtomicReference<Object> ballast = new AtomicReference<>();

  @EventListener
  public void start(ApplicationReadyEvent event) {
    ApplicationContext beans = event.getApplicationContext();
    Election election = beans.getBean(Election.class);
    election.subscribe(heard -> System.out.println("HEARD " + heard.getClass().getSimpleName()));
    election.runAsLeader(leadership -> System.out.println("TASK began"));
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    new Thread(() -> input.lines().forEach(line -> obey(line, beans))).start();
  }

  private void obey(String line, ApplicationContext beans) {
    switch (line) {
      case "fill" -> shallFill = true;
      case "release" -> release(beans.getBean(ElectionAdmin.class));
      default -> {
        ElectionStatus status = beans.getBean(ElectionMonitor.class).status();
        System.out.println(
            "STATUS leads=" + beans.getBean(Election.class).isLeader() + " " + status.impediment());
      }
    }
  }

  private static void release(ElectionAdmin admin) {
    try {
      admin.release("orders");
    } catch (RuntimeException lostMeanwhile) {
      System.out.println("NOT RELEASED " + lostMeanwhile);
    }
  }

  @Scheduled(fixedDelay = 1000)
  @LeaderOnly
  public void work() {
    System.out.println("WORKED");
    if (shallFill) {
      shallFill = false;
      try {
        fill();
      } finally {
        ballast.set(null);
        System.out.println("FREED");
      }
    }
  }

  /** Keeps taking what other threads free. */
  private void fill() {
    long end = Long.MAX_VALUE;
    LockSupport.parkNanos(System.nanoTime() % 1_000_000_000);
    for (int size = 1 << 16; ; ) {
      try {
        Object[] link = new Object[size];
        link[0] = ballast.getAndSet(link);
      } catch (OutOfMemoryError full) {
        if (size == 1) {
          end = Math.min(end, System.nanoTime() + FULL_NANOS);
          if (System.nanoTime() > end) {
            throw full;
          }
          LockSupport.parkNanos(100_000_000);
        }
        size = Math.max(1, size / 16);
      }
    }
  }
}
