package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.Leadership;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Prints when it leads each name, and uses its pool as the lines of its input say. After {@code
 * peak SQL}, the next job runs the statement 250 times on 80 threads. After {@code each SQL}, all
 * ten connections run it.
 */
@Component
public class Workload implements CommandLineRunner {

  private final Elections elections;
  private final DataSource pool;
  private final int names;
  private final AtomicReference<String> peak = new AtomicReference<>("");

  Workload(Elections elections, DataSource pool, @Value("${names:1}") int names) {
    this.elections = elections;
    this.pool = pool;
    this.names = names;
  }

  @Override
  public void run(String... arguments) {
    for (int number = 0; number < names; number++) {
      String name = "job-" + number;
      new Thread(() -> watch(name)).start();
    }
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    new Thread(() -> input.lines().forEach(this::obey)).start();
  }

  /** Both printed times lie within the leadership, even if this thread stalls. */
  private void watch(String name) {
    Election election = elections.election(name);
    long held = 0;
    long lastLook = 0;
    while (true) {
      long before = System.nanoTime();
      long token = election.leadership().map(Leadership::term).orElse(0L);
      if (token != held && held > 0) {
        System.out.println("LED " + name + " " + held + " " + lastLook);
      }
      if (token != held && token > 0) {
        System.out.println("LEADS " + name + " " + token + " " + System.nanoTime());
      }
      held = token;
      lastLook = before;
      LockSupport.parkNanos(50_000_000);
    }
  }

  private void obey(String line) {
    String[] words = line.split(" ", 2);
    if (words[0].equals("peak")) {
      peak.set(words[1]);
    } else {
      System.out.println("WORKING CONNECTIONS " + execute(words[1], 10));
    }
  }

  @Scheduled(fixedDelay = 200)
  @LeaderOnly("job-0")
  public void work() throws InterruptedException, ExecutionException {
    String sql = peak.getAndSet("");
    if (sql.isEmpty()) {
      return;
    }
    System.out.println("PEAK BEGAN");
    ExecutorService threads = Executors.newFixedThreadPool(80);
    int answered = 0;
    try {
      Callable<Integer> query = () -> execute(sql, 1);
      for (Future<Integer> result : threads.invokeAll(Collections.nCopies(250, query))) {
        answered += result.get();
      }
    } finally {
      threads.shutdown();
      System.out.println("PEAK ENDED " + answered);
    }
  }

  /** Holds this many connections at once, and returns how many ran the statement. */
  private int execute(String sql, int connections) {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
      return connections == 1 ? 1 : 1 + execute(sql, connections - 1);
    } catch (SQLException failure) {
      System.out.println("FAILED " + failure);
      return 0;
    }
  }
}
