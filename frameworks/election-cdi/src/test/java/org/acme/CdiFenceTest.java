package org.acme;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.WaitAtMost;
import io.election.api.admin.ElectionAdmin;
import io.election.api.internal.FenceRollbacks;
import io.election.cdi.ElectionExtension;
import io.election.fixtures.LogLines;
import io.election.layers.JobBackend;
import io.election.test.FakeElection;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.annotation.Priority;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.concurrent.Schedule;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.TransactionalException;
import jakarta.transaction.UserTransaction;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.jboss.weld.environment.se.Weld;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Weld SE has no transaction manager, so a minimal one stands in. FenceFreezeIT uses servers. */
class CdiFenceTest {

  @RegisterExtension final Deployments deployments = new Deployments();

  private record OpenTransaction(Map<Object, Object> resources, List<Synchronization> checks) {}

  @Singleton
  static class Server {
    private final Deque<OpenTransaction> open = new ArrayDeque<>();
    final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    int commits;

    @Produces
    DataSource database() {
      JdbcDataSource database = new JdbcDataSource();
      database.setURL(url + ";AUTOCOMMIT=FALSE");
      return database;
    }

    @Produces
    TransactionSynchronizationRegistry registry() {
      return (TransactionSynchronizationRegistry)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {TransactionSynchronizationRegistry.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "getTransactionStatus" ->
                        open.isEmpty() ? Status.STATUS_NO_TRANSACTION : Status.STATUS_ACTIVE;
                    case "getResource" -> open.element().resources().get(arguments[0]);
                    case "putResource" ->
                        open.element().resources().put(arguments[0], arguments[1]);
                    case "registerInterposedSynchronization" ->
                        open.element().checks().add((Synchronization) arguments[0]);
                    default -> method.invoke(this, arguments);
                  });
    }

