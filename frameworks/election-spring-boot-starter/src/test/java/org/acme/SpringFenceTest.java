package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Elections;
import io.election.api.Fence;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.jdbc.JdbcFences;
import io.election.test.FakeElection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.CustomScopeConfigurer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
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
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    @Transactional
    void fenced(Runnable work) {
      work.run();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced(innerTransactions = true)
    void withoutTransaction(Runnable work) {
      work.run();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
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

  @Test
  void jobKeepsItsEarlierCommitsWhenTheFenceRefusesOne() {
    start();
    context.getBean(FakeElection.class).grant(1);
    var transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    Runnable job =
        () -> {
          for (int batch = 1; batch <= 5; batch++) {
            if (batch == 4) {
              jdbc.update("update election_fence set token = token + 1 where name = 'orders'");
            }
            transaction.executeWithoutResult(status -> write());
          }
        };

    assertThat(catchThrowable(() -> ledger.withoutTransaction(job)))
        .isInstanceOf(NotLeaderException.class);
    assertThat(jdbc.update("delete from entry")).isEqualTo(3);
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

  /** Spring Cloud's {@code @RefreshScope} is such a scope. */
  static class ScopedDatabase {
    @Bean
    static CustomScopeConfigurer scopes() {
      CustomScopeConfigurer scopes = new CustomScopeConfigurer();
      scopes.addScope("refresh", new SharedScope());
      return scopes;
    }

    @Bean
    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    DataSource database() {
      return new Database().database();
    }
  }

  private static final class SharedScope extends SimpleThreadScope {
    private final Map<String, Object> beans = new ConcurrentHashMap<>();

    @Override
    public Object get(String name, ObjectFactory<?> factory) {
      return beans.computeIfAbsent(name, absent -> factory.getObject());
    }
  }

  @Test
  void scopedProxyAndItsTargetAreOneDataSource() {
    List<Class<?>> beans =
        new ArrayList<>(
            List.of(Contexts.Fake.class, ScopedDatabase.class, Transactions.class, Ledger.class));
    context = contexts.start(beans, "spring.application.name=orders");
    jdbc = new JdbcTemplate(context.getBean(DataSource.class));

    assertThat(commitsStale(10, context.getBean(Ledger.class)::fenced)).isFalse();

    beans.add(Archive.class);
    assertThat(contexts.refusal(beans)).contains("several data sources");
  }

  @Test
  void commitRefusesOnlyTheConnectionOfASpringTransaction() throws SQLException {
    start();
    DataSource database = context.getBean(DataSource.class);
    try (JdbcFences fences = JdbcFences.on(database);
        Connection own = database.getConnection()) {
      Fence fence = fences.raise("own", 1);
      own.setAutoCommit(false);
      ConnectionCallback<Boolean> commit =
          connection -> {
            try (Statement statement = connection.createStatement()) {
              statement.executeUpdate("insert into entry values (1)");
            }
            fence.commit(connection);
            return true;
          };

      assertThat(catchThrowable(() -> ledger.nested(() -> jdbc.execute(commit))))
          .hasMessageContaining("fence.check");
      assertThat(jdbc.update("delete from entry")).isZero();

      ledger.nested(
          () -> new JdbcTemplate(new SingleConnectionDataSource(own, true)).execute(commit));
      assertThat(jdbc.update("delete from entry")).isOne();
    }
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
    @LeaderOnly(value = "orders", onFollower = OnFollower.SKIP)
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
