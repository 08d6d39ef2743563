package org.acme;

import io.election.api.Exclusive;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timer;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Cacheable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Version;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Locked calls whose callers hold entities of Hibernate. It prints one line for each case. */
@Singleton
@TransactionManagement(TransactionManagementType.BEAN)
public class HeldCases {

  @PersistenceContext EntityManager entities;
  @Inject StockSession rival;
  @Inject Till till;

  @Embeddable
  public static class Money {
    int cents;
  }

  @Entity(name = "Wallet")
  public static class Wallet {
    @Id int id;
    @Embedded Money balance;
  }

  @Entity(name = "Invoice")
  public static class Invoice {
    @Id int id;
    @Version int version;
    boolean paid;
  }

  @Entity(name = "Bestseller")
  @Cacheable
  public static class Bestseller {
    @Id int id;
    int sold;
  }

  @Entity(name = "Letter")
  public static class Letter {
    @Id int id;
    @Lob String body;
    @ElementCollection List<String> readers = new ArrayList<>();
  }

  @ApplicationScoped
  @Transactional
  public static class Till {
    @Exclusive("held")
    public Object locked(Supplier<Object> body) {
      return body.get();
    }

    public Object unlocked(Supplier<Object> body) {
      return body.get();
    }
  }

  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  void start(Timer timer) {
    timer.cancel();
    try {
      print("shared embeddable", this::shareAnEmbeddable);
      print("deleted argument", () -> till.unlocked(this::passADeletedWallet));
      print("deleted row, by id", () -> till.unlocked(this::findADeletedWallet));
      print("old version", () -> till.unlocked(this::chargeAPaidInvoice));
      print("old version, loaded inside", () -> till.locked(this::readInvoice));
      print("cache, no lock", this::fillCacheBeforeARivalsSales);
      print("cache", () -> till.locked(this::readThroughCache));
      print("stateless session, no lock", this::insertWithAStatelessSession);
      print("large object, no lock", () -> till.unlocked(this::readALetter));
      print("large object", () -> till.unlocked(this::passALetter));
    } finally {
      System.out.println("the sales are done");
    }
  }

  private Wallet holdWallet(int id) {
    rival.sql("INSERT INTO Wallet (id, cents) VALUES (" + id + ", 500)");
    return entities.find(Wallet.class, id);
  }

  private String shareAnEmbeddable() {
    Wallet copy = new Wallet();
    copy.id = 2;
    Object seen =
        till.unlocked(
            () -> {
              copy.balance = holdWallet(1).balance;
              entities.persist(copy);
              rival.sql("UPDATE Wallet SET cents = 900 WHERE id = 1");
              return till.locked(() -> entities.find(Wallet.class, 1).balance.cents);
            });
    int stored = rival.sql("SELECT cents FROM Wallet WHERE id = 2");
    return "original " + seen + ", copy " + copy.balance.cents + ", stored copy " + stored;
  }

  private Object passADeletedWallet() {
    Wallet held = holdWallet(3);
    rival.sql("DELETE FROM Wallet WHERE id = 3");
    return till.locked(() -> held.balance.cents);
  }

  private Object findADeletedWallet() {
    int id = holdWallet(4).id;
    rival.sql("DELETE FROM Wallet WHERE id = 4");
    return till.locked(() -> entities.find(Wallet.class, id));
  }

  private Object chargeAPaidInvoice() {
    rival.sql("INSERT INTO Invoice (id, version, paid) VALUES (1, 0, false)");
    rival.sql("INSERT INTO StockItem (id, sold) VALUES (1, 0)");
    Objects.requireNonNull(entities.find(Invoice.class, 1));
    rival.sql("UPDATE Invoice SET paid = true, version = 1");
    return till.locked(
        () -> {
          entities.find(StockItem.class, 1).sell();
          entities.find(Invoice.class, 1).paid = true;
          return "charged";
        });
  }

  private String readInvoice() {
    int charged = rival.sql("SELECT sold FROM StockItem");
    return "paid " + entities.find(Invoice.class, 1).paid + ", charged " + charged;
  }

  private Object fillCacheBeforeARivalsSales() {
    rival.sql("INSERT INTO Bestseller (id, sold) VALUES (1, 0)");
    till.unlocked(this::readThroughCache);
    rival.sql("UPDATE Bestseller SET sold = 10");
    return till.unlocked(this::readThroughCache);
  }

  private String readThroughCache() {
    int queried =
        entities
            .createQuery("SELECT b.sold FROM Bestseller b", Integer.class)
            .setHint("org.hibernate.cacheable", true)
            .getSingleResult();
    return "entity " + entities.find(Bestseller.class, 1).sold + ", query " + queried;
  }

  private String insertWithAStatelessSession() {
    Letter letter = new Letter();
    letter.id = 1;
    letter.readers.add("ada");
    till.unlocked(() -> insertStatelessly(letter));
    return rival.sql("SELECT count(*) FROM Letter_readers") + " reader";
  }

  /** Only WildFly has Hibernate, so this class cannot be compiled against it. */
  private Object insertStatelessly(Object entity) {
    try {
      Class<?> sessions = Class.forName("org.hibernate.SessionFactory");
      Class<?> stateless = Class.forName("org.hibernate.StatelessSession");
      Object factory = entities.getEntityManagerFactory().unwrap(sessions);
      Object session = sessions.getMethod("openStatelessSession").invoke(factory);
      try {
        return stateless.getMethod("insert", Object.class).invoke(session, entity);
      } finally {
        stateless.getMethod("close").invoke(session);
      }
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private Object readALetter() {
    rival.sql("INSERT INTO Letter (id, body) VALUES (2, lo_from_bytea(0, 'old'))");
    return entities.find(Letter.class, 2).body;
  }

  private Object passALetter() {
    Letter held = entities.find(Letter.class, 2);
    rival.sql("UPDATE Letter SET body = lo_from_bytea(0, 'new') WHERE id = 2");
    return till.locked(() -> held.body);
  }

  private static void print(String name, Supplier<Object> steps) {
    Object outcome;
    try {
      outcome = steps.get();
    } catch (RuntimeException failure) {
      Throwable cause = failure;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      outcome =
          cause
              .toString()
              .replaceFirst(
                  "[a-z.]*(\\w+): .* org.acme.HeldCases.(\\w+)\\b.* only inside the lock.*",
                  "$1 names $2 and the remedy");
    }
    System.out.println("<sale>" + name + ": " + outcome + "</sale>");
  }
}
