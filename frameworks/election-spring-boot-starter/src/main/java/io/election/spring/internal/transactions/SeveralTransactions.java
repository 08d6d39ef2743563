package io.election.spring.internal.transactions;

import io.election.framework.calls.internal.OuterTransactions;
import io.election.tasks.internal.calls.TransactionEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tells the end of a thread's transactions on several data sources (rule O7). Spring accepts a
 * callback only for the innermost transaction, so each one gets its callback when it begins. Loaded
 * only where {@code spring-jdbc} is. Safe for use by any thread.
 */
public final class SeveralTransactions {
  private record Followed(long number, TransactionEnd end) {}

  /** The key is the connection holder, which lasts for one transaction. */
  private final Map<Object, Followed> followed = new ConcurrentHashMap<>();

  private final AtomicLong begun = new AtomicLong();
  private final AtomicBoolean listens = new AtomicBoolean();

  /** Follows the transactions of all managers from now on, if the application has several. */
  public void listen(ListableBeanFactory beans) {
    String[] names =
        BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
            beans, PlatformTransactionManager.class, false, false);
    if (names.length < 2 || listens.getAndSet(true)) {
      return;
    }
    for (String name : names) {
      if (beans.getBean(name) instanceof ConfigurableTransactionManager manager) {
        SpringTransactionHook.dataSourceOf(manager).ifPresent(own -> listen(manager, own));
      }
    }
  }

  private void listen(ConfigurableTransactionManager manager, Object database) {
    // A copy, since another thread may be reading the list.
    List<TransactionExecutionListener> listeners =
        new ArrayList<>(manager.getTransactionExecutionListeners());
    listeners.add(
        new TransactionExecutionListener() {
          @Override
          public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            Object holder = TransactionSynchronizationManager.getResource(database);
            if (failure == null
                && holder != null
                && transaction.isNewTransaction()
                && SpringTransactionEnd.isAhead()) {
              follow(holder);
            }
          }
        });
    manager.setTransactionExecutionListeners(listeners);
  }

  private void follow(Object holder) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    followed.put(holder, new Followed(begun.incrementAndGet(), TransactionEnd.after(end)));
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            followed.remove(holder);
            end.complete(null);
          }
        });
  }

  /** Refuses a call if the thread has several transactions, and the end of one cannot be seen. */
  public void requireFollowed(String lock, String call) {
    List<Object> open = JdbcTransactions.open();
    if (open.size() > 1 && !followed.keySet().containsAll(open)) {
      throw OuterTransactions.refusal(
          call,
          "its caller has transactions on several data sources, and the manager of one is no bean, so the lock "
              + lock
              + " could end before a commit",
          "declare each transaction manager as a bean");
    }
  }

  /** Returns the end of the thread's outermost transaction; empty unless it has several. */
  public Optional<CompletionStage<Void>> end() {
    List<Object> open = JdbcTransactions.open();
    return open.size() < 2
        ? Optional.empty()
        : open.stream()
            .map(followed::get)
            .filter(Objects::nonNull)
            .min(Comparator.comparingLong(Followed::number))
            .map(Followed::end);
  }
}
