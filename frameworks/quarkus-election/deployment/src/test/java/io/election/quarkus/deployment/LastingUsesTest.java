package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipAcquired;
import io.election.fixtures.servers.Ports;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusProdModeTest;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A packaged client of a cluster refuses each use that a lock does not allow, in one message. */
class LastingUsesTest {

  @RegisterExtension
  static final QuarkusProdModeTest APPLICATION =
      new QuarkusProdModeTest()
          .withApplicationRoot(classes -> classes.addClasses(Locks.class, Users.class))
          .setApplicationName("shop")
          .setForcedDependencies(
              List.of(Dependency.of("io.quarkus", "quarkus-scheduler", Version.getVersion())))
          .setRuntimeProperties(
              Map.of(
                  "election.client.urls", "http://127.0.0.1:" + Ports.free(),
                  "quarkus.http.host", "127.0.0.1",
                  "quarkus.http.port", "0"))
          .setExpectExit(true)
          .setRun(true);

  @Singleton
  public static class Locks {
    @Scheduled(every = "1s")
    @Exclusive("stock")
    void restock() {
      System.out.println("the job has run");
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.PROCEED)
    @Exclusive("stock")
    void overlapping() {
      System.out.println("the job has run");
    }

    @Exclusive("billing")
    void bill() {}

    @Exclusive("mail")
    void send() {}

    @Exclusive("report")
    void report() {}

    @Exclusive("shop")
    void ofApplication() {}
  }

  @Singleton
  public static class Users {
    @Inject
    @Named("billing")
    Election injected;

    void observe(@Observes @Named("mail") LeadershipAcquired acquired) {}

    @LeaderOnly(value = "report", onFollower = OnFollower.SKIP)
    void audit() {}
  }

  @Test
  void startIsRefused() {
    assertThat(APPLICATION.getExitCode()).isOne();
    assertThat(APPLICATION.getStartupConsoleOutput())
        .contains(
            "#restock cannot run under the lock stock: it has no job store",
            "#overlapping cannot run under the lock stock: it may overlap itself",
            "injected uses the election billing",
            "Users.observe() uses the election mail",
            "Users.audit() is @LeaderOnly with the same name",
            "ofApplication() cannot be @Exclusive: shop is the name of the application")
        .doesNotContain("the job has run");
  }
}
