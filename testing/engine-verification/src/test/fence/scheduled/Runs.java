package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.LeaderCall;
import io.election.api.admin.ElectionAdmin;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The bodies of the jobs, and the commands with which a test steers them. */
final class Runs {

  /** Fires so rarely that only a request starts a run. */
  static final String LEAP_DAY = "0 0 0 29 2 ?";

  private static volatile boolean isFinishing;

  private Runs() {}

  /** Runs statements in one transaction of the framework. */
  interface Transactions {
    void commit(Consumer<Consumer<String>> statements);
  }

  /** Commits until it is told to finish, and then once more. Only the fence can stop its writes. */
  static void repeat(String lane, Transactions transactions) {
    while (!isFinishing) {
      write(lane, transactions, sql -> pause());
    }
    write(lane, transactions, sql -> {});
    System.out.println("ENDED " + lane);
  }

  /** Commits once, after a statement that waits while the test locks the table {@code gate}. */
  static void passGate(Transactions transactions) {
    String lane = "attempt-" + LeaderCall.current().attempt();
    write(
        lane,
        transactions,
        sql -> {
          System.out.println("WAITING " + lane);
          sql.accept("update gate set passed = passed + 1");
        });
    System.out.println("ENDED " + lane);
  }

  static void deposit(Transactions transactions) {
    write("deposit", transactions, sql -> {});
  }

  private static void write(
      String lane, Transactions transactions, Consumer<Consumer<String>> beforeCommit) {
    long token = LeaderCall.current().token();
    try {
      transactions.commit(
          sql -> {
            sql.accept(
                "insert into entry values ('%s', '%s', %d)"
                    .formatted(UUID.randomUUID(), lane, token));
            beforeCommit.accept(sql);
            Thread.interrupted();
          });
    } catch (RuntimeException failure) {
      System.out.println("REFUSED " + lane + " " + failure);
      pause();
    }
  }

  private static void pause() {
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(400_000_000));
    Thread.interrupted();
  }

  /** Reads commands from the standard input, on a new thread. */
  static void obey(ElectionAdmin admin, Runnable deposit) {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    new Thread(() -> input.lines().forEach(line -> obey(line.split(" ", -1), admin, deposit)))
        .start();
    System.out.println("READY");
  }

  private static void obey(String[] words, ElectionAdmin admin, Runnable deposit) {
    try {
      switch (words[0]) {
        case "begin" -> isFinishing = false;
        case "finish" -> isFinishing = true;
        case "run" -> admin.runNow(words[1]);
        case "abandon" -> admin.abandon(words[1], words[2]);
        case "transfer" -> admin.transfer("ledger", words[1]);
        case "deposit" -> deposit.run();
        default -> throw new IllegalArgumentException(words[0]);
      }
      System.out.println("COMMAND done");
    } catch (RuntimeException failure) {
      System.out.println("COMMAND failed: " + failure);
    }
  }
}
