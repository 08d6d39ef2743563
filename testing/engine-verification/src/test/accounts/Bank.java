package org.acme;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LockKey;
import io.election.api.WaitAtMost;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.acme.Teller.Order;

/** Each deposit adds one to a balance, and one row to the table {@code deposit}. */
public abstract class Bank {

  @PersistenceContext EntityManager jpa;

  @Exclusive("account")
  @WaitAtMost("2m")
  @Fenced
  @Transactional
  public void deposit(@LockKey long account, Order order) {
    add(order);
  }

  @Exclusive("account")
  @WaitAtMost("1ms")
  public void look(@LockKey long account) {}

  @Exclusive("account")
  @WaitAtMost("2m")
  @Transactional
  public void depositWithoutFence(@LockKey("account") Order order) {
    add(order);
  }

  @Transactional
  public void depositWithoutLock(Order order) {
    add(order);
  }

  private void add(Order order) {
    order.reach("BEGUN");
    Account account = jpa.find(Account.class, order.account());
    order.reach("READ");
    jpa.createNativeQuery("insert into deposit values (?1, ?2)")
        .setParameter(1, order.id())
        .setParameter(2, order.account())
        .executeUpdate();
    account.balance++;
    if (order.step().equals("FLUSHED")) {
      jpa.flush();
      order.reach("FLUSHED");
    }
    account.beforeUpdate = () -> order.reach("COMMITTING");
  }
}
