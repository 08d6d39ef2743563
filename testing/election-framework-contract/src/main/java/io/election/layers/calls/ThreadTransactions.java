package io.election.layers.calls;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stands in for the JTA transaction manager, which the tests on Weld SE and Quarkus lack. */
public class ThreadTransactions implements TransactionSynchronizationRegistry {
  private static final ThreadLocal<Open> OPEN = new ThreadLocal<>();

  private static final class Open {
    final Map<Object, Object> resources = new HashMap<>();
    final List<Synchronization> listeners = new ArrayList<>();
  }

  /** Runs work in a transaction of the calling thread, and commits it unless the work throws. */
  public static void run(Runnable work) {
    run(work, commits -> {});
  }

  /** The same with a connection to a database. */
  static void run(String url, Consumer<Connection> work) {
    try (Connection connection = Ledger.connect(url)) {
      connection.setAutoCommit(false);
      run(() -> work.accept(connection), commits -> end(connection, commits));
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static void end(Connection connection, boolean commits) {
    try {
      if (commits) {
        connection.commit();
      } else {
        connection.rollback();
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static void run(Runnable work, Consumer<Boolean> end) {
    Open open = new Open();
    int status = Status.STATUS_ROLLEDBACK;
    OPEN.set(open);
    try {
      work.run();
      open.listeners.forEach(Synchronization::beforeCompletion);
      status = Status.STATUS_COMMITTED;
    } finally {
      OPEN.remove();
      end.accept(status == Status.STATUS_COMMITTED);
      for (Synchronization listener : open.listeners) {
        listener.afterCompletion(status);
      }
    }
  }

  @Override
  public @Nullable Object getTransactionKey() {
    return OPEN.get();
  }

  @Override
  public void putResource(Object key, Object value) {
    OPEN.get().resources.put(key, value);
  }

  @Override
  public @Nullable Object getResource(Object key) {
    return OPEN.get().resources.get(key);
  }

  @Override
  public void registerInterposedSynchronization(Synchronization listener) {
    OPEN.get().listeners.add(listener);
  }

  @Override
  public int getTransactionStatus() {
    return OPEN.get() == null ? Status.STATUS_NO_TRANSACTION : Status.STATUS_ACTIVE;
  }

  @Override
  public void setRollbackOnly() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean getRollbackOnly() {
    return false;
  }
}
