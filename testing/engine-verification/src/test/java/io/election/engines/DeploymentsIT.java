package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.RequestReplica.Hold;
import io.election.engines.RequestReplica.Version;
import io.election.fixtures.Awaiting;
import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three Boot replicas on PostgreSQL get steady requests for one lock, through ten rolling
 * deployments, five kills and five outages. The first six deployments mix this version with the
 * last release.
 */
@Tag("long")
@Timeout(1800)
class DeploymentsIT {
  static final Duration TTL = Duration.ofSeconds(3);

  private static final int REPLICAS = 3;
  private static final int CALLERS = 4;
  private static final int NO_ANSWER = 0;
  private static final Path LOGS = Path.of("target", "jobs", "deployments");

  /** So many replicas have the last release after each deployment. */
  private static final List<Integer> RELEASED = List.of(2, 1, 2, 1, 1, 0, 0, 0, 0, 0);

  /** Each so many requests, one holds the name for longer than its rivals wait. */
  private static final int LONG_CALL_EVERY = 60;

  private record Answer(String id, RequestReplica replica, int status, String body) {}

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<RequestReplica> all = new CopyOnWriteArrayList<>();
  private final List<RequestReplica> serving = new ArrayList<>();
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile boolean isOver;
  @AutoClose private Server.Database database;

  @AfterEach
  void killReplicas() {
    isOver = true;
    all.forEach(RequestReplica::close);
  }

  @Test
  void eachAnswerStandsForAnExecutionOrAWarnedSkipAndNoHoldsOverlap(@TempDir Path directory)
      throws Exception {
    LocalHost.delete(Files.createDirectories(LOGS));
    Files.createDirectories(LOGS);
    database = new Server.Database();
    Version old = Version.build(directory.resolve("old"), LastRelease.checkout(), url());
    Version current = Version.build(directory.resolve("current"), OutsideBuild.ROOT, url());

    while (serving.size() < REPLICAS) {
      serving.add(start(old));
    }
    List<Future<Integer>> callers =
        IntStream.range(0, CALLERS).mapToObj(caller -> threads.submit(this::keepCalling)).toList();
    for (int deployment = 0; deployment < RELEASED.size(); deployment++) {
      deploy(old, RELEASED.get(deployment), current);
      if (deployment % 2 == 0) {
        killAWorker();
      } else {
        interruptDatabase();
      }
      awaitAnExecutionOnEach();
    }
    isOver = true;
    for (Future<Integer> caller : callers) {
      assertThat(caller.get()).as("the requests of a caller").isPositive();
    }
    serving.forEach(RequestReplica::stop);
    judge();
  }

  private String url() {
    return database.primary().url("postgres");
  }

  private RequestReplica start(Version version) {
    String name = "replica-" + all.size() + (version.isReleased() ? "-released" : "") + ".txt";
    RequestReplica replica = new RequestReplica(version, url(), Ports.free(), LOGS.resolve(name));
    all.add(replica);
    replica.awaitOutput("READY");
    return replica;
  }

  private void deploy(Version old, int released, Version current) {
    List<RequestReplica> replaced = List.copyOf(serving);
    for (int index = 0; index < REPLICAS; index++) {
      serving.set(index, start(index < released ? old : current));
      replaced.get(index).signal("TERM");
    }
    replaced.forEach(RequestReplica::exitCode);
  }

  private RequestReplica awaitWorker() {
    List<RequestReplica> working = new ArrayList<>();
    Awaiting.await(
        "a replica works",
        () -> working.addAll(serving.stream().filter(RequestReplica::isWorking).toList()));
    return working.get(0);
  }

  private void killAWorker() {
    RequestReplica killed = awaitWorker();
    killed.wasKilled = true;
    killed.kill();
    serving.set(serving.indexOf(killed), start(killed.version));
  }

  private void interruptDatabase() throws InterruptedException {
    awaitWorker();
    database.kill();
    Thread.sleep(TTL.toMillis());
    database.start();
  }

