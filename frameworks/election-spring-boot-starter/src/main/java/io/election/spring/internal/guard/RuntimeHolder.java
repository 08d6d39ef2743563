package io.election.spring.internal.guard;

import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.engine.loop.Container;
import io.election.engine.loop.GrantedCall;
import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import io.election.framework.calls.GrantSteps;
import io.election.framework.calls.internal.OuterTransactions;
import io.election.member.metrics.Instruments;
import io.election.spring.internal.BeanResources;
import io.election.spring.internal.EnvironmentKeys;
import io.election.spring.internal.LibraryObjects;
import io.election.spring.internal.TestContexts;
import io.election.spring.internal.transactions.BoundEntityManagers;
import io.election.spring.internal.transactions.JdbcTransactions;
import io.election.spring.internal.transactions.MyBatisSessions;
import io.election.spring.internal.transactions.ReactiveTransaction;
import io.election.spring.internal.transactions.SeveralTransactions;
import io.election.spring.internal.transactions.SpringTransactionEnd;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/** Describes the runtime by the context's keys and beans. */
public final class RuntimeHolder implements AutoCloseable {

  /** Says whether Actuator finds the application healthy. */
  @FunctionalInterface
  public interface ApplicationHealth {
    boolean isUp();

    /** Judges Actuator's status codes. Our own check does not count. */
    static boolean isUp(String overall, Map<String, String> checks) {
      Map<String, String> others = new HashMap<>(checks);
      return "DOWN".equals(others.remove("election"))
          ? Collections.disjoint(others.values(), List.of("DOWN", "OUT_OF_SERVICE"))
          : overall.equals("UP");
    }
  }

  private final ConfigurableEnvironment environment;
  private final ConfigurableListableBeanFactory beans;
  private final ApplicationElections application = new ApplicationElections(this::describe);
  private final Set<Class<?>> resourceTypes = ConcurrentHashMap.newKeySet();
  private final ClassLoader loader;
  private final AtomicBoolean hasReportedTest = new AtomicBoolean();

  /** Null without {@code spring-jdbc}. */
  private final @Nullable SeveralTransactions several =
      LibraryObjects.isPresent("org.springframework.jdbc.datasource.ConnectionHolder")
          ? new SeveralTransactions()
          : null;

  /** Runs the refresh of the context, and with it the first start; null after that. */
  private volatile @Nullable Thread starting = Thread.currentThread();

  public RuntimeHolder(ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans) {
    this.environment = environment;
    this.beans = beans;
    this.loader =
        Optional.ofNullable(beans.getBeanClassLoader()).orElse(getClass().getClassLoader());
    application.fences().chooseRowsBy(() -> TestContexts.fenceRows(environment));
  }

  public ApplicationElections application() {
    return application;
  }

  /** Returns the names of the beans that the engine may use, such as its data source. */
  public List<String> resources() {
    return resourceTypes.stream()
        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, false, false)))
        .toList();
  }

  public boolean hasNeverStarted() {
    return starting != null;
  }

  public void start() {
    starting = null;
    if (several != null) {
      several.listen(beans);
    }
    application.start();
  }

  /** A context whose refresh fails may destroy its beans without stopping them. */
  @Override
  public void close() {
    application.stop();
  }

  public Instruments.Factory metrics() {
    return beans
        .getBeanProvider(Instruments.Factory.class)
        .getIfUnique(() -> Instruments.Factory.NONE);
  }

  private ElectionRuntime.Builder describe() {
    ElectionRuntime.Builder builder =
        ElectionRuntime.builder(new EnvironmentKeys(environment), applicationName())
            .resources(new BeanResources(beans, resourceTypes))
            .hasDataSource(has(DataSource.class))
            .mayBeInMemory(ClassUtils.isPresent("org.h2.Driver", loader))
            .container(new SpringContainer())
            .classLoader(loader)
            .isTestOrDevMode(TestContexts.isTest(environment))
            .metrics(this::metrics);
    if (has(ApplicationHealth.class)) {
      builder.healthCheck(() -> beans.getBean(ApplicationHealth.class).isUp());
    }
    if (TestContexts.staysInProcess(environment)) {
      if (!hasReportedTest.getAndSet(true)) {
        QueuedLogger.create()
            .log(
                Level.INFO,
                "in a test this application wins every election and asks no server; to use one, set election.engine in the test's properties");
      }
      builder.inProcess();
    }
    return builder;
  }

  private boolean has(Class<?> type) {
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type).length > 0;
  }

  /** The package keeps applications without a name apart that share a database. */
  private String applicationName() {
    String name = environment.getProperty("spring.application.name", "").strip();
    List<String> packages =
        AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
    return name.isEmpty() ? packages.stream().findFirst().orElse("application") : name;
  }

  private final class SpringContainer implements Container {
    private final boolean hasTransactions =
        LibraryObjects.isPresent("org.springframework.transaction.TransactionManager");

    private final boolean hasMyBatis =
        LibraryObjects.isPresent("org.mybatis.spring.SqlSessionHolder");
    private final boolean hasJpa =
        LibraryObjects.isPresent("jakarta.persistence.EntityManager")
            && LibraryObjects.isPresent("org.springframework.orm.jpa.EntityManagerHolder");
    private final OuterTransactions outer = new OuterTransactions();

    @Override
    public void checkTransaction(String lock, String call) {
      if (!CallScope.all(ReactiveTransaction.class).isEmpty()) {
        OuterTransactions.refuseReactive(call);
      } else if (several != null) {
        several.requireFollowed(lock, call);
      }
    }

    @Override
    public Registration afterGrant(GrantedCall grant) {
      List<Function<GrantedCall, Registration>> steps = new ArrayList<>();
      // Refusals come first, since they change nothing.
      if (several != null) {
        JdbcTransactions.checkSnapshots(outer, grant);
      }

      // Then the caches.
      if (hasMyBatis) {
        MyBatisSessions.clearCaches();
      }
      if (hasJpa) {
        steps.add(BoundEntityManagers::afterGrant);
      }
      return GrantSteps.take(grant, steps);
    }

    @Override
    public Optional<CompletionStage<Void>> transactionEnd() {
      Optional<CompletionStage<Void>> last = several == null ? Optional.empty() : several.end();
      return hasTransactions ? last.or(SpringTransactionEnd::ofThisThread) : Optional.empty();
    }

    @Override
    public void run(Runnable work) {
      Thread thread = Thread.currentThread();
      ClassLoader before = thread.getContextClassLoader();
      thread.setContextClassLoader(loader);
      try {
        work.run();
      } finally {
        thread.setContextClassLoader(before);
      }
    }

    @Override
    public void requireMayWait() {
      if (Thread.currentThread().equals(starting)) {
        throw new IllegalStateException(
            "awaitLeadership would wait in vain: the application campaigns only after its beans are ready; use whenLeader() or runAsLeader()");
      }
    }
  }
}
