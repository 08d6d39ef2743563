package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.LeaderChanged;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import io.election.api.json.JsonValue;
import io.election.framework.admin.AdminRoutes;
import io.election.framework.internal.elections.Candidacy;
import io.election.framework.internal.elections.ElectionHealth;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The metrics and the overview of an application that does not use its default election. */
class NamedJobsOnlyTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  @EnableScheduling
  static class Jobs {
    @Scheduled(cron = "0 0 2 * * *")
    @LeaderOnly("reports")
    void reports() {}
  }

  @EnableScheduling
  static class LockedJobs {
    @Scheduled(cron = "0 0 2 * * *")
    @Exclusive("reports")
    void reports() {}
  }

  private ConfigurableApplicationContext replica(String key) {
    return replica(Jobs.class, key);
  }

  private ConfigurableApplicationContext replica(Class<?> jobs, String key) {
    return contexts.start(
        List.of(Contexts.Real.class, LifecycleTest.Database.class, SimpleMeterRegistry.class, jobs),
        "url=" + url,
        "election.engine=jdbc",
        key);
  }

  private static List<Double> gauges(ConfigurableApplicationContext replica, String name) {
    return replica.getBean(SimpleMeterRegistry.class).find(name).gauges().stream()
        .map(Gauge::value)
        .toList();
  }

  private static Stream<Object> inUse(ConfigurableApplicationContext replica) {
    String overview = new AdminRoutes(replica.getBean(ElectionAdmin.class), null).overview().body();
    return JsonValue.parse(overview).get("elections").elements().stream()
        .map(election -> election.get("inUse").scalar());
  }

  @Test
  void defaultElectionCountsFromItsFirstUse() {
    var replica = replica("a=b");
    assertThat(gauges(replica, "election.leader")).isEmpty();
    assertThat(gauges(replica, "election.has.leader")).isEmpty();
    assertThat(inUse(replica)).containsExactly(false, true);

    await("it leads", replica.getBean(Election.class)::isLeader);

    assertThat(gauges(replica, "election.leader")).containsExactly(1.0);
    assertThat(inUse(replica)).containsExactly(true, true);
  }

  @Test
  void freeLockRaisesNoAlert() {
    var replica = replica(LockedJobs.class, "a=b");

    assertThat(gauges(replica, "election.has.leader")).isEmpty();
    assertThat(gauges(replica, "election.name.has.leader")).containsExactly(1.0);
    assertThat(new AdminRoutes(replica.getBean(ElectionAdmin.class), null).overview().body())
        .containsOnlyOnce("\"onDemand\":true");
  }

  @Test
  void replicaWithoutAnyWorkKeepsTheGauges() {
    var replica = replica("a=b");

    replica.getBean(Elections.class).leave("reports");

    assertThat(gauges(replica, "election.leader")).containsExactly(0.0);
    assertThat(gauges(replica, "election.name.has.leader")).isEmpty();
    assertThat(inUse(replica)).containsExactly(true);
  }

  @Test
  void gaugeOfANameFollowsItsLeader() {
    var watcher = replica("election.campaign=never");
    assertThat(gauges(watcher, "election.name.has.leader")).containsExactly(0.0);

    var worker = replica("a=b");
    await("it is led", () -> gauges(watcher, "election.name.has.leader").contains(1.0));
    worker.close();
    await("it is free", () -> gauges(watcher, "election.name.has.leader").contains(0.0));

    for (int name = 0; name < 150; name++) {
      watcher.getBean(Elections.class).election("tenant-" + name);
    }
    assertThat(gauges(watcher, "election.name.has.leader")).hasSize(100);
  }

  @Test
  void firstScrapeOfFollowerShowsTheLeader() {
    var follower = replica("a=b");
    Election mail = replica("a=b").getBean(Elections.class).election("mail");
    await("it leads", mail::isLeader);
    AtomicBoolean knows = new AtomicBoolean();
    follower.getBean(Elections.class).leave("reports");

    follower
        .getBean(Elections.class)
        .election("mail")
        .subscribe(
            event ->
                knows.set(event instanceof LeaderChanged changed && changed.leader().isPresent()));

    await("it has asked by itself", knows::get);
    assertThat(gauges(follower, "election.name.has.leader")).containsExactly(1.0);
  }

  @Test
  void healthShowsTheNamesInsteadOfARole() {
    var replica = replica("a=b");
    await("it leads", replica.getBean(Elections.class).election("reports")::isLeader);

    assertThat(
            ElectionHealth.of(Candidacy.passive(replica.getBean(ElectionMonitor.class))).details())
        .containsEntry("role", "unused")
        .containsEntry("leads", "reports");
  }

  @Test
  void unusedElectionIsTransferredOnlyWhileAnotherReplicaLeadsIt() {
    ElectionAdmin admin = replica("a=b").getBean(ElectionAdmin.class);
    String name = admin.overview().application();
    assertThat(admin.overview().elections().get(0).mayTransfer()).isFalse();
    assertThatThrownBy(() -> admin.transfer(name, "worker"))
        .hasMessageContaining("does not use it");

    await("it leads", replica("election.client.name=worker").getBean(Election.class)::isLeader);

    assertThat(admin.overview().elections().get(0).mayTransfer()).isTrue();
    admin.transfer(name, "worker");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void startCountsTheJobsOfAnyElection(CapturedOutput output) {
    replica("spring.application.name=reports");
    replica("spring.application.name=shop");

    await("both have started", () -> Contexts.logged(output, "Election has started").size() == 2);
    assertThat(Contexts.logged(output, "Election has started"))
        .allMatch(line -> line.matches(".*, and guards \\d+ jobs?"));
  }
}