  private void awaitAnExecutionOnEach() {
    List<Integer> before = serving.stream().map(DeploymentsIT::executions).toList();
    Awaiting.await(
        "calls run again",
        () ->
            IntStream.range(0, REPLICAS)
                .allMatch(index -> executions(serving.get(index)) > before.get(index)));
  }

  private static int executions(RequestReplica replica) {
    return (int) replica.ids("ENDED").stream().filter(id -> id.startsWith("call")).count();
  }

  /** A replica gets requests from the opening of its port until its exit. */
  private int keepCalling() throws InterruptedException {
    int sent = 0;
    for (; !isOver; sent++) {
      List<RequestReplica> targets = all.stream().filter(RequestReplica::isAlive).toList();
      int number = requests.incrementAndGet();
      call(targets.get(number % targets.size()), number);
      Thread.sleep(20);
    }
    return sent;
  }

  private void call(RequestReplica replica, int number) throws InterruptedException {
    String id = "call-" + number;
    int steps = number % LONG_CALL_EVERY == 0 ? 100 : 3;
    URI address =
        URI.create("http://127.0.0.1:" + replica.port + "/bill?id=" + id + "&steps=" + steps);
    try {
      // The client never repeats a POST that it has sent.
      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(address)
                  .timeout(Awaiting.LIMIT)
                  .POST(HttpRequest.BodyPublishers.noBody())
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      answers.add(new Answer(id, replica, answer.statusCode(), answer.body()));
    } catch (ConnectException closed) {
      // The replica does not serve yet, or no longer.
    } catch (IOException failure) {
      answers.add(new Answer(id, replica, NO_ANSWER, failure.toString()));
    }
  }

  private void judge() {
    List<String> begun = all.stream().flatMap(replica -> replica.ids("BEGAN").stream()).toList();
    long executions = begun.stream().filter(id -> id.startsWith("call")).count();
    System.out.println(
        answers.size()
            + " requests had "
            + executions
            + " executions and "
            + all.stream().mapToLong(RequestReplica::warnedSkips).sum()
            + " warned skips; "
            + answers.stream().filter(answer -> answer.status() != 200).count()
            + " were refused or got no answer");
    SoftAssertions.assertSoftly(
        softly -> {
          softly.assertThat(begun).doesNotHaveDuplicates().anyMatch(id -> id.startsWith("run"));
          softly.assertThat(executions).isGreaterThan(answers.size() / 2);
          all.forEach(replica -> judge(replica, softly));
          List<Hold> holds =
              all.stream()
                  .flatMap(replica -> replica.holds().stream())
                  .sorted(Comparator.comparingLong(Hold::from))
                  .toList();
          for (int index = 1; index < holds.size(); index++) {
            softly
                .assertThat(holds.get(index).from())
                .as("%s follows %s", holds.get(index), holds.get(index - 1))
                .isGreaterThan(holds.get(index - 1).until());
          }
        });
  }

  private void judge(RequestReplica replica, SoftAssertions softly) {
    Set<String> begun = Set.copyOf(replica.ids("BEGAN"));
    Set<String> ended = Set.copyOf(replica.ids("ENDED"));
    List<Answer> own = answers.stream().filter(answer -> answer.replica().equals(replica)).toList();
    long skips =
        own.stream().filter(each -> each.status() == 200 && !ended.contains(each.id())).count();
    long unanswered = own.stream().filter(answer -> answer.status() == NO_ANSWER).count();
    // A kill loses the warnings that are still in the log's queue.
    softly
        .assertThat(replica.warnedSkips())
        .as(
            "the warnings of %s, which has answered 200 to %s calls that did not run",
            replica.name, skips)
        .isBetween(skips - (replica.wasKilled ? CALLERS : 0), skips + unanswered);
    if (!replica.wasKilled) {
      softly
          .assertThat(own)
          .as("only a call without a decision fails on %s, and before it begins", replica.name)
          .filteredOn(answer -> answer.status() != 200)
          .allMatch(answer -> !begun.contains(answer.id()))
          .allMatch(answer -> answer.status() == NO_ANSWER || answer.body().contains("has waited"));
    }
  }
}
