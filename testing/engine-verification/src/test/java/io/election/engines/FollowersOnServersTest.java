package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.contracts.FaultyLink.State;
import io.election.contracts.NamedFollowerContract;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of followers on a real server of each engine, whose links fall silent. */
@Tag("long")
class FollowersOnServersTest {

  abstract static class OnServer extends NamedFollowerContract {
    private final String engine;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private List<Integer> ports = List.of();
    private Duration ttl = Duration.ofSeconds(3);

    OnServer(String engine) {
      this.engine = engine;
    }

    @BeforeEach
    void startServer(@TempDir Path directory) throws Exception {
      if (engine.equals("raft")) {
        ports = List.of(Ports.free());
        opened.push(hiddenNode(directory, ports.get(0)));
      } else {
        Server server = Server.of(engine);
        opened.push(server);
        ports = server.ports();
      }
    }

    /** Its member entry has another port, so a client cannot get around its link. */
    private static LoggedProcess hiddenNode(Path directory, int port) {
      LoggedProcess node =
          new LoggedProcess(
              LocalHost.java(
                  "-Dnode.id=1",
                  "-Delection.members.1=127.0.0.1:" + Ports.free(),
                  "-Dquarkus.http.port=" + port,
                  "-Delection.timeout.min=2s",
                  "-Delection.timeout.max=2100ms",
                  "-Delection.data-dir=" + directory.resolve("node"),
                  "-jar",
                  Nodes.jar()),
              directory.resolve("node.txt"));
      node.awaitOutput("this node leads");
      return node;
    }

    @Override
    protected Replica start(int number) throws Exception {
      Links links = new Links();
      opened.push(links);
      List<Integer> entrances = links.to(ports);
      String id = "replica-" + number;
      String address = "10.0.0." + number + ":8080";
      Link link =
          fails -> {
            try {
              links.become(fails ? State.SILENT : State.WORKING);
            } catch (IOException failure) {
              throw new UncheckedIOException(failure);
            }
          };
      if (engine.equals("raft")) {
        ElectionClient client =
            ElectionClient.connect(EtcdServers.addresses(entrances))
                .name(id)
                .address(address)
                .ttl(ttl)
                .open();
        return new Replica(id, address, client, link, client::close);
      }
      LeasedElections client =
          CandidateProcess.on(engine, entrances).name(id).address(address).ttl(ttl).open();
      return new Replica(id, address, client, link, client::close);
    }

    @AfterEach
    void stopServer() throws Exception {
      stopReplicas();
      while (!opened.isEmpty()) {
        opened.pop().close();
      }
    }

    @Test
    void waitingReplicaGoesFirstWithALongTtl() throws Exception {
      ttl = Duration.ofSeconds(15);
      Election first = follower().elections().election("billing");
      await("the first leads", first::isLeader);
      Election second = rival().elections().election("billing");
      await("the second waits", () -> second.leader().isPresent());

      first.yieldLeadership();
      await("one leads", () -> first.isLeader() || second.isLeader());

      assertThat(second.isLeader()).isTrue();
    }

    /** Prints how long a watcher of ten names lags behind, with the default timings. */
    @Test
    void watcherOfTenNamesFollowsTenHandOvers() throws Exception {
      ttl = Duration.ofSeconds(5);
      List<String> names = IntStream.range(0, 10).mapToObj(number -> number + "/work").toList();
      Elections watcher = follower().elections();
      names.forEach(watcher::watch);
      Replica leader = rival();
      names.forEach(leader.elections()::election);
      LongSummaryStatistics millis = new LongSummaryStatistics();
      for (int round = 0; round < 10; round++) {
        awaitKnown(watcher, names, leader, new LongSummaryStatistics());
        Replica next = rival();
        names.forEach(next.elections()::election);
        // Each round has another phase.
        TimeUnit.MILLISECONDS.sleep(110L * round);
        stop(leader);
        awaitKnown(watcher, names, next, millis);
        leader = next;
      }
      System.out.println("a watcher on " + engine + " knew a new leader after ms: " + millis);
    }

    private static void awaitKnown(
        Elections watcher, List<String> names, Replica leader, LongSummaryStatistics millis) {
      List<String> unknown = new ArrayList<>(names);
      long[] ledNanos = new long[names.size()];
      await(
          "the watcher knows " + leader.id(),
          () -> {
            for (String name : List.copyOf(unknown)) {
              int index = names.indexOf(name);
              if (ledNanos[index] == 0 && leader.elections().election(name).isLeader()) {
                ledNanos[index] = System.nanoTime();
              }
              String known = watcher.watch(name).leader().map(Leader::id).orElse("");
              if (ledNanos[index] != 0 && known.equals(leader.id())) {
                millis.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ledNanos[index]));
                unknown.remove(name);
              }
            }
            return unknown.isEmpty();
          });
    }
  }

  @Nested
  class OnRaft extends OnServer {
    OnRaft() {
      super("raft");
    }
  }

  @Nested
  class OnPostgreSql extends OnServer {
    OnPostgreSql() {
      super("jdbc");
    }
  }

  @Nested
  class OnEtcd extends OnServer {
    OnEtcd() {
      super("etcd");
    }
  }

  @Nested
  class OnKubernetes extends OnServer {
    OnKubernetes() {
      super("kubernetes");
    }
  }
}
