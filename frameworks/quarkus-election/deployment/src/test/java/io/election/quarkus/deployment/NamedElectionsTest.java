package io.election.quarkus.deployment;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.LeadershipAcquired;
import io.election.client.ElectionClient;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.test.common.http.TestHTTPResource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application that names elections and configures nothing. Its own node decides them. */
class NamedElectionsTest {

  private static final Duration HANG_GUARD = Duration.ofSeconds(30);

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes -> classes.addClasses(Invoices.class, Listener.class, Script.class))
          .overrideRuntimeConfigKey("region", "us")
          .overrideConfigKey("quarkus.application.name", "shop")
          // Meant for production: nobody asks them here.
          .overrideConfigKey("election.client.urls", "http://n1.example:7101")
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("quarkus.http.test-port", "0");

  @TestHTTPResource URI node;

  @Inject Election own;

  @Inject
  @Named("billing")
  Election billing;

  @Inject
  @Named("report-${region}-${zone:a}")
  Election report;

  @Inject
  @Named("invoices-${region}")
  Election invoicesOfRegion;

  @Inject Elections elections;
  @Inject Invoices invoices;
  @Inject Listener listener;

  @ApplicationScoped
  static class Invoices {

    final BlockingQueue<String> turns = new LinkedBlockingQueue<>();

    @Scheduled(every = "1s")
    @LeaderOnly("invoices-${region}")
    void issue() {
      turns.add("issued");
    }

    String next() throws InterruptedException {
      return turns.poll(HANG_GUARD.toSeconds(), SECONDS);
    }
  }

  @Singleton
  static class Listener {

    final BlockingQueue<LeadershipAcquired> own = new LinkedBlockingQueue<>();
    final BlockingQueue<LeadershipAcquired> billing = new LinkedBlockingQueue<>();
    final BlockingQueue<LeadershipAcquired> billingAsync = new LinkedBlockingQueue<>();
    final BlockingQueue<LeadershipAcquired> observed = new LinkedBlockingQueue<>();
    final BlockingQueue<LeadershipAcquired> report = new LinkedBlockingQueue<>();

    void report(@Observes @Named("report-${region}-a") LeadershipAcquired event) {
      report.add(event);
    }

    void own(@Observes LeadershipAcquired event) {
      own.add(event);
    }

    void billing(@Observes @Named("billing") LeadershipAcquired event) {
      billing.add(event);
    }

    void billingAsync(@ObservesAsync @Named("billing") LeadershipAcquired event) {
      billingAsync.add(event);
    }

    void observed(@Observes @Named("observed") LeadershipAcquired event) {
      observed.add(event);
    }
  }

  @Test
  void nameThatIsInjectedIsWon() throws Exception {
    long token = billing.awaitLeadership(HANG_GUARD).orElseThrow().term();

    assertThat(token).isGreaterThan(own.leadership().orElseThrow().term());
    assertThat(billing.leader().orElseThrow().id()).isEqualTo("1");
    assertThat(elections.election("billing")).isSameAs(billing);
  }

  @Test
  void jobRunsWhereItsNameIsLed() throws Exception {
    assertThat(invoices.next()).isEqualTo("issued");
    assertThat(invoicesOfRegion).isSameAs(elections.election("invoices-us"));
  }

  @Test
  void nameIsExpandedFromTheConfiguration() throws Exception {
    long token = report.awaitLeadership(HANG_GUARD).orElseThrow().term();

    assertThat(report).isSameAs(elections.election("report-us-a"));
    assertThat(next(listener.report).term()).isEqualTo(token);
  }

  @Test
  void observerHearsOfTheElectionThatItNamesAlone() throws Exception {
    long token = billing.awaitLeadership(HANG_GUARD).orElseThrow().term();
    long term = own.awaitLeadership(HANG_GUARD).orElseThrow().term();

    assertThat(next(listener.billing).term()).isEqualTo(token);
    assertThat(next(listener.billingAsync).term()).isEqualTo(token);
    assertThat(next(listener.observed).term()).isNotIn(token, term);
    assertThat(next(listener.own).term()).isEqualTo(term);
    assertThat(listener.own).isEmpty();
    assertThat(listener.billing).isEmpty();
  }

  @Test
  void clientCannotLeadTheDefaultElectionBesideAMember() throws Exception {
    own.awaitLeadership(HANG_GUARD).orElseThrow();
    CompletableFuture<String> refusal = new CompletableFuture<>();

    try (ElectionClient client =
        ElectionClient.connect(List.of(node)).onRefusal(refusal::complete).open()) {
      Election second = client.election("shop");

      assertThat(client.election("stock").awaitLeadership(HANG_GUARD)).isPresent();
      assertThat(second.isLeader()).isFalse();
      assertThat(refusal.get(HANG_GUARD.toSeconds(), SECONDS))
          .contains("shop is the default election of the members at localhost:", "second leader");
    }
    assertThat(Script.standFor("shop")).isEqualTo(403);

    // The other members would ask for it in the same way.
    elections.election("shop");

    assertThat(Script.standFor("shop")).isEqualTo(200);
  }

  private static LeadershipAcquired next(BlockingQueue<LeadershipAcquired> events)
      throws InterruptedException {
    LeadershipAcquired event = events.poll(HANG_GUARD.toSeconds(), SECONDS);
    assertThat(event).as("awaited").isNotNull();
    return event;
  }
}
