package io.election.faults;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.client.ElectionClient;
import io.election.process.NodeJar;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Scanner;
import java.util.stream.IntStream;

/**
 * Many clients of named elections, as a program of its own: for as long as its input is open, it
 * asks each of them who leads, and prints what they say. Told to be {@code restless}, some of them
 * leave their elections and come back; told to be {@code calm}, all stay.
 */
final class Candidates {

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(25);
  static final Duration BETWEEN_REPORTS = Duration.ofSeconds(2);

  private static final int FIRST_NAME = Integer.getInteger("first.name", 0);
  private static final Duration TTL = Duration.parse(System.getProperty("ttl", "PT5S"));

  /** So each name is wanted nearly all the time. */
  private static final int MOST_LEFT = 20;

  private final List<ElectionClient> clients;
  private final Map<String, Election> elections = new HashMap<>();
  private final Map<String, Stretch> stretches = new HashMap<>();
  private final Queue<String> left = new ArrayDeque<>();
  private final List<String> names;
  private final Random random;
  private volatile boolean restless;

  /** A client said yes to each question in this time, with this token. */
  private static final class Stretch {

    private final long token;
    private final long fromNanos;
    private long untilNanos;

    private Stretch(long token, long fromNanos) {
      this.token = token;
      this.fromNanos = fromNanos;
      this.untilNanos = fromNanos;
    }
  }

  private Candidates(String urls, int clients, int names, long seed) {
    this.clients =
        IntStream.range(0, clients)
            .mapToObj(
                client -> ElectionClient.connect(urls).name("client-" + client).ttl(TTL).open())
            .toList();
    this.names =
        IntStream.range(0, names).mapToObj(name -> "names/" + (FIRST_NAME + name)).toList();
    this.random = new Random(seed);
  }

  /** The command for such a program. */
  static List<String> command(String urls, int clients, int names, long seed) {
    return command(NodeJar.PATH, urls, clients, names, seed);
  }

  /** The same with the client library of this jar. */
  static List<String> command(Path jar, String urls, int clients, int names, long seed) {
    List<String> command = new ArrayList<>(NodeJar.SMALL_JVM);
    command.addAll(
        List.of(
            "-Xmx256m", "-cp", jar + File.pathSeparator + JavaProgram.classes(Candidates.class)));
    command.addAll(List.of(Candidates.class.getName(), urls, "" + clients, "" + names, "" + seed));
    return command;
  }

  public static void main(String[] arguments) throws InterruptedException {
    Candidates candidates =
        new Candidates(
            arguments[0],
            Integer.parseInt(arguments[1]),
            Integer.parseInt(arguments[2]),
            Long.parseLong(arguments[3]));
    Thread listening = new Thread(candidates::listen, "orders");
    listening.start();
    candidates.look(listening);
  }

  private void listen() {
    try (Scanner orders = new Scanner(System.in)) {
      while (orders.hasNextLine()) {
        restless = orders.nextLine().equals("restless");
      }
    }
  }

  private void look(Thread whileThisRuns) throws InterruptedException {
    names.forEach(this::enter);
    long reportAtNanos = 0;
    while (whileThisRuns.isAlive()) {
      names.forEach(this::ask);
      if (System.nanoTime() >= reportAtNanos) {
        stretches.forEach(Candidates::report);
        System.out.flush();
        reportAtNanos = System.nanoTime() + BETWEEN_REPORTS.toNanos();
      }
      if (restless) {
        leaveOrComeBack(names.get(random.nextInt(names.size())));
      } else {
        left.forEach(this::enter);
        left.clear();
      }
      Thread.sleep(BETWEEN_LOOKS.toMillis());
    }
  }

  private ElectionClient clientFor(String name) {
    return clients.get(names.indexOf(name) % clients.size());
  }

  private void enter(String name) {
    elections.put(name, clientFor(name).election(name));
  }

  private void leaveOrComeBack(String name) {
    if (left.size() == MOST_LEFT) {
      enter(left.remove());
    } else if (elections.containsKey(name)) {
      // What it said before it left counts.
      ask(name);
      elections.remove(name);
      end(name);
      clientFor(name).leave(name);
      left.add(name);
    }
  }

  private void ask(String name) {
    Election election = elections.get(name);
    if (election == null) {
      return;
    }
    long asked = System.nanoTime();
    Optional<Leadership> leadership = election.leadership();
    Stretch before = stretches.get(name);
    if (before != null
        && leadership.stream().noneMatch(present -> present.term() == before.token)) {
      end(name);
    }
    // It leads from some moment before it answered until some moment after it was asked.
    leadership.ifPresent(
        present ->
            stretches.computeIfAbsent(name, first -> new Stretch(present.term(), System.nanoTime()))
                    .untilNanos =
                asked);
  }

  private void end(String name) {
    Stretch ended = stretches.remove(name);
    if (ended != null) {
      report(name, ended);
    }
  }

  private static void report(String name, Stretch stretch) {
    System.out.println(
        name + " " + stretch.token + " " + stretch.fromNanos + " " + stretch.untilNanos);
  }
}
