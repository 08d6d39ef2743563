package org.acme;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.concurrent.Schedule;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests qualifiers, stereotypes, contexts, and schedules that a result ends. */
@Timeout(120)
class BeansTest {

  @RegisterExtension final Deployments deployments = new Deployments();

  @RequestScoped
  static class Request {
    String name() {
      return "request";
    }
  }

  @Singleton
  static class Observers {
    final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @Inject
    @Named("billing")
    Election billing;

    @Inject Request request;

    void fail(@Observes @Priority(1) @Named("billing") LeadershipAcquired event) {
      throw new IllegalStateException("a test makes this observer fail");
    }

    void now(@Observes @Named("billing") LeadershipAcquired event) {
      heard.add("acquired in a " + request.name());
    }

    void later(@ObservesAsync @Named("billing") LeadershipLost event) {
      heard.add("lost in a " + request.name());
    }
  }

  @Test
  void namedElectionIsInjectedAndObservedInARequest() throws Exception {
    SeContainer application = deployments.startWithFakes(List.of(Observers.class, Request.class));
    Observers observers = application.select(Observers.class).get();
    FakeElection billing = application.select(FakeElections.class).get().election("billing");

    billing.grant();
    assertThat(observers.billing.isLeader()).isTrue();
    assertThat(application.select(Election.class).get().isLeader()).isFalse();
    billing.revoke();

    assertThat(observers.heard.take()).isEqualTo("acquired in a request");
    assertThat(observers.heard.take()).isEqualTo("lost in a request");
  }

  @Stereotype
  @LeaderOnly(value = "sweeps", onFollower = OnFollower.SKIP)
  @Retention(RetentionPolicy.RUNTIME)
  @interface Sweeps {}

  @Sweeps
  static class Sweeper {
    @PostConstruct
    void prepare() {}

    void sweep(List<String> log) {
      log.add("sweep");
    }
  }

  @Test
  void stereotypeNamesTheElection() {
    SeContainer application = deployments.startWithFakes(List.of(Sweeper.class));
    Sweeper sweeper = application.select(Sweeper.class).get();
    List<String> log = new ArrayList<>();

    sweeper.sweep(log);
    application.select(FakeElections.class).get().election("sweeps").grant();
    sweeper.sweep(log);

    assertThat(log).containsExactly("sweep");
  }

  static class Scheduled {
    @Asynchronous(runAt = @Schedule(cron = "* * * * * *"))
    @LeaderOnly
    CompletableFuture<Void> run() {
      return CompletableFuture.completedFuture(null);
    }
  }

  @Test
  void followerDoesNotEndARunAtSchedule() {
    SeContainer application = deployments.startWithFakes(List.of(Scheduled.class));
    Scheduled job = application.select(Scheduled.class).get();

    assertThat(job.run()).isNull();

    application.select(FakeElection.class).get().grant();
    await(() -> job.run() != null);
  }

  @Singleton
  static class ScheduledAtStart {
    final AtomicInteger runs = new AtomicInteger();

    @Asynchronous(runAt = @Schedule(cron = "* * * * * *"))
    @LeaderOnly
    void run(@Observes Startup event) {
      runs.incrementAndGet();
    }
  }

  @Test
  void observerOfTheStartMayHaveARunAtSchedule() {
    SeContainer application = deployments.startWithFakes(List.of(ScheduledAtStart.class));
    ScheduledAtStart job = application.select(ScheduledAtStart.class).get();
    assertThat(job.runs).hasValue(0);

    application.select(FakeElection.class).get().grant();
    await(
        () -> {
          job.run(new Startup());
          return job.runs.get() > 0;
        });
  }
}
