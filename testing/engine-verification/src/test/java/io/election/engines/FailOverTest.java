package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.servers.EtcdServers;
import io.election.client.servers.LocalHost;
import io.election.client.servers.PostgreSql;
import io.election.client.servers.Wires;
import io.election.engines.Candidates.Reign;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two real processes on each engine, judged from outside: another one leads, and never two. */
@Timeout(300)
class FailOverTest {

  private static final Duration TTL = Duration.ofSeconds(3);

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "jdbc"})
  void leaderIsFrozenCutOffAndKilled(String engine) throws Exception {
    try (Server server = Server.of(engine);
        Wires one = new Wires(server.ports());
        Wires other = new Wires(server.ports());
        Candidates candidates = new Candidates(engine, TTL)) {
      Map<Process, Wires> wires =
          Map.of(candidates.start(one.ports()), one, candidates.start(other.ports()), other);

      Reign frozen = candidates.awaitLeaderAt(System.nanoTime());
      LocalHost.signal("STOP", frozen.leader().pid());
      Reign cutOff = successor(candidates, frozen);
      LocalHost.signal("CONT", frozen.leader().pid());

      wires.get(cutOff.leader()).cut();
      Reign killed = successor(candidates, cutOff);
      wires.get(cutOff.leader()).mend();

      killed.leader().destroyForcibly();
      successor(candidates, killed);
      candidates.requireNeverTwo();
    }
  }

  private static Reign successor(Candidates candidates, Reign former) throws InterruptedException {
    Reign next = former;
    while (next.leader() == former.leader()) {
      next = candidates.awaitLaterThan(next.token());
    }
    return next;
  }

  /**
   * Our own nodes name their true addresses, so NamedFaultIT cuts them off in a network of its own.
   */
  @Test
  @Tag("long")
  void leaderIsFrozenCutOffAndKilledOnKubernetes() throws Exception {
    leaderIsFrozenCutOffAndKilled("kubernetes");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"raft", "etcd", "jdbc", "kubernetes"})
  void serverIsAwayForAMinute(String engine) throws Exception {
    try (Server server = Server.of(engine);
        Candidates candidates = new Candidates(engine, TTL)) {
      candidates.start(server.ports());
      candidates.start(server.ports());
      candidates.awaitRenewal();

      server.kill();
      long goneNanos = System.nanoTime();
      TimeUnit.SECONDS.sleep(20);
      String said = logs(candidates);
      TimeUnit.SECONDS.sleep(40);

      Reign last = candidates.latest();
      assertThat(last.untilNanos()).isLessThan(goneNanos + TTL.toNanos());
      assertThat(logs(candidates)).contains("retrying").isEqualTo(said);
      server.start();
      candidates.awaitLaterThan(last.token());
      candidates.requireNeverTwo();
    }
  }

  private static String logs(Candidates candidates) throws IOException {
    return Files.readString(candidates.log(0)) + Files.readString(candidates.log(1));
  }

  @Test
  @Tag("long")
  void leaderOfEtcdIsKilledFrozenAndPartitioned() throws Exception {
    try (EtcdServers etcd = Server.Etcd.started(3);
        Candidates candidates = new Candidates("etcd", TTL)) {
      // The first knows only the member that will believe for a while that it still leads etcd.
      int isolated = etcd.awaitLeader();
      candidates.start(List.of(etcd.ports().get(isolated)));
      Reign first = candidates.awaitLeaderAt(System.nanoTime());
      candidates.start(etcd.ports());
      etcd.isolate(isolated);
      successor(candidates, first);
      etcd.reunite();

      int killed = etcd.awaitLeaderOtherThan(isolated);
      etcd.kill(killed);
      candidates.awaitRenewal();
      etcd.start(killed);

      int frozen = etcd.awaitLeader();
      etcd.signal("STOP", frozen);
      candidates.awaitRenewal();
      etcd.signal("CONT", frozen);
      candidates.awaitRenewal();
      candidates.requireNeverTwo();
    }
  }

  @Test
  @Tag("long")
  void standbyOfPostgreSqlIsPromoted() throws Exception {
    try (PostgreSql primary = new Server.Database().primary();
        PostgreSql standby = primary.synchronousStandby();
        Candidates candidates = new Candidates("jdbc", TTL)) {
      List<Integer> both = List.of(primary.port(), standby.port());
      candidates.start(both);
      candidates.start(both);

      primary.stop();
      standby.promote();
      Reign afterwards = candidates.awaitRenewal();

      afterwards.leader().destroyForcibly();
      successor(candidates, afterwards);
      candidates.requireNeverTwo();
    }
  }
}
