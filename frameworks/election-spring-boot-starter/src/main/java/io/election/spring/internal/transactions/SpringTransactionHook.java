package io.election.spring.internal.transactions;

import io.election.api.Fence;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.framework.fence.FencedScope;
import io.election.framework.fence.TransactionHook;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Checks fences in the transactions of Spring's JDBC and JPA transaction managers. A listener runs
 * after all synchronizations, so it also covers a fenced call from one of those. Loaded only where
 * {@code spring-jdbc} is.
 */
final class SpringTransactionHook implements TransactionHook {

  private static final String ROUTED =
      "the data source of @Fenced is an AbstractRoutingDataSource, and the fence is raised only in its default target";
  private static final String REMEDY = "; use JdbcFences on each other target";

  private final DataSource database;

  /** The data sources under which the managers bind their transactions. */
  private final Set<DataSource> managed = new LinkedHashSet<>();

  /** The key is the connection holder, which lasts for one transaction and is suspended with it. */
  private final Map<Object, Set<Fence>> enlisted = Collections.synchronizedMap(new WeakHashMap<>());

  private SpringTransactionHook(DataSource database) {
    this.database = database;
  }

  /** Listens to each transaction manager of the data source; empty if there is none. */
  static Optional<TransactionHook> install(BeanFactory beans, DataSource database) {
    SpringTransactionHook hook = new SpringTransactionHook(database);
    for (TransactionManager bean : beans.getBeanProvider(TransactionManager.class)) {
      if (bean instanceof ConfigurableTransactionManager manager
          && dataSourceOf(manager).orElse(null) instanceof DataSource own
          && joins(database, own)) {
        // A copy, since another thread may be reading the list.
        List<TransactionExecutionListener> listeners =
            new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.add(hook.new Listener(own));
        manager.setTransactionExecutionListeners(listeners);
        hook.managed.add(own);
      }
    }
    boolean isInstalled = !hook.managed.isEmpty();
    if (isInstalled && hook.routing() != null) {
      QueuedLogger.create()
          .log(Level.WARNING, ROUTED + "; a fenced transaction on another database fails" + REMEDY);
    }
    return isInstalled ? Optional.of(hook) : Optional.empty();
  }

  /**
   * Returns whether a data source writes in the transactions of a manager's. Of all wrappers, only
   * the transaction-aware one lends the connection that its target has in a transaction.
   */
  static boolean joins(DataSource database, Object managed) {
    return database.equals(managed)
        || Wrappers.all(
                database,
                TransactionAwareDataSourceProxy.class,
                TransactionAwareDataSourceProxy::getTargetDataSource)
            .anyMatch(proxy -> managed.equals(proxy.getTargetDataSource()));
  }

  /** The managers for JDBC, JPA and Hibernate have this getter, but share no type for it. */
  static Optional<Object> dataSourceOf(TransactionManager manager) {
    BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(manager);
    return properties.isReadableProperty("dataSource")
        ? Optional.ofNullable(properties.getPropertyValue("dataSource"))
        : Optional.empty();
  }

  @Override
  public boolean enlist(Fence fence) {
    boolean isBound = false;
    for (DataSource own : managed) {
      Object holder = TransactionSynchronizationManager.getResource(own);
      if (holder != null) {
        enlisted.computeIfAbsent(holder, key -> new LinkedHashSet<>()).add(fence);
        isBound = true;
      }
    }
    return isBound
        && TransactionSynchronizationManager.isActualTransactionActive()
        && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
  }

  /** Listens to the transactions of one manager. */
  private final class Listener implements TransactionExecutionListener {
    private final DataSource own;
    private final JdbcTemplate jdbc;

    Listener(DataSource own) {
      this.own = own;
      this.jdbc = new JdbcTemplate(own);
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null) {
        FencedScope.enlistTransaction();
      }
    }

    /** The manager rolls back after an exception. A savepoint is no new transaction. */
    @Override
    public void beforeCommit(TransactionExecution transaction) {
      Object holder = TransactionSynchronizationManager.getResource(own);
      Set<Fence> fences = transaction.isNewTransaction() ? enlisted.remove(holder) : null;
      if (fences != null) {
        jdbc.execute(
            (Connection connection) -> {
              for (Fence fence : fences) {
                check(fence, connection);
              }
              return true;
            });
      }
    }
  }

  private void check(Fence fence, Connection connection) throws SQLException {
    try {
      fence.check(connection);
    } catch (SQLException failure) {
      // The row is old, or the table is missing. In another database, no repetition would help.
      if (String.valueOf(failure.getSQLState()).matches("40001|42.*") && isRoutedElsewhere()) {
        throw new IllegalStateException(
            ROUTED + ", but this transaction uses another one" + REMEDY, failure);
      }
      throw failure;
    }
  }

  private @Nullable AbstractRoutingDataSource routing() {
    return Wrappers.find(database, AbstractRoutingDataSource.class).orElse(null);
  }

  /** Compares this thread's target with that of a new thread, like the one that raises a fence. */
  private boolean isRoutedElsewhere() {
    AbstractRoutingDataSource routing = routing();
    Method lookUp =
        ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineTargetDataSource");
    if (routing == null || lookUp == null || !lookUp.trySetAccessible()) {
      return false;
    }
    Object own = ReflectionUtils.invokeMethod(lookUp, routing);
    return CompletableFuture.supplyAsync(
            () -> !Objects.equals(own, ReflectionUtils.invokeMethod(lookUp, routing)),
            task -> DaemonThreads.withoutInheritedValues("election-fence-target", task).start())
        .join();
  }
}