    void successorBegins() {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        // With a fake, the table also has the test's separate row.
        String raise = "update election_fence set token = token + 1 where name not like '% (test)'";
        assertThat(statement.executeUpdate(raise)).isOne();
      } catch (SQLException unexpected) {
        throw new AssertionError(unexpected);
      }
    }
  }

  @Interceptor
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  @Priority(200)
  static class Manager {
    @Inject Server server;

    @AroundInvoke
    Object inTransaction(InvocationContext context) throws Exception {
      server.open.push(new OpenTransaction(new HashMap<>(), new ArrayList<>()));
      try {
        Object result = context.proceed();
        server.open.element().checks().forEach(Synchronization::beforeCompletion);
        server.commits++;
        return result;
      } catch (RuntimeException failure) {
        throw new TransactionalException("rolled back", failure);
      } finally {
        server.open.pop();
      }
    }
  }

  @Singleton
  static class Ledger {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced(innerTransactions = true)
    void fenced(Runnable work) {
      work.run();
    }
  }

  @Singleton
  static class Writer {
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    void write(Runnable work) {
      work.run();
    }
  }

  @Singleton
  static class Manual {
    UserTransaction transaction;

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    void work() {}
  }

  @Test
  void innerAndOpenTransactionsAreFencedOnceAndTheirAbsenceIsReportedOnce() {
    SeContainer container =
        deployments.startWithFakes(
            List.of(Server.class, Manager.class, Ledger.class, Writer.class));
    Server server = container.select(Server.class).get();
    Ledger ledger = container.select(Ledger.class).get();
    Writer writer = container.select(Writer.class).get();
    container.select(FakeElection.class).get().grant();
    try (LogLines log = LogLines.open()) {
      writer.write(
          () -> {
            ledger.fenced(() -> {});
            ledger.fenced(() -> {});
            assertThat(server.open.element().checks()).hasSize(1);
          });
      assertThat(log.told()).noneMatch(line -> line.contains("had no transaction"));
      ledger.fenced(() -> {});
      ledger.fenced(() -> {});
      assertThat(log.told().toString()).containsOnlyOnce("had no transaction");
    }
    assertThatThrownBy(() -> ledger.fenced(() -> writer.write(server::successorBegins)))
        .isInstanceOf(NotLeaderException.class);
    assertThatThrownBy(() -> writer.write(() -> ledger.fenced(() -> {})))
        .hasCauseInstanceOf(NotLeaderException.class);
    assertThat(server.commits).isOne();
    writer.write(server::successorBegins);
    assertThat(server.commits).isEqualTo(2);
  }

  @Singleton
  static class Job {
    @Inject Writer writer;
    @Inject ElectionAdmin admin;
    @Inject JobBackend backend;

    @Asynchronous(runAt = @Schedule(cron = "* * * * * *"))
    @LeaderOnly
    @Fenced(innerTransactions = true)
    void run() {
      String id = LeaderCall.current().job().orElseThrow();
      writer.write(() -> {});
      // The abandonment interrupts this thread, which must not be waiting in it.
      Runnable abandon = () -> admin.abandon(id, backend.record(id).run().id());
      writer.write(
          () -> CompletableFuture.runAsync(abandon, task -> new Thread(task).start()).join());
    }
  }

  @Test
  void scheduledRunCommitsUntilItIsAbandoned() {
    SeContainer container =
        deployments.start(
            List.of(Server.class, Manager.class, Writer.class, Job.class, JobBackend.class),
            "election.engine=own-jobs",
            "election.client.ttl=1m",
            "election.schedule.max-clock-skew=1ms");
    Job job = container.select(Job.class).get();
    long earlierRollbacks = FenceRollbacks.count();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    await(
        () -> {
          failure.set(catchThrowable(job::run));
          return failure.get() != null;
        });
    assertThat(failure.get())
        .isInstanceOf(NotLeaderException.class)
        .hasMessageContaining("was abandoned");
    assertThat(FenceRollbacks.count() - earlierRollbacks).isOne();
    assertThat(container.select(Server.class).get().commits).isOne();
  }

  @Singleton
  static class Registry extends SimpleMeterRegistry {}

  @Exclusive("stock")
  @WaitAtMost("1m")
  @Fenced(innerTransactions = true)
  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface ChangesStock {}

  @Singleton
  static class Stock {
    @ChangesStock
    void reserve(Runnable work) {
      work.run();
    }

    @Exclusive("stock")
    @WaitAtMost("0s")
    void count() {}
  }

  @Test
  void busyLockAndRollbackShowInTheMetersAndAnInnerCallDoesNot() {
    SeContainer container =
        deployments.start(
            List.of(
                Server.class,
                Manager.class,
                Writer.class,
                Stock.class,
                Registry.class,
                JobBackend.class),
            "election.engine=own-jobs",
            "election.client.ttl=1m");
    Stock stock = container.select(Stock.class).get();
    Registry meters = container.select(Registry.class).get();
    FunctionCounter refused = meters.get("election.fence.refused").functionCounter();
    double before = refused.count();
    Runnable work =
        () -> {
          stock.count();
          assertThatThrownBy(
                  CompletableFuture.runAsync(stock::count, task -> new Thread(task).start())::join)
              .hasCauseInstanceOf(NotLeaderException.class);
          container
              .select(Writer.class)
              .get()
              .write(container.select(Server.class).get()::successorBegins);
        };

    assertThatThrownBy(() -> stock.reserve(work)).hasMessageContaining("a successor has begun");

    assertThat(refused.count() - before).isOne();
    for (String outcome : List.of("acquired", "busy")) {
      assertThat(
              meters
                  .get("election.lock.wait")
                  .tags("lock", "stock", "outcome", outcome)
                  .timer()
                  .count())
          .as(outcome)
          .isOne();
    }
    assertThat(meters.get("election.lock.held").tag("lock", "stock").timer().count()).isOne();
  }

  @Stereotype
  @Transactional
  @Retention(RetentionPolicy.RUNTIME)
  @interface Service {}

  @Transactional
  static class TransactionalBase {}

  @Singleton
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Inheriting extends TransactionalBase {
    @Fenced
    void ofClass() {}

    @Fenced
    @Transactional(Transactional.TxType.MANDATORY)
    void mandatory() {}

    @Fenced
    @Transactional(Transactional.TxType.SUPPORTS)
    void wrongSupports() {}
  }

  @Singleton
  @Service
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Stereotyped {
    @Fenced
    void ofStereotype() {}
  }

  @Singleton
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Plain {
    @Fenced
    void wrongPlain() {}
  }

  @Singleton
  @Stateless
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Session {
    @Fenced
    public void ofContainer() {}

    @Fenced
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void wrongAttribute() {}
  }

  @Singleton
  @Stateless
  @TransactionAttribute(TransactionAttributeType.NEVER)
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class SessionWithout {
    @Fenced
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void ofMethod() {}

    @Fenced
    public void wrongClass() {}
  }

  @Singleton
  @Stateless
  @TransactionManagement(TransactionManagementType.BEAN)
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class SelfManaged {
    @Fenced
    public void wrongManagement() {}
  }

  @Test
  void onlyMethodsWithoutATransactionAreRefused() {
    String refusal =
        deployments.refusal(
            List.of(
                Deployments.TestElection.class,
                Server.class,
                Ledger.class,
                Inheriting.class,
                Stereotyped.class,
                Plain.class,
                Session.class,
                SessionWithout.class,
                SelfManaged.class));

    assertThat(
            Pattern.compile("(\\w+)\\(\\) cannot be fenced: it has no transaction")
                .matcher(refusal)
                .results()
                .map(method -> method.group(1)))
        .containsOnly(
            "wrongSupports", "wrongPlain", "wrongAttribute", "wrongClass", "wrongManagement");
  }

  @Test
  void userTransactionIsRefused() {
    assertThat(
            deployments.refusal(
                List.of(Deployments.TestElection.class, Server.class, Manual.class)))
        .contains("its class has a UserTransaction");
  }

  @Test
  void fenceWithoutAGuardIsRefused() {
    assertThat(deployments.refusal(List.of(Unguarded.class))).contains("no bean guards it");
  }

  @Singleton
  static class Unguarded {
    @Fenced
    void work() {}
  }

  static class FencedBase {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    void work() {}
  }

  @Singleton
  static class Overriding extends FencedBase {
    @Override
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void work() {}
  }

  @Test
  void overrideWithoutTheFenceIsRefused() {
    assertThat(deployments.refusal(List.of(Overriding.class)))
        .contains("Overriding.work()", "fenced");
  }

  /** A literal as version 0.2.0 allows it. Any new element of the annotation would break it. */
  @SuppressWarnings("BadAnnotationImplementation") // AnnotationLiteral has equals and hashCode.
  static final class Literal extends AnnotationLiteral<LeaderOnly> implements LeaderOnly {
    private static final long serialVersionUID = 1;

    @Override
    public String value() {
      return "";
    }

    @Override
    public OnFollower onFollower() {
      return OnFollower.SKIP;
    }
  }

  @Test
  void literalOfAnOlderVersionStillGuards() {
    try (SeContainer container =
        new Weld()
            .skipShutdownHook()
            .disableDiscovery()
            .addExtensions(new ElectionExtension(), new Annotating())
            .addBeanClasses(Deployments.TestElection.class, Writer.class)
            .initialize()) {
      AtomicInteger calls = new AtomicInteger();
      container.select(Writer.class).get().write(calls::incrementAndGet);
      container.select(FakeElection.class).get().grant();
      container.select(Writer.class).get().write(calls::incrementAndGet);
      assertThat(calls).hasValue(1);
    }
  }

  static class Annotating implements Extension {
    void annotate(@Observes ProcessAnnotatedType<Writer> event) {
      event.configureAnnotatedType().add(new Literal());
    }
  }
}
