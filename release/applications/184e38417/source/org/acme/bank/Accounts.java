package org.acme.bank;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderCall;
import io.election.api.LockEach;
import io.election.api.LockKey;
import io.election.api.WaitAtMost;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import org.springframework.transaction.annotation.Transactional;

/** Each account has a lock of its own. */
public class Accounts {

  public record Shop(String city) {}

  /** The key of a payment is two properties, one of them nested. */
  public record Payment(Shop shop, int order) {}

  @PersistenceContext private EntityManager entities;

  @Exclusive("account")
  @WaitAtMost("60s")
  @Fenced
  @Transactional
  public void deposit(@LockKey long id, long amount, Runnable meanwhile) {
    Account account = entities.find(Account.class, id);
    if (account == null) {
      account = new Account();
      account.id = id;
      entities.persist(account);
    }
    long token = LeaderCall.current().token();
    if (token < account.token) {
      throw new IllegalStateException("the token of account " + id + " has fallen to " + token);
    }
    account.token = token;
    account.balance += amount;
    meanwhile.run();
  }

  @Exclusive("account")
  @WaitAtMost("60s")
  @Fenced
  @Transactional
  public void transfer(@LockEach long from, @LockEach long to, long amount, Runnable meanwhile) {
    entities.find(Account.class, from).balance -= amount;
    entities.find(Account.class, to).balance += amount;
    meanwhile.run();
  }

  @Exclusive("account")
  @WaitAtMost("0s")
  @Fenced
  @Transactional
  public long total(@LockEach List<Long> ids) {
    return ids.stream().mapToLong(id -> entities.find(Account.class, id).balance).sum();
  }

  /** Holds the entity of an account in an open transaction, without its lock. */
  @Transactional
  public long hold(long id, Runnable meanwhile) {
    Account account = entities.find(Account.class, id);
    meanwhile.run();
    return account.balance;
  }

  @Exclusive("account")
  @WaitAtMost("0s")
  public long look(@LockKey long id) {
    return id;
  }

  @Exclusive("payment")
  @WaitAtMost("60s")
  @Fenced
  @Transactional
  public long pay(@LockKey({"shop.city", "order"}) Payment payment, Runnable meanwhile) {
    meanwhile.run();
    return LeaderCall.current().token();
  }
}
