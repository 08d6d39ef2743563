package org.acme.shop;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.Election;
import io.election.api.ElectionStatus;
import io.election.api.Elections;
import io.election.api.Ownership;
import io.election.api.Partitions;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.client.NodeClient;
import io.election.jdbc.JdbcElections;
import io.election.jdbc.JdbcOptions;
import io.election.member.ElectionNode;
import io.election.member.keys.KeySource;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.MicrometerInstruments;
import io.election.test.FakeElections;
import io.election.test.FakePartitions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.function.BinaryOperator;
import org.h2.jdbcx.JdbcDataSource;

/** Uses the features that 0.2.0 added. It takes a part and its argument, and says what it saw. */
@Singleton
@Named("shop")
public class Shop implements BinaryOperator<String> {

  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Duration TTL = Duration.ofSeconds(15);

  @Inject
  @Named("report-${shop.region:eu}")
  Election report;

  @Override
  public String apply(String part, String argument) {
    try {
      return switch (part) {
        case "member" -> member(argument);
        case "alone" -> alone();
        case "refusal" -> refusal();
        case "expression" -> expression(argument);
        case "client" -> client(argument);
        case "jdbc" -> jdbc();
        case "fake" -> fake();
        default -> throw new IllegalArgumentException(part);
      };
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static String member(String keys) throws InterruptedException {
    MeterRegistry registry = new SimpleMeterRegistry();
    try (ElectionNode node =
        ElectionNode.builder(new OwnKeys(keys))
            .set("node.id", "1")
            .set("election.cluster-id", "shop")
            .set("election.token-floor", "100")
            .set("election.warm-up", "false")
            .metrics(MicrometerInstruments.factory(registry))
            .start()) {
      long token = token(node.election());
      ElectionStatus status = node.monitor().status();
      return ("aboveFloor=" + (token > 100))
          + (" measured=" + (registry.get("election.term").gauge().value() >= (double) token))
          + (" cluster=" + status.clusterId() + " storage=" + status.storage());
    }
  }

  private static String alone() throws InterruptedException {
    try (ElectionNode node = ElectionNode.builder(1).alone().build()) {
      return work(node.start().elections());
    }
  }

  private static String refusal() {
    try {
      ElectionNode.builder(KeySource.of(Map.of("election.drain-timeout", "soon")))
          .alone()
          .build()
          .close();
      return "accepted";
    } catch (StartRefusedException refused) {
      return refused.reason();
    }
  }

  private String expression(String url) throws Exception {
    if (report.awaitLeadership(PATIENCE).isEmpty()) {
      return "not elected";
    }
    var status = NodeClient.of(URI.create(url)).election("report-eu");
    return status.name() + " holder=" + status.holder().id();
  }

  private static String client(String url) throws InterruptedException {
    try (ElectionClient client =
        ElectionClient.connect(url)
            .name("shop")
            .ttl(TTL)
            .drainTimeout(TTL)
            .onTrouble(System.err::println)
            .open()) {
      return work(client);
    }
  }

  private static String jdbc() throws Exception {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:shop");
    JdbcOptions options = JdbcOptions.defaults().table("shop_lease").createTable(true);
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        LeasedElections elections =
            JdbcElections.on(database, options).name("shop").ttl(TTL).tokenFloor(100).open()) {
      long token = token(elections.election("billing"));
      try (ResultSet row =
          statement.executeQuery("SELECT holder FROM shop_lease WHERE name = 'billing'")) {
        String holder = row.next() ? row.getString(1) : "none";
        return "aboveFloor=" + (token > 100) + " stored=" + holder + " " + work(elections);
      }
    }
  }

  private static String fake() {
    FakeElections elections = new FakeElections();
    List<String> observed = new ArrayList<>();
    elections.observePartitions(group -> observed.add(group.name()));
    try (FakePartitions orders = elections.partitions("orders", 4)) {
      Ownership revoked = orders.grant(2);
      orders.grantAll();
      orders.handOver(1);
      orders.revoke(2);
      return ("mine=" + orders.mine() + " owner=" + orders.owner(1).orElseThrow().id())
          + (" lost=" + revoked.isLost() + " unowned=" + orders.status().unowned())
          + (" observed=" + observed + " failures=" + orders.failures());
    }
  }

  private static long token(Election election) throws InterruptedException {
    return election.awaitLeadership(PATIENCE).orElseThrow().term();
  }

  /** Waits until the task of each partition has run. */
  private static String work(Elections elections) throws InterruptedException {
    Set<Integer> ran = new ConcurrentSkipListSet<>();
    CountDownLatch all = new CountDownLatch(4);
    try (Partitions orders = elections.partitions("orders", 4)) {
      orders.run(
          (partition, ownership) -> {
            if (ownership.term() > 0 && ran.add(partition)) {
              all.countDown();
            }
          });
      String outcome = all.await(PATIENCE.toSeconds(), SECONDS) ? " ran=" : " ran only ";
      return orders.name() + "/" + orders.count() + outcome + ran;
    }
  }
}
