package io.election.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.ElectionMonitor;
import io.election.api.Member;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendProvider;
import io.election.client.lease.RecordBackend;
import io.election.member.keys.KeySource;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.Instruments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StartInTwoStepsTest {

  /** Tells the provider what to do, and notes its openings. */
  static final class Server implements ApplicationResources {
    boolean canPrepare = true;
    boolean isRefused;
    boolean failsToOpen;
    int openings;

    @Override
    public <T> Optional<T> find(Class<T> type, Optional<String> name) {
      return Optional.of(type.cast(this));
    }
  }

  /** Is public for the service loader. */
  public static final class Provider implements LeaseBackendProvider {

    @Override
    public String name() {
      return "counted";
    }

    @Override
    public LeaseBackend open(
        Function<String, Optional<String>> keys,
        ApplicationResources resources,
        LongSupplier clock,
        Duration ttl) {
      Server server = resources.find(Server.class, Optional.empty()).orElseThrow();
      if (server.failsToOpen) {
        throw new IllegalStateException("the backend is broken");
      }
      server.openings++;
      return new RecordBackend(new InProcessRecords(), clock);
    }

    @Override
    public Optional<BiFunction<LongSupplier, Duration, LeaseBackend>> prepare(
        Function<String, Optional<String>> keys, ApplicationResources resources) {
      Server server = resources.find(Server.class, Optional.empty()).orElseThrow();
      if (server.isRefused) {
        throw new IllegalArgumentException("a key is wrong");
      }
      return server.canPrepare
          ? Optional.of((clock, ttl) -> open(keys, resources, clock, ttl))
          : LeaseBackendProvider.super.prepare(keys, resources);
    }
  }

  /** Asks the monitor while it registers the meters, as Micrometer's does. */
  private final class Metrics implements Instruments.Factory {

    @Override
    public Instruments measure(int nodeId, List<Member> peers) {
      return Instruments.Factory.NONE.measure(nodeId, peers);
    }

    @Override
    public void showReplica(ElectionMonitor monitor) {
      shown.add(monitor.engine().name());
    }
  }

  private final Server server = new Server();
  private final List<String> shown = new ArrayList<>();
  private final ElectionRuntime runtime =
      ElectionRuntime.builder(KeySource.of(Map.of("election.engine", "counted")), "shop")
          .resources(server)
          .metrics(Metrics::new)
          .build();

  @AfterEach
  void stop() {
    runtime.stop();
  }

  @Test
  void secondStepOpensOnce() throws InterruptedException {
    assertThat(runtime.beginStart()).isTrue();
    assertThat(server.openings).isZero();

    runtime.finishStart();
    runtime.finishStart();

    assertThat(runtime.election().awaitLeadership(Duration.ofMinutes(1))).isPresent();
    assertThat(server.openings).isOne();
    assertThat(shown).containsExactly("counted");
  }

  @Test
  void stopBetweenTheStepsOpensNothingUntilTheNextStart() throws InterruptedException {
    runtime.beginStart();
    runtime.stop();

    runtime.finishStart();
    assertThat(runtime.monitor().engine().name()).isEqualTo("none");
    assertThat(server.openings).isZero();

    runtime.start();
    assertThat(runtime.election().awaitLeadership(Duration.ofMinutes(1))).isPresent();
    assertThat(shown).containsExactly("counted");
  }

  @Test
  void monitorFinishesTheStart() {
    runtime.beginStart();

    assertThat(runtime.monitor().engine().name()).isEqualTo("counted");
  }

  @Test
  void failedSecondStepIsRepeatedAtTheNextUseOfTheMonitor() throws InterruptedException {
    runtime.beginStart();
    server.failsToOpen = true;

    assertThatThrownBy(runtime::finishStart).hasMessageContaining("the backend is broken");
    assertThat(runtime.election().isLeader()).isFalse();
    assertThatThrownBy(runtime::health).hasMessageContaining("the backend is broken");

    server.failsToOpen = false;
    assertThat(runtime.monitor().engine().name()).isEqualTo("counted");
    assertThat(runtime.election().awaitLeadership(Duration.ofMinutes(1))).isPresent();
  }

  @Test
  void transferFinishesTheStart() {
    runtime.beginStart();

    runtime.transfer("other");

    assertThat(server.openings).isOne();
  }

  @Test
  void firstStepRefuses() {
    server.isRefused = true;

    assertThatThrownBy(runtime::beginStart)
        .isInstanceOf(StartRefusedException.class)
        .hasMessageContaining("a key is wrong");
  }

  @Test
  void firstStepOpensABackendThatCannotBeCheckedOtherwise() {
    server.canPrepare = false;

    assertThat(runtime.beginStart()).isFalse();
    assertThat(server.openings).isOne();
  }
}
