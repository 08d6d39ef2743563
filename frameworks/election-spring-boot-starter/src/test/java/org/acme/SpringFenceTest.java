package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Elections;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import io.election.jdbc.JdbcFences;
import io.election.test.FakeElection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

class SpringFenceTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private ConfigurableApplicationContext context;
  private Ledger ledger;
  private JdbcTemplate jdbc;

  static class Database {
    @Bean
    @Primary
    DataSource database() {
      DataSource database =
          new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
      new JdbcTemplate(database).execute("create table entry (id int)");
      return database;
    }
  }

  @EnableTransactionManagement
  static class Transactions {
    @Bean
    PlatformTransactionManager manager(DataSource database) {
      return new JdbcTransactionManager(database);
    }
  }

  static class Archive {
    @Bean
    DataSource archived() {
      return new DriverManagerDataSource("jdbc:h2:mem:");
    }
  }

  static class Ledger {
    @LeaderOnly
    @Fenced
    @Transactional
    void fenced(Runnable work) {
      work.run();
    }

    @LeaderOnly
    @Fenced
    void withoutTransaction(Runnable work) {
      work.run();
    }

    @LeaderOnly
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void unfenced(Runnable work) {
      work.run();
    }

    @Transactional(propagation = Propagation.NESTED)
    void nested(Runnable work) {
      work.run();
    }
  }

  static class Unguarded {
    @Fenced
    void work() {}
  }

  @LeaderOnly
  static class SelfCaller {
    void outer() {
      inner();
    }

    @Fenced
    void inner() {}
  }

  static class Reactive {
    @LeaderOnly
    @Fenced
    Mono<Void> work() {
      return Mono.empty();
    }
  }

  @EnableScheduling
  static class Job {
    @Autowired DataSource database;

    @Scheduled(fixedRate = 1000)
    @LeaderOnly
    @Fenced
    @Transactional
    void work() {
      new JdbcTemplate(database).update("insert into entry values (1)");
    }
  }

  private static List<Class<?>> with(Class<?>... more) {
    List<Class<?>> beans =
        new ArrayList<>(List.of(Contexts.Fake.class, Database.class, Ledger.class));
    beans.addAll(List.of(more));
    return beans;
  }

  private void start() {
    context =
        contexts.start(
            with(Transactions.class, Archive.class),
            "election.fence.datasource=database",
            "spring.application.name=orders");
    ledger = context.getBean(Ledger.class);
    jdbc = new JdbcTemplate(context.getBean(DataSource.class));
  }

  private void write() {
    jdbc.update("insert into entry values (1)");
  }

  /** Returns whether a write commits although a successor began after it. */
  private boolean commitsStale(long token, Consumer<Runnable> transaction) {
    FakeElection election = context.getBean(FakeElection.class);
    election.nobodyLeads();
    election.grant(token);
    transaction.accept(this::write);
    assertThat(jdbc.update("delete from entry")).as("the leader's write").isOne();
    Throwable failure =
        catchThrowable(
            () ->
                transaction.accept(
                    () -> {
                      write();
                      try (JdbcFences successor =
                          JdbcFences.on(context.getBean(DataSource.class))) {
                        successor.raise("orders", token + 1);
                      } catch (SQLException unexpected) {
                        throw new AssertionError(unexpected);
                      }
                    }));
    boolean hasCommitted = jdbc.update("delete from entry") > 0;
    if (!hasCommitted) {
      assertThat(failure).isInstanceOf(NotLeaderException.class);
    }
    return hasCommitted;
  }

  @Test
  void everyTransactionOfTheCallIsFenced() {
    start();
    assertThat(commitsStale(10, ledger::fenced)).isFalse();
    assertThat(commitsStale(20, work -> ledger.fenced(() -> ledger.unfenced(work)))).isFalse();
    assertThat(commitsStale(30, work -> ledger.unfenced(() -> ledger.fenced(work)))).isFalse();
    assertThat(commitsStale(40, work -> ledger.withoutTransaction(() -> ledger.nested(work))))
        .isFalse();
    assertThat(
            commitsStale(
                50,
                work ->
                    ledger.fenced(
                        () -> {
                          ledger.nested(() -> {});
                          ledger.unfenced(() -> {});
                          work.run();
                        })))
        .isFalse();
    assertThat(commitsStale(60, work -> ledger.unfenced(() -> fencedBeforeCommit(work)))).isFalse();
    assertThat(commitsStale(70, ledger::unfenced)).isTrue();
  }

  static class OverridingLedger extends Ledger {
    @Override
    void fenced(Runnable work) {
      work.run();
    }
  }

  @Test
  void overrideInheritsTheFence() {
    context =
        contexts.start(
            with(Transactions.class, OverridingLedger.class), "spring.application.name=orders");
    jdbc = new JdbcTemplate(context.getBean(DataSource.class));

    assertThat(commitsStale(10, context.getBean(OverridingLedger.class)::fenced)).isFalse();
  }

  private void fencedBeforeCommit(Runnable work) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            ledger.fenced(work);
          }
        });
  }

  @Test
  void jobRaisesItsOwnRowAndThatOfItsElection() {
    context =
        contexts.start(
            List.of(Contexts.Real.class, Database.class, Transactions.class, Job.class),
            "election.engine=jdbc",
            "spring.application.name=orders");
    jdbc = new JdbcTemplate(context.getBean(DataSource.class));
    String rows = "select name from election_fence";
    // A firing passes the fence twice: as the run, and as its inner call.
    Contexts.await("a commit", () -> !jdbc.queryForList("select id from entry").isEmpty());
    Contexts.await("both rows", () -> jdbc.queryForList(rows).size() == 2);
    assertThat(jdbc.queryForList(rows, String.class))
        .containsExactlyInAnyOrder(
            "orders", "job:" + jdbc.queryForObject("select name from election_job", String.class));
  }

  @Test
  void defaultChoosesThePrimaryDataSource() {
    context =
        contexts.start(
            with(Transactions.class, Archive.class), "election.fence.datasource=<default>");

    jdbc = new JdbcTemplate(context.getBean(DataSource.class));
    assertThat(jdbc.queryForList("select name from election_fence")).isEmpty();
  }

  @Test
  void startIsRefusedIfTheFenceCannotWork() {
    assertThat(contexts.refusal(with(Unguarded.class))).contains("no bean guards it");
    assertThat(contexts.refusal(with(SelfCaller.class))).contains("add @Fenced to the caller");
    assertThat(contexts.refusal(with())).contains("no supported transaction manager");
    assertThat(contexts.refusal(with(Transactions.class, Archive.class)))
        .contains("several data sources", "election.fence.datasource, or write <default>");
    assertThat(
            contexts.refusal(
                with(Transactions.class, Archive.class), "election.fence.datasource=archived"))
        .contains("no supported transaction manager");
    assertThat(contexts.refusal(with(Transactions.class, Reactive.class)))
        .contains("Reactive.work() cannot be fenced");
    assertThat(contexts.refusal(with(Transactions.class), "election.jdbc.create-table=false"))
        .contains("h2-fence.sql");
  }

  static class Namesake {
    @LeaderOnly("orders")
    @Fenced
    @Transactional
    void fenced(Runnable work) {
      work.run();
    }
  }

  @Test
  void memberKeepsItsTermApartFromTheTokenOfAnEqualName(@TempDir Path directory) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    context =
        contexts.start(
            List.of(
                Contexts.Real.class,
                Database.class,
                Transactions.class,
                Ledger.class,
                Namesake.class),
            "spring.application.name=orders",
            "node.id=1",
            "election.members.1=127.0.0.1:" + port,
            "election.data-dir=" + directory,
            "election.timeout.min=3s",
            "election.timeout.max=4s");
    jdbc = new JdbcTemplate(context.getBean(DataSource.class));
    Contexts.await(
        "it holds the name", context.getBean(Elections.class).election("orders")::isLeader);

    context.getBean(Namesake.class).fenced(this::write);
    context.getBean(Ledger.class).fenced(this::write);

    assertThat(jdbc.update("delete from entry")).isEqualTo(2);
  }
}
