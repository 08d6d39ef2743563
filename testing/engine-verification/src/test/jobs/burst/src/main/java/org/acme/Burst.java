package org.acme;

import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Jobs in code that have one firing, all at the same time. Each tenth has no retry. The runs of a
 * replica wait until the file {@code burst.gate} exists, and again after {@code burst.quota} runs,
 * so that the burst outlasts a deployment on any machine.
 */
@Component
class Burst {

  private static final Instant DUE = Instant.parse(System.getProperty("burst.due"));
  private static final Path GATE = Path.of(System.getProperty("burst.gate"));
  private static final int QUOTA = Integer.getInteger("burst.quota");
  private static final long LOOK_NANOS = Duration.ofMillis(200).toNanos();

  private final AtomicInteger runs = new AtomicInteger();
  private volatile boolean isStopping;

  Burst(LeaderScheduler scheduler) {
    for (int number = 0; number < Integer.getInteger("burst.jobs"); number++) {
      int retries = number % 10 == 0 ? 0 : 1;
      String id = (retries == 0 ? "once-" : "retried-") + number;
      scheduler
          .job(id)
          .trigger("burst", after -> Optional.of(DUE).filter(after::isBefore))
          .retries(retries)
          .schedule(() -> run(id));
    }
  }

  private void run(String id) {
    LeaderCall call = LeaderCall.current();
    String run = id + " " + call.attempt() + " " + call.due().orElseThrow();
    System.out.println("BEGAN " + run);
    int number = runs.incrementAndGet();
    if (number == QUOTA / 2) {
      System.out.println("HALFWAY");
    }
    boolean waits = number > QUOTA || !Files.exists(GATE);
    while (waits) {
      LockSupport.parkNanos(LOOK_NANOS);
      waits = !isStopping && (number > QUOTA || !Files.exists(GATE));
    }
    System.out.println("ENDED " + run);
  }

  @EventListener(ContextClosedEvent.class)
  void stop() {
    isStopping = true;
  }
}
