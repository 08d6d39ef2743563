package io.election.quarkus;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.framework.internal.elections.ElectionHealth;
import io.election.member.runtime.MemberRuntime;
import io.election.quarkus.internal.ElectionBeans;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.jspecify.annotations.Nullable;

/**
 * Says what keeps this node from taking part in elections. Who leads has no part in it: a readiness
 * that only the leader has stops a rolling update for ever.
 */
@Readiness
@Singleton
class ImpedimentHealthCheck implements AsyncHealthCheck {

  static final String NAME = "election";

  private final Instance<ElectionMonitor> monitor;
  private final ElectionBeans beans;
  private final boolean hasNode;
  private final boolean isOnOtherEngine;
  private final Start start = new Start();

  /**
   * @param monitor is not there in an application without a node
   */
  ImpedimentHealthCheck(Instance<ElectionMonitor> monitor, ElectionBeans beans, Config config) {
    this.beans = beans;
    this.monitor = monitor;
    this.hasNode = KeyValues.haveNode(config);
    this.isOnOtherEngine = KeyValues.otherEngine(config).isPresent();
  }

  /** Answers from memory, on the event loop. */
  @Override
  public Uni<HealthCheckResponse> call() {
    return Uni.createFrom().item(() -> describe(impediment(), beans.overdueJobs()));
  }

  private @Nullable Impediment impediment() {
    if (isOnOtherEngine) {
      return monitor.get().status().impediment();
    }
    return hasNode ? start.impediment(monitor.get().status()) : null;
  }

  /**
   * Keeps a started node unready until it has heard its cluster once. Its status reports a missing
   * majority only after some seconds, in which a rolling restart would stop the next node.
   */
  static final class Start {

    private volatile boolean hasHeardCluster;

    @Nullable Impediment impediment(ElectionStatus status) {
      if (MemberRuntime.hearsCluster(status)) {
        hasHeardCluster = true;
      }
      Impediment found = MemberRuntime.impediment(status);
      return found != null || hasHeardCluster
          ? found
          : new Impediment(
              Impediment.Kind.NO_MAJORITY, "no majority of the members was heard since the start");
    }
  }

  /**
   * The server of another engine is away for all replicas at once. They say so and stay ready, or
   * nobody would serve any request.
   */
  static HealthCheckResponse describe(@Nullable Impediment impediment, List<String> overdueJobs) {
    ElectionHealth health = ElectionHealth.strict(impediment).withOverdueJobs(overdueJobs);
    HealthCheckResponseBuilder response = HealthCheckResponse.named(NAME).status(health.isUp());
    health.details().forEach((key, value) -> response.withData(key, value.toString()));
    return response.build();
  }
}
