package io.election.client.internal.elections;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.thread.internal.BargingMonitor;
import io.election.client.LeasedElections;
import io.election.client.lease.RecordBackend;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** No platform thread waits for a virtual one that has no carrier (rule S7). */
@Isolated
class VirtualCallersTest {
  private final BargingMonitor outer = new BargingMonitor();
  private final BargingMonitor inner = new BargingMonitor();
  @AutoClose private final BusyCarriers carriers = new BusyCarriers();
  private int count;

  private static Thread startPlatformThread(Runnable task) {
    return Thread.ofPlatform().daemon().start(task);
  }

  private static void awaitStandstill(Thread thread) {
    await(
        thread + " waits for a lock",
        () ->
            thread.getState() == Thread.State.BLOCKED || thread.getState() == Thread.State.WAITING);
  }

  private static void awaitEnd(Thread thread) {
    await(thread + " ends", () -> !thread.isAlive());
  }

  private void takeBoth() {
    try (var _ = outer.enter();
        var _ = inner.enter()) {
      count++;
    }
  }

  @Test
  void clientRenewsWhileACallerOfItsSessionHasNoCarrier() throws InterruptedException {
    KeyTable table = new KeyTable();
    try (LeasedElections elections =
            LeasedElections.on(clock -> new RecordBackend(table, clock))
                .ttl(LeasedElections.SHORTEST_TTL)
                .open();
        carriers) {
      Election election = elections.election("billing");
      assertThat(election.awaitLeadership(Duration.ofMinutes(1))).isPresent();
      LeaseKeeper keeper = ((LeasedElection) election).keeper;
      CompletableFuture<Thread> renewing = new CompletableFuture<>();
      CountDownLatch callerWaits = new CountDownLatch(1);
      keeper.execute(
          () -> {
            renewing.complete(Thread.currentThread());
            await(callerWaits);
          });
      Thread own = await(renewing);
      CountDownLatch writes = new CountDownLatch(2);
      // A preparation runs under the session's lock.
      keeper.demanded.preparation =
          (_, _) -> {
            awaitStandstill(Thread.startVirtualThread(election::isLeader));
            carriers.take(BusyCarriers.COUNT);
            callerWaits.countDown();
            awaitStandstill(own);
            table.listener =
                request -> {
                  if (request.equals("write billing")) {
                    writes.countDown();
                  }
                };
          };

      startPlatformThread(() -> elections.runExclusively("room", () -> {}));

      await(writes);
    }
  }

  @Test
  void clientsThreadWaitsInAnotherQueueThanCallers() {
    try (LeasedElections elections =
            LeasedElections.on(clock -> new RecordBackend(new KeyTable(), clock)).open();
        var _ = outer.enter()) {
      CompletableFuture<Thread> renewing = new CompletableFuture<>();
      ((LeasedElection) elections.election("billing"))
          .keeper.execute(
              () -> {
                renewing.complete(Thread.currentThread());
                takeBoth();
              });

      Object ofCallers = awaitQueue(startPlatformThread(this::takeBoth));

      assertThat(awaitQueue(startPlatformThread(this::takeBoth))).isSameAs(ofCallers);
      assertThat(awaitQueue(await(renewing))).isNotSameAs(ofCallers);
    }
  }

  private static Object awaitQueue(Thread thread) {
    await(
        thread + " is in a queue",
        () -> LockSupport.getBlocker(thread) instanceof AbstractQueuedSynchronizer);
    return LockSupport.getBlocker(thread);
  }

  @Test
  void virtualOwnerKeepsItsCarrierForAFurtherMonitor() {
    try (var _ = inner.enter()) {
      Thread caller = Thread.startVirtualThread(this::takeBoth);
      await(
          "the caller waits",
          () ->
              caller.getState() == Thread.State.WAITING
                  || Stream.of(caller.getStackTrace())
                      .anyMatch(frame -> frame.getMethodName().equals("keepCarrier")));
      carriers.take(BusyCarriers.COUNT - 1);
    }

    awaitEnd(startPlatformThread(this::takeBoth));

    assertThat(count).isEqualTo(2);
  }

  @Test
  void spinningThreadsGiveWayToAnOwnerThatNeedsACarrier() {
    CountDownLatch goesOn = new CountDownLatch(1);
    Thread owner =
        Thread.startVirtualThread(
            () -> {
              try (var _ = inner.enter()) {
                await(goesOn);
              }
            });
    await("the owner has parked", () -> owner.getState() == Thread.State.TIMED_WAITING);
    Runnable nested =
        () -> {
          try (var _ = new BargingMonitor().enter()) {
            takeBoth();
          }
        };
    var callers = Stream.generate(() -> Thread.startVirtualThread(nested)).limit(200).toList();
    callers.forEach(VirtualCallersTest::awaitStandstill);

    goesOn.countDown();

    callers.forEach(VirtualCallersTest::awaitEnd);
    assertThat(count).isEqualTo(callers.size());
  }

  @Test
  void threadsOfAllKindsExcludeEachOther() {
    Runnable often =
        () -> {
          for (int round = 0; round < 10_000; round++) {
            try (var _ = outer.enter()) {
              int before = count;
              takeBoth();
              count = before + 1;
            }
          }
        };

    Thread urgent = startPlatformThread(() -> BargingMonitor.runUrgently(often));
    IntStream.range(0, 8)
        .mapToObj(n -> n % 2 == 0 ? startPlatformThread(often) : Thread.startVirtualThread(often))
        .toList()
        .forEach(VirtualCallersTest::awaitEnd);
    awaitEnd(urgent);

    assertThat(count).isEqualTo(90_000);
  }

  @Test
  void waitLosesNoWakeUp() {
    Thread loop;
    try (var _ = outer.enter()) {
      loop =
          startPlatformThread(
              () -> {
                LockSupport.unpark(Thread.currentThread());
                takeBoth();
                LockSupport.park();
              });
      awaitStandstill(loop);
    }

    awaitEnd(loop);
  }
}
