package org.acme;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.LeadershipAcquired;
import io.election.api.Registration;
import io.election.api.lease.LeaseBackend;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.client.NodeClient;
import io.election.client.lease.RecordBackend;
import io.election.engine.loop.Container;
import io.election.jdbc.LeaseTable;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.h2.jdbcx.JdbcDataSource;

/** Uses each offer of the guides once. It takes a part and a node's URL, and says what it saw. */
@Singleton
@Named("application")
public class Application implements BinaryOperator<String> {

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @Inject Election election;
  @Inject ElectionMonitor monitor;
  @Inject Invoices invoices;
  @Inject OwnStore store;

  @Override
  public String apply(String part, String url) {
    try {
      OwnRecords records = new OwnRecords();
      return switch (part) {
        case "member" -> member();
        case "client" -> client(url);
        case "jdbc" -> jdbc();
        case "records" -> handOver(clock -> new RecordBackend(records, clock));
        case "backend" -> handOver(clock -> new OwnBackend(new RecordBackend(records, clock)));
        case "fake" -> fake();
        default -> throw new IllegalArgumentException(part);
      };
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  private String member() throws Exception {
    String led = lead(election);
    invoices.issue();
    ElectionStatus status = monitor.status();
    return led
        + (" guarded=" + invoices.awaitElectedAndIssued())
        + (" role=" + status.role() + " storage=" + status.storage())
        + (" saved=" + store.hasRecord(null));
  }

  private String client(String url) throws Exception {
    try (ElectionClient client =
        ElectionClient.connect(url).name("acme").container(Container.NONE).open()) {
      String led = lead(client.election("billing"));
      NodeClient node = NodeClient.of(URI.create(url));
      return led
          + (" holder=" + node.election("billing").holder().id())
          + (" leader=" + node.status().isLeader());
    }
  }

  private String jdbc() throws Exception {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:acme;DB_CLOSE_DELAY=-1");
    return handOver(
        clock -> new RecordBackend(new LeaseTable(database, Duration.ofSeconds(30)), clock));
  }

  private String fake() throws Exception {
    FakeElection fake = new FakeElections().election("billing");
    long term = fake.grant(7).term();
    String led = lead(fake);
    fake.revoke();
    return led + " term=" + term + " leader=" + fake.isLeader();
  }

  private static String lead(Election election) throws InterruptedException {
    CountDownLatch task = new CountDownLatch(1);
    CountDownLatch event = new CountDownLatch(1);
    try (Registration running = election.runAsLeader(leadership -> task.countDown());
        Registration listening =
            election.subscribe(
                told -> {
                  if (told instanceof LeadershipAcquired) {
                    event.countDown();
                  }
                })) {
      long seconds = PATIENCE.toSeconds();
      return "task=" + task.await(seconds, SECONDS) + " event=" + event.await(seconds, SECONDS);
    }
  }

  private static String handOver(Function<LongSupplier, LeaseBackend> backend) throws Exception {
    Duration ttl = Duration.ofSeconds(10);
    try (LeasedElections first = LeasedElections.on(backend).name("first").ttl(ttl).open();
        LeasedElections second = LeasedElections.on(backend).name("second").ttl(ttl).open()) {
      long token = first.election("billing").awaitLeadership(PATIENCE).orElseThrow().term();
      first.close();
      long next = second.election("billing").awaitLeadership(PATIENCE).orElseThrow().term();
      return "rises=" + (next > token);
    }
  }
}
