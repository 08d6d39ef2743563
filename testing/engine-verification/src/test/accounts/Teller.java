package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.Elections;
import io.election.api.LockNames;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Obeys the lines of its input: {@code KIND ID ACCOUNT STEP} makes a call that waits at that step
 * until {@code go}, and {@code rush} makes random deposits until {@code go}.
 */
public final class Teller {

  private static final int RUSHING_THREADS = 4;
  private static final int ACCOUNTS = 12;

  /** One call, which waits at its step. */
  public record Order(String id, long account, String step, CountDownLatch go) {
    void reach(String reached) {
      if (step.equals("RUSH")) {
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(20_000_000));
      } else if (step.equals(reached)) {
        System.out.println("WAITS " + id + ";");
        try {
          go.await();
        } catch (InterruptedException lockIsLost) {
          // Like most code, it goes on, so that only the fence can stop it.
          reach(reached);
        }
      }
    }
  }

  private final Bank bank;
  private final Elections elections;
  private final ThreadFactory threads;

  Teller(Bank bank, Elections elections, ThreadFactory threads) {
    this.bank = bank;
    this.elections = elections;
    this.threads = threads;
  }

  void start() {
    threads.newThread(this::obey).start();
  }

  private void obey() {
    // WildFly replaces System.in.
    try (BufferedReader input =
        new BufferedReader(new InputStreamReader(new FileInputStream(FileDescriptor.in), UTF_8))) {
      CountDownLatch next = new CountDownLatch(1);
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split(" ", -1);
        CountDownLatch go = next;
        if (line.equals("go")) {
          go.countDown();
          next = new CountDownLatch(1);
        } else if (line.equals("rush")) {
          for (int thread = 0; thread < RUSHING_THREADS; thread++) {
            threads.newThread(() -> rush(go)).start();
          }
        } else {
          Order order = new Order(words[1], Long.parseLong(words[2]), words[3], go);
          threads.newThread(() -> serve(words[0], order)).start();
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void rush(CountDownLatch go) {
    System.out.println("RUSHES;");
    while (go.getCount() > 0) {
      long account = ThreadLocalRandom.current().nextInt(ACCOUNTS);
      Order order = new Order("rush-" + UUID.randomUUID(), account, "RUSH", go);
      order.reach("CALLING");
      serve("fenced", order);
    }
    System.out.println("RESTS;");
  }

  private void serve(String kind, Order order) {
    try {
      switch (kind) {
        case "look" -> bank.look(order.account());
        case "unfenced" -> bank.depositWithoutFence(order);
        case "unlocked" -> bank.depositWithoutLock(order);
        default -> deposit(order);
      }
      System.out.println("ENDED " + order.id() + "; committed");
    } catch (Exception failure) {
      // WildFly throws the checked RollbackException without declaring it.
      System.out.println("ENDED " + order.id() + "; failed with " + failure);
    }
  }

  /** Only an outer holder reaches the steps before the fence and after the commit. */
  private void deposit(Order order) {
    Runnable work =
        () -> {
          order.reach("GRANTED");
          bank.deposit(order.account(), order);
          order.reach("COMMITTED");
        };
    if (!order.step().matches("GRANTED|COMMITTED")) {
      work.run();
    } else if (!elections.runExclusively(
        LockNames.of("account", order.account()), Duration.ofMinutes(2), work)) {
      throw new IllegalStateException("the account stays busy");
    }
  }
}
