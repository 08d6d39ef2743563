package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Engine;
import io.election.api.Impediment;
import io.election.test.FakeElection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class EngineMonitorTest {
  @Test
  void descriptionIsTheCurrentOne() {
    AtomicReference<Engine> engine = new AtomicReference<>(new Engine("etcd", "etcd"));
    EngineMonitor monitor =
        new EngineMonitor(engine::get, Optional::empty, "orders", 0, new FakeElection());

    engine.set(new Engine("etcd", "etcd 3.5.13"));

    assertThat(monitor.engine().description()).isEqualTo("etcd 3.5.13");
  }

  @Test
  void tokenStaysWhileNobodyLeadsAndTroubleIsShown() {
    FakeElection election = new FakeElection();
    EngineMonitor monitor =
        new EngineMonitor(
            () -> new Engine("etcd", ""), () -> Optional.of("etcd is away"), "orders", 0, election);
    election.grant();
    long token = monitor.status().term();

    election.nobodyLeads();

    assertThat(monitor.status().isLeader()).isFalse();
    assertThat(monitor.status().term()).isPositive().isEqualTo(token);
    assertThat(monitor.status().impediment())
        .isEqualTo(new Impediment(Impediment.Kind.ENGINE, "etcd is away"));
  }
}
