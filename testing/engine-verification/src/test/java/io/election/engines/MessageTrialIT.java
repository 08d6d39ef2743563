package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.engines.BootBuild.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Boot replicas take turns on one queue, through rolling restarts, kills and a freeze. Half of the
 * messages are a backlog, and each fault hits a leader that is consuming.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class MessageTrialIT {

  private static final int RESTARTS = Integer.getInteger("restarts", 20);
  private static final int KILLS = Integer.getInteger("kills", 5);
  private static final int PER_ROUND = 200;
  private static final int MESSAGES = 2 * PER_ROUND * (RESTARTS + KILLS);
  private static final Pattern HANDLED = Pattern.compile("HANDLED (\\d+) (\\d+) (\\d+) (\\d+)\n");

  private record Handling(long message, long began, long ended, long token) {}

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<BootReplica> replicas = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  private Path jar;
  private Server.Database database;
  private MessageBrokers brokers;
  private int sent;

  @BeforeEach
  void startDatabase() throws Exception {
    brokers = new MessageBrokers(directory);
    database = new Server.Database();
    keys.add("spring.datasource.url=" + database.primary().url("postgres"));
    keys.add("election.client.ttl=10s");
  }

  @AfterEach
  void stopAll() throws Exception {
    replicas.forEach(BootReplica::close);
    brokers.close();
    database.close();
  }

  @Test
  void activeMq() throws Exception {
    build(Kind.JMS);
    keys.addAll(brokers.activeMq(jar));
    trial();
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "direct"})
  void rabbitMq(String container) throws Exception {
    assumeTrue(Files.exists(MessageBrokers.RABBITMQ), "needs Debian's rabbitmq-server");
    build(Kind.RABBIT);
    keys.addAll(brokers.rabbitMq());
    keys.add("spring.rabbitmq.listener.type=" + container);
    start("spring.rabbitmq.listener." + container + ".acknowledge-mode=none")
        .awaitOutput("use AUTO or MANUAL");
    trial();
    assertThat(replicas)
        .noneMatch(
            replica ->
                replica.output().contains("consumer of org.acme.RabbitReceiver.broadcast()"));
  }

  @Test
  void kafka() throws Exception {
    build(Kind.KAFKA);
    keys.addAll(brokers.kafka(jar));
    start("spring.kafka.consumer.enable-auto-commit=true")
        .awaitOutput("turn off enable.auto.commit");
    trial();
  }

  private void trial() throws Exception {
    // The producer has an election of its own. It leads, but its listeners are turned off.
    BootReplica producer =
        start(
            "spring.application.name=producer",
            "spring.jms.listener.auto-startup=false",
            "spring.kafka.listener.auto-startup=false",
            "spring.rabbitmq.listener.simple.auto-startup=false",
            "spring.rabbitmq.listener.direct.auto-startup=false");
    producer.awaitReady();
    send(producer, MESSAGES / 2);
    BootReplica leader = start();
    for (int round = 0; round < RESTARTS + KILLS; round++) {
      BootReplica next = startFollowerOf(leader);
      send(producer, PER_ROUND);
      hurry(leader);
      assertThat(handlings(next)).as("the messages of a follower").isEmpty();
      if (round < RESTARTS) {
        leader.stop();
        assertThat(handlings()).extracting(Handling::message).doesNotHaveDuplicates();
      } else {
        leader.kill();
      }
      leader = next;
    }
    BootReplica last = startFollowerOf(leader);
    assertNoOverlap();
    freeze(leader, last);

    last.type("hurry");
    last.await(() -> handlings().stream().map(Handling::message).distinct().count() == MESSAGES);
    assertThat(handlings(producer)).isEmpty();
    System.out.printf(
        "%d messages, %d restarts, %d kills, 1 freeze: none lost, %d repeated%n",
        MESSAGES, RESTARTS, KILLS, handlings().size() - MESSAGES);
  }

  private static void freeze(BootReplica leader, BootReplica next) throws Exception {
    hurry(leader);
    leader.freeze();
    next.awaitOutput("starts the consumer");
    long thawed = System.currentTimeMillis();
    leader.thaw();
    leader.awaitOutput("stopping the consumer");
    hurry(next);
    assertThat(handlings(leader).filter(each -> each.began() >= thawed))
        .hasSizeLessThanOrEqualTo(1);
  }

  private void assertNoOverlap() {
    List<Handling> all = handlings();
    assertThat(all).extracting(Handling::token).doesNotContain(0L).isSorted();
    for (int index = 1; index < all.size(); index++) {
      assertThat(all.get(index).began()).isGreaterThanOrEqualTo(all.get(index - 1).ended());
    }
  }

  private static void hurry(BootReplica leader) {
    long before = handlings(leader).count();
    leader.type("hurry");
    leader.await(() -> handlings(leader).count() >= before + PER_ROUND / 2);
  }

  private void send(BootReplica producer, int count) {
    for (int index = 0; index < count; index++) {
      producer.type(String.valueOf(++sent));
    }
    producer.awaitOutput("SENT " + sent + "\n");
  }

  private void build(Kind kind) throws Exception {
    jar = new BootBuild(directory, kind).jar(kind);
  }

  private BootReplica startFollowerOf(BootReplica leader) throws IOException {
    leader.awaitOutput("HANDLED");
    BootReplica follower = start();
    follower.awaitReady();
    return follower;
  }

  private BootReplica start(String... own) throws IOException {
    BootReplica replica =
        new BootReplica(jar, directory, Stream.concat(keys.stream(), Stream.of(own)).toList());
    replicas.add(replica);
    return replica;
  }

  private List<Handling> handlings() {
    return replicas.stream()
        .flatMap(MessageTrialIT::handlings)
        .sorted(Comparator.comparingLong(Handling::began))
        .toList();
  }

  private static Stream<Handling> handlings(BootReplica replica) {
    return HANDLED
        .matcher(replica.output())
        .results()
        .map(
            line ->
                new Handling(
                    Long.parseLong(line.group(1)),
                    Long.parseLong(line.group(2)),
                    Long.parseLong(line.group(3)),
                    Long.parseLong(line.group(4))));
  }
}
