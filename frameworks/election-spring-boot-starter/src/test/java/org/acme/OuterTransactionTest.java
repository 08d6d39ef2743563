package org.acme;

import static io.election.api.Exclusive.OnBusy.SKIP;
import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.fail;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.layers.JobBackend;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.acme.WrappedDataSourceTest.Wrapper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** A lock inside a transaction: its refusals, its warnings, and its end. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class OuterTransactionTest {
  private static final String REMEDY = "take the lock before the transaction begins";

  @RegisterExtension final Contexts contexts = new Contexts();
  private final Snapshots snapshots = new Snapshots();
  private final TransactionTemplate transaction =
      new TransactionTemplate(new DataSourceTransactionManager(snapshots));
  private final TransactionalOperator reactive = TransactionalOperator.create(new NoResource());
  private Shop shop;
  private Elections elections;
  private ApplicationEventPublisher events;

  record Sold(Runnable afterCommit) {}

  static class Shop {
    @TransactionalEventListener
    void committed(Sold event) {
      event.afterCommit().run();
    }

    @Exclusive(value = "stock", onBusy = SKIP)
    void sell(Runnable work) {
      work.run();
    }

    @Exclusive(value = "stock", onBusy = SKIP)
    Mono<Void> sellLater(Mono<Void> work) {
      return work;
    }

    @Exclusive("stock")
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    <T> Mono<T> sellApart(Mono<T> work) {
      return work;
    }
  }

  /** Its default isolation is repeatable read. */
  private static final class Snapshots extends DriverManagerDataSource {
    final AtomicInteger opened = new AtomicInteger();

    Snapshots() {
      super("jdbc:h2:mem:");
    }

    @Override
    public Connection getConnection() throws SQLException {
      opened.incrementAndGet();
      Connection connection = super.getConnection();
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      return connection;
    }
  }

  private static final class NoResource extends AbstractReactiveTransactionManager {
    @Override
    protected Object doGetTransaction(TransactionSynchronizationManager manager) {
      return new Object();
    }

    @Override
    protected Mono<Void> doBegin(
        TransactionSynchronizationManager manager, Object begun, TransactionDefinition definition) {
      return Mono.empty();
    }

    @Override
    protected Mono<Void> doCommit(
        TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
      return Mono.empty();
    }

    @Override
    protected Mono<Void> doRollback(
        TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
      return Mono.empty();
    }
  }

  @BeforeEach
  void start() {
    var context =
        contexts.start(
            List.of(
                Contexts.Real.class,
                JobBackend.class,
                TransactionalEventListenerFactory.class,
                Shop.class),
            "election.engine=own-jobs");
    events = context;
    shop = context.getBean(Shop.class);
    elections = context.getBean(Elections.class);
  }

  private void sellInTransaction() {
    transaction.executeWithoutResult(open -> shop.sell(() -> {}));
  }

  @Test
  void listenerOfAnEventBetweenTwoLocksRunsBetweenTheirEnds() {
    Election earlier = elections.watch("earlier");
    Election later = elections.watch("later");
    List<Boolean> held = new ArrayList<>();

    transaction.executeWithoutResult(
        open -> {
          assertThat(elections.runExclusively("earlier", () -> {})).isTrue();
          events.publishEvent(
              new Sold(
                  () -> {
                    await("the earlier lock has ended", () -> !earlier.isLeader());
                    held.add(later.isLeader());
                  }));
          assertThat(elections.runExclusively("later", () -> {})).isTrue();
        });

    assertThat(held).containsExactly(true);
    await("the later lock has ended", () -> !later.isLeader());
  }

  @Test
  void methodGetsOneWarningWithoutAFurtherConnection(CapturedOutput output) {
    sellInTransaction();
    sellInTransaction();

    assertThat(logged(output, REMEDY))
        .singleElement()
        .asString()
        .endsWith(
            "Shop.sell() takes the lock stock inside a transaction with the isolation REPEATABLE READ, so it may read old rows and lose updates; "
                + REMEDY
                + ", or use READ COMMITTED");
    assertThat(snapshots.opened).hasValue(2);
  }

  @Test
  void lazyConnectionStaysUnopened(CapturedOutput output) throws SQLException {
    var lazy = new LazyConnectionDataSourceProxy(snapshots);
    lazy.getConnection().close();
    int before = snapshots.opened.get();

    new TransactionTemplate(new DataSourceTransactionManager(lazy))
        .executeWithoutResult(open -> shop.sell(() -> {}));

    assertThat(logged(output, REMEDY)).isEmpty();
    assertThat(snapshots.opened).hasValue(before);
  }

  @ParameterizedTest
  @EnumSource(names = {"PROXY", "P6SPY", "TELEMETRY"})
  void lockOpensNoLazyConnectionBehindAWrapper(Wrapper wrapper) {
    DataSource lazy = new LazyConnectionDataSourceProxy(snapshots);

    inTransactionOf(
        wrapper.around(lazy),
        () -> {
          int before = snapshots.opened.get();
          shop.sell(() -> {});
          assertThat(snapshots.opened).hasValue(before);
        });
  }

  @Test
  void eachCallSiteGetsOneWarningForAllItsNames(CapturedOutput output) {
    for (String name : List.of("customer-1", "customer-2")) {
      transaction.executeWithoutResult(open -> elections.runExclusively(name, () -> {}));
      transaction.executeWithoutResult(open -> elections.callExclusively(name, () -> 1));
    }

    assertThat(logged(output, REMEDY))
        .hasSize(2)
        .allMatch(
            line ->
                line.matches(".*OuterTransactionTest.java:\\d+\\) takes the lock customer-1 .*"));
  }

  @Test
  void statedIsolationReplacesTheDefault(CapturedOutput output) {
    transaction.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
    sellInTransaction();
    assertThat(logged(output, REMEDY)).isEmpty();

    transaction.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
    sellInTransaction();
    assertThat(logged(output, "with the isolation SERIALIZABLE")).hasSize(1);
  }

  @Test
  void transactionInsideTheLockGetsNoWarningAlsoAroundAnInnerCall(CapturedOutput output) {
    shop.sell(this::sellInTransaction);
    shop.sellLater(reactive.transactional(shop.sellLater(Mono.empty()))).block();

    assertThat(logged(output, REMEDY)).isEmpty();
  }

  @Test
  void callAfterTheCommitGetsNoWarning(CapturedOutput output) {
    TransactionSynchronization listener =
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            shop.sell(() -> {});
          }
        };

    transaction.executeWithoutResult(
        open ->
            org.springframework.transaction.support.TransactionSynchronizationManager
                .registerSynchronization(listener));

    assertThat(logged(output, REMEDY)).isEmpty();
  }

  @Test
  void databaseOutsideTheTransactionGetsNoWarning(CapturedOutput output) {
    new TransactionTemplate(
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
        .executeWithoutResult(
            open -> {
              new JdbcTemplate(snapshots).execute("SELECT 1");
              shop.sell(() -> {});
            });

    assertThat(logged(output, REMEDY)).isEmpty();
  }

  /** Returns a new data source whose connections have no auto-commit, as in JTA. */
  private static DataSource manualCommits() {
    return new DriverManagerDataSource("jdbc:h2:mem:;AUTOCOMMIT=OFF");
  }

  private static void inTransactionOf(DataSource database, Runnable work) {
    new TransactionTemplate(new DataSourceTransactionManager(database))
        .executeWithoutResult(open -> work.run());
  }

  @Test
  void transactionsOnTwoDataSourcesAreRefusedIfTheirManagersAreNoBeans() {
    Runnable sale = () -> shop.sell(() -> fail("it ran"));

    assertThatIllegalStateException()
        .isThrownBy(
            () -> inTransactionOf(manualCommits(), () -> inTransactionOf(manualCommits(), sale)))
        .withMessageEndingWith(
            "Shop.sell() is refused: its caller has transactions on several data sources, and the manager of one is no bean, so the lock stock could end before a commit; "
                + REMEDY
                + ", or declare each transaction manager as a bean");
  }

  @Test
  void lockThatTheOuterTransactionKeepsGetsNoWarning(CapturedOutput output) {
    inTransactionOf(
        manualCommits(),
        () -> {
          shop.sell(() -> {});
          inTransactionOf(manualCommits(), () -> shop.sell(() -> {}));
        });

    assertThat(logged(output, REMEDY)).isEmpty();
  }

  @Test
  void connectionsThatAreMerelyBoundAreNoTransactions(CapturedOutput output) throws Exception {
    Runnable readAndSell =
        () -> {
          new JdbcTemplate(manualCommits()).execute("SELECT 1");
          new JdbcTemplate(manualCommits()).execute("SELECT 1");
          shop.sell(() -> {});
        };
    UserTransaction jta = mock(UserTransaction.class);
    when(jta.getStatus()).thenReturn(Status.STATUS_NO_TRANSACTION, Status.STATUS_ACTIVE);

    inTransactionOf(manualCommits(), readAndSell);
    new TransactionTemplate(new JtaTransactionManager(jta))
        .executeWithoutResult(open -> readAndSell.run());

    assertThat(logged(output, REMEDY)).isEmpty();
  }

  @Test
  void reactiveTransactionAroundTheLockIsRefused() {
    Mono<Void> sale = shop.sellLater(Mono.fromRunnable(() -> fail("it ran")));

    assertThatIllegalStateException()
        .isThrownBy(reactive.transactional(sale)::block)
        .withMessageContaining("Shop.sellLater() is refused: its caller has a reactive transaction")
        .withMessageContaining(REMEDY);
  }

  @Test
  void methodThatSuspendsAReactiveTransactionRuns() {
    assertThat(reactive.transactional(shop.sellApart(Mono.just("sold"))).block()).isEqualTo("sold");
  }
}
