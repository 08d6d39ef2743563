package org.acme;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderScheduler;
import io.election.api.LockEach;
import io.election.api.LockKey;
import io.election.api.WaitAtMost;
import io.election.benchmarks.Balances;
import io.election.benchmarks.LockLoad;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * Takes the locks through a bean, in a framework's transaction if there are several.
 *
 * @param database gives the connection of the current transaction
 */
public record AnnotatedLocks(
    Accounts accounts,
    Consumer<Runnable> transactions,
    LeaderScheduler scheduler,
    DataSource database)
    implements LockLoad.Locks {

  /** Each framework makes a subclass its bean. */
  public abstract static class Accounts {

    @Exclusive("account")
    public void touch(@LockKey long account) {}

    @Exclusive("stock")
    @WaitAtMost("2m")
    public void sell(Runnable task) {
      task.run();
    }

    @Exclusive("account")
    @WaitAtMost("10m")
    public void book(@LockKey long account, Runnable task) {
      task.run();
    }

    @Exclusive("account")
    public void close(@LockEach List<Long> accounts, Runnable task) {
      task.run();
    }

    @Exclusive("account")
    @WaitAtMost("2m")
    @Fenced
    @Transactional
    public void transferWithKeys(@LockEach long from, @LockEach long to, Runnable statements) {
      statements.run();
    }

    @Transactional
    public void transferWithRowLocks(Runnable statements) {
      statements.run();
    }
  }

  @Override
  public void callWithKey(long key) {
    accounts.touch(key);
  }

  @Override
  public void callBusy(Runnable task) {
    accounts.sell(task);
  }

  @Override
  public void holdKeys(long first, BooleanSupplier goesOn) {
    transactions.accept(
        () -> {
          long key = first;
          do {
            accounts.touch(key++);
          } while (goesOn.getAsBoolean());
        });
  }

  @Override
  public void callWithHotKey(Runnable task) {
    accounts.book(0, task);
  }

  @Override
  public void callWithKeys(List<Long> keys, Runnable task) {
    accounts.close(keys, task);
  }

  @Override
  public void transferWithKeys(long from, long to) {
    accounts.transferWithKeys(from, to, () -> transfer(from, to, false));
  }

  @Override
  public void transferWithRowLocks(long from, long to) {
    accounts.transferWithRowLocks(() -> transfer(from, to, true));
  }

  private void transfer(long from, long to, boolean locksRows) {
    try (Connection connection = database.getConnection()) {
      Balances.transfer(connection, from, to, locksRows);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void schedule(Runnable task) {
    scheduler
        .job("report")
        .election(LockLoad.ELECTION)
        .fixedRate(Duration.ofSeconds(1))
        .schedule(task);
  }
}
