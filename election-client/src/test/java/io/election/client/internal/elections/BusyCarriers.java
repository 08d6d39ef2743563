package io.election.client.internal.elections;

import static io.election.fixtures.Awaiting.await;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.management.VirtualThreadSchedulerMXBean;

/** Keeps other virtual threads from getting a carrier, as a crowd does while it starts. */
final class BusyCarriers implements AutoCloseable {
  static final int COUNT =
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class).getParallelism();

  private final AtomicInteger taken = new AtomicInteger();
  private volatile boolean isClosed;

  /** Takes each carrier that is or becomes free, and returns when it has so many. */
  void take(int least) {
    for (int carrier = 0; carrier < COUNT; carrier++) {
      Thread.startVirtualThread(
          () -> {
            taken.incrementAndGet();
            while (!isClosed) {
              Thread.onSpinWait();
            }
          });
    }
    await("the carriers are taken", () -> taken.get() >= least);
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
