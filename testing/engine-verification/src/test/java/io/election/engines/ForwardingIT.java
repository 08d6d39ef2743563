package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three replicas of the guide's application forward requests, through a deployment and a kill. */
@Tag("long")
@Timeout(900)
class ForwardingIT {
  @TempDir static Path directory;
  private static Path jar;

  private final Map<Integer, BootReplica> replicas = new HashMap<>();
  private final List<String> tickets = new ArrayList<>();
  private final Map<Integer, Integer> statuses = new TreeMap<>();
  private List<String> engineKeys = List.of();

  @BeforeAll
  static void build() throws Exception {
    jar = new BootBuild(directory, Kind.FORWARDING).jar(Kind.FORWARDING);
  }

  @AfterEach
  void killReplicas() {
    replicas.values().forEach(BootReplica::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "jdbc"})
  void everyReplicaAnswersWithTheLeadersTickets(String engine) throws Exception {
    try (Server server = Server.of(engine)) {
      engineKeys =
          server instanceof Server.Database database
              ? List.of("spring.datasource.url=" + database.primary().url("postgres"))
              : List.of(
                  "election.client.urls=" + EtcdServers.addresses(server.ports()),
                  "spring.datasource.url=jdbc:postgresql://127.0.0.1:" + Ports.free() + "/unused");
      for (int count = 0; count < 3; count++) {
        addReplica();
      }
      awaitOneLeader();

      for (int port : List.copyOf(replicas.keySet())) {
        addReplica();
        try (BootReplica old = replicas.remove(port)) {
          old.signal("TERM");
          awaitWhileAsking("the old replica ends", () -> !old.isAlive());
        }
        awaitOneLeader();
      }

      long token = awaitOneLeader();
      int leader = replicas.keySet().stream().filter(ForwardingIT::leads).findAny().orElseThrow();
      replicas.remove(leader).close();
      assertThat(awaitOneLeader()).isGreaterThan(token);
    }
    System.out.println("on " + engine + ", the answers by status were " + statuses);
    assertThat(statuses.keySet()).isSubsetOf(200, 502, 503);
    assertThat(tickets).doesNotHaveDuplicates();
    assertThat(tickets).extracting(ForwardingIT::tokenOf).isSorted();
  }

  private void addReplica() throws IOException {
    int port = Ports.free();
    List<String> keys = new ArrayList<>(engineKeys);
    keys.addAll(
        List.of(
            "server.port=" + port,
            "server.address=127.0.0.1",
            "spring.application.name=tickets",
            "election.client.address=${POD_IP:127.0.0.1}:${server.port:8080}"));
    BootReplica replica = new BootReplica(jar, directory, keys);
    try {
      awaitWhileAsking("the new replica is ready", replica::isReady);
    } finally {
      replicas.put(port, replica);
    }
  }

  private void awaitWhileAsking(String what, BooleanSupplier condition) {
    Awaiting.await(
        what,
        Duration.ofMinutes(3),
        () -> {
          replicas.keySet().forEach(this::ask);
          return condition.getAsBoolean();
        });
  }

  /** Returns the token with which all replicas answer. */
  private long awaitOneLeader() {
    Awaiting.await(
        "all answer with one token",
        () -> {
          List<Long> tokens = replicas.keySet().stream().map(this::ask).distinct().toList();
          return tokens.size() == 1 && tokens.get(0) > 0;
        });
    return tokenOf(tickets.get(tickets.size() - 1));
  }

  /** Returns the ticket's token, or 0 for a refusal. */
  private long ask(int port) {
    try {
      HttpResponse<String> answer = HttpCalls.post(port, "/tickets", "");
      statuses.merge(answer.statusCode(), 1, Integer::sum);
      if (answer.statusCode() != 200) {
        return 0;
      }
      tickets.add(answer.body().strip());
      return tokenOf(answer.body());
    } catch (IOException failure) {
      throw new AssertionError(replicas.get(port).report(), failure);
    }
  }

  /** Only the leader answers a request that was forwarded. */
  private static boolean leads(int port) {
    try {
      return HttpCalls.send(
                  HttpCalls.request("POST", "http://127.0.0.1:" + port + "/tickets", "")
                      .header("X-Forwarded-To-Leader", "true"))
              .statusCode()
          == 200;
    } catch (IOException failure) {
      throw new AssertionError(failure);
    }
  }

  private static long tokenOf(String ticket) {
    return Long.parseLong(ticket.substring(0, ticket.indexOf('-')));
  }
}
