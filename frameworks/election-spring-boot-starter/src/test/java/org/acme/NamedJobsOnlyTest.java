package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import io.election.api.json.JsonValue;
import io.election.framework.admin.AdminRoutes;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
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

  private ConfigurableApplicationContext replica(String key) {
    return contexts.start(
        List.of(
            Contexts.Real.class,
            LifecycleTest.Database.class,
            SimpleMeterRegistry.class,
            Jobs.class),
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
}
