package org.acme;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipAcquired;
import io.election.api.MembersControl;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.Ports;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.Readiness;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real elections between applications in this process. */
@Timeout(180)
class ReplicasTest {

  @RegisterExtension final Deployments deployments = new Deployments();

  static class Database {
    @Produces
    DataSource database() {
      JdbcDataSource database = new JdbcDataSource();
      database.setURL("jdbc:h2:mem:replicas;DB_CLOSE_DELAY=-1");
      return database;
    }
  }

  private static Election election(SeContainer replica) {
    return replica.select(Election.class).get();
  }

  @Test
  void secondReplicaOnTheDatabaseLeadsAfterTheFirstAndNoThreadRemains() {
    String[] keys = {"election.engine=jdbc", "cdi.application.name=orders"};
    SeContainer first = deployments.start(List.of(Database.class), keys);
    await(election(first)::isLeader);
    long token = election(first).leadership().orElseThrow().term();
    SeContainer second = deployments.start(List.of(Database.class), keys);
    await(() -> election(second).leader().isPresent());
    assertThat(election(second).isLeader()).isFalse();

    first.close();

    await(election(second)::isLeader);
    assertThat(election(second).leadership().orElseThrow().term()).isGreaterThan(token);
    second.close();
    await(
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("election")));
  }

  @Test
  void replicasAreMembers(@TempDir Path data) {
    List<Integer> ports = Ports.consecutive(3);
    List<SeContainer> members = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      members.add(
          deployments.start(
              List.of(Deployments.TestElections.class),
              "node.id=" + id,
              "election.data-dir=" + data.resolve("member" + id),
              "election.members.1=127.0.0.1:" + ports.get(0),
              "election.members.2=127.0.0.1:" + ports.get(1),
              "election.members.3=127.0.0.1:" + ports.get(2)));
    }
    MembersControl control = members.get(0).select(MembersControl.class).get();
    Awaiting.await(
        "the bean reaches the node",
        () ->
            members.get(0).select(Election.class).get().leader().isPresent()
                && control
                    .init()
                    .toCompletableFuture()
                    .join()
                    .toString()
                    .contains("founded already"));

    await(() -> members.stream().anyMatch(member -> election(member).isLeader()));

    deployments.stopAll();
  }

  @Test
  void startFailsIfNothingDecides() {
    assertThat(deployments.refusal(List.of(Deployments.TestElections.class)))
        .contains("nothing decides which replica leads");
  }

  @Test
  void startFailsOnADatabaseOfOneProcess() {
    assertThat(deployments.refusal(List.of(Database.class))).contains("every replica would lead");
  }

  @Test
  void startFailsOnAMisspelledKey() {
    assertThat(deployments.refusal(List.of(Database.class), "election.drain-timout=1s"))
        .contains("election.drain-timeout");
  }

  static class Impatient {
    void start(@Observes Startup event, Election election) throws InterruptedException {
      election.awaitLeadership(Duration.ofDays(1));
    }
  }

  @Test
  void observerOfTheStartCannotWaitForLeadership() {
    assertThat(
            deployments.refusal(List.of(Database.class, Impatient.class), "election.engine=jdbc"))
        .contains("would wait in vain");
  }

  static class Guarded {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void work() {}
  }

  static class InjectsLazily {
    @Inject Instance<Election> election;
  }

  static class Listens {
    void acquired(@Observes LeadershipAcquired event) {}
  }

  @ParameterizedTest
  @ValueSource(classes = {Guarded.class, InjectsLazily.class, Listens.class})
  void idleReplicaLeavesTheLeaseToOneWithWork(Class<?> work) {
    SeContainer web = deployments.start(List.of(Database.class), "election.engine=jdbc");
    HealthCheck health = web.select(HealthCheck.class, Readiness.Literal.INSTANCE).get();
    assertThat(health.call().getData().orElseThrow()).containsEntry("isLeader", false);

    deployments.start(
        List.of(Database.class, work), "election.engine=jdbc", "election.client.name=worker");

    await(() -> "worker".equals(health.call().getData().orElseThrow().get("leader")));
  }

  @Test
  void itemsOfAListAreOneValue() {
    assertThat(
            deployments.refusal(
                List.of(Database.class), "election.client.urls[0]=a", "election.client.urls[1]=b"))
        .contains("election.client.urls='a,b' cannot be used");
  }
}
