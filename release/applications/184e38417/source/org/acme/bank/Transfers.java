package org.acme.bank;

import io.election.api.Elections;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.LockNames;
import io.election.jdbc.JdbcFences;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Duration;
import org.hibernate.Session;
import org.springframework.transaction.support.TransactionTemplate;

/** Takes two keys in sorted order, and then begins its transaction. */
public class Transfers {

  private static final Duration WAIT = Duration.ofMinutes(1);

  private final Elections elections;
  private final JdbcFences fences;
  private final TransactionTemplate transaction;

  @PersistenceContext private EntityManager entities;

  public Transfers(Elections elections, JdbcFences fences, TransactionTemplate transaction) {
    this.elections = elections;
    this.fences = fences;
    this.transaction = transaction;
  }

  /** Returns what is left on the first account. */
  public long transfer(long from, long to, long amount) throws SQLException {
    return elections.callExclusively(
        LockNames.of("account", Math.min(from, to)),
        WAIT,
        () -> {
          Fence first = fences.raise(LeaderCall.current());
          return elections.callExclusively(
              LockNames.of("account", Math.max(from, to)),
              WAIT,
              () -> {
                Fence second = fences.raise(LeaderCall.current());
                return transaction.execute(open -> move(from, to, amount, first, second));
              });
        });
  }

  private long move(long from, long to, long amount, Fence first, Fence second) {
    Account source = entities.find(Account.class, from);
    source.balance -= amount;
    entities.find(Account.class, to).balance += amount;
    entities.flush();
    entities.unwrap(Session.class).doWork(first::check);
    entities.unwrap(Session.class).doWork(second::check);
    return source.balance;
  }
}
