package io.election.quarkus.metrics;

import java.util.function.Consumer;
import java.time.Duration;
import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Member;
import io.election.api.Partitions;
import io.election.api.transport.RouteTemplates;
import io.election.member.metrics.MicrometerInstruments;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Measures into the application's registry, if it has one. */
@Singleton
class MicrometerMeasures implements Measures.Factory {

  private final Instance<MeterRegistry> registries;

  MicrometerMeasures(Instance<MeterRegistry> registries) {
    this.registries = registries;
  }

  /** The routes are looked up for each new meter: they do not exist before the registry does. */
  @Produces
  @Singleton
  static RequestLabels requestLabels(Instance<RouteTemplates> routes) {
    return new RequestLabels(
        path -> routes.isResolvable() ? routes.get().templateOf(path) : Optional.empty());
  }

  static void disable(@Disposes RequestLabels labels) {
    labels.disable();
  }

  @Override
  public Measures measure(int nodeId, List<Member> peers) {
    return registries.isResolvable()
        ? new NodeMetrics(registries.get(), nodeId, peers)
        : NONE.measure(nodeId, peers);
  }

  @Override
  public void showOverdue(String job, BooleanSupplier isOverdue) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).showOverdue(job, isOverdue);
    }
  }

  @Override
  public void showMissedFirings(String job, LongSupplier missed) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).showMissedFirings(job, missed);
    }
  }

  @Override
  public void showRuns(String job, Runs runs) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).showRuns(job, runs);
    }
  }

  @Override
  public Consumer<Duration> showLateness(String job) {
    return registries.isResolvable()
        ? MicrometerInstruments.factory(registries.get()).showLateness(job)
        : NONE.showLateness(job);
  }

  @Override
  public Consumer<Duration> showDuration(String job) {
    return registries.isResolvable()
        ? MicrometerInstruments.factory(registries.get()).showDuration(job)
        : NONE.showDuration(job);
  }

  @Override
  public void hideJob(String job) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).hideJob(job);
    }
  }

  @Override
  public void showPartitions(Partitions group) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).showPartitions(group);
    }
  }

  @Override
  public void showReplica(ElectionMonitor monitor) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).showReplica(monitor);
    }
  }

  @Override
  public void showDefaultElection(ElectionMonitor monitor) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).showDefaultElection(monitor);
    }
  }

  @Override
  public void showNames(Map<String, Election> names) {
    if (registries.isResolvable()) {
      MicrometerInstruments.factory(registries.get()).showNames(names);
    }
  }
}
