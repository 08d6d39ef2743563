package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Exclusive;
import io.election.fixtures.servers.SqlServer;
import io.election.layers.JobBackend;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.persistence.Cacheable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.OptimisticLockException;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A locked call sees the current rows of the entities that its caller has loaded before. */
@Tag("long")
class HeldEntitiesTest {
  private static final String URL = "quarkus.datasource.jdbc.url";

  private static @Nullable SqlServer server;

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              root ->
                  root.addClasses(
                      JobBackend.class,
                      Shop.class,
                      Item.class,
                      Money.class,
                      Wallet.class,
                      Invoice.class,
                      Bestseller.class,
                      Letter.class))
          .setForcedDependencies(
              List.of(
                  Dependency.of("io.quarkus", "quarkus-hibernate-orm", Version.getVersion()),
                  Dependency.of("io.quarkus", "quarkus-jdbc-postgresql", Version.getVersion())))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .overrideConfigKey("quarkus.devservices.enabled", "false")
          .overrideConfigKey("quarkus.datasource.db-kind", "postgresql")
          .overrideConfigKey("quarkus.hibernate-orm.schema-management.strategy", "drop-and-create")
          .setBeforeAllCustomizer(HeldEntitiesTest::startServer)
          .setAfterAllCustomizer(HeldEntitiesTest::stopServer);

  @Entity(name = "Item")
  public static class Item {
    @Id long id;
    int stock;

    int left() {
      return stock;
    }

    boolean take() {
      if (stock == 0) {
        return false;
      }
      stock--;
      return true;
    }
  }

  @Embeddable
  public static class Money {
    int cents;
  }

  @Entity(name = "Wallet")
  public static class Wallet {
    @Id long id;
    @Embedded Money balance;
  }

  @Entity(name = "Invoice")
  public static class Invoice {
    @Id long id;
    @jakarta.persistence.Version int version;
    boolean paid;
  }

  @Entity(name = "Bestseller")
  @Cacheable
  public static class Bestseller {
    @Id long id;
    int sold;

    int sell() {
      return ++sold;
    }
  }

  @Entity(name = "Letter")
  public static class Letter {
    @Id long id;
    @Lob String body;
    @ElementCollection List<String> readers = new ArrayList<>();
  }

  @Singleton
  static class Shop {
    @Inject EntityManager entities;

    Item item(long id) {
      return entities.find(Item.class, id);
    }

    @Transactional
    void inTransaction(Runnable work) {
      work.run();
    }

    @ActivateRequestContext
    void inRequest(Runnable work) {
      work.run();
    }

    @Exclusive("stock")
    @Transactional
    boolean sell(long id) {
      return item(id).take();
    }

    @Exclusive("stock")
    int left(long id) {
      return item(id).left();
    }

    @Exclusive("stock")
    @Transactional
    <T> T locked(Supplier<T> body) {
      return body.get();
    }

    @Exclusive("stock")
    <T> T lockedWithoutATransaction(Supplier<T> body) {
      return body.get();
    }
  }

  @Inject Shop shop;
  @Inject EntityManager entities;
  @Inject EntityManagerFactory factory;

  private static void startServer() {
    try {
      server = SqlServer.start(SqlServer.Kind.POSTGRESQL);
      System.setProperty(URL, server.url());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void stopServer() {
    System.clearProperty(URL);
    if (server != null) {
      server.close();
    }
  }

  /** Commits past Hibernate, whose own statements would empty the second-level cache. */
  private static void rival(String sql) {
    try (Connection connection = DriverManager.getConnection(System.getProperty(URL));
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private void loadAndLoseOne(long id, int stock) {
    rival("insert into Item (id, stock) values (%d, %d)".formatted(id, stock));
    assertThat(shop.item(id).left()).isEqualTo(stock);
    rival("update Item set stock = stock - 1 where id = " + id);
  }

  @Test
  void allSalesCountAndTheLastItemSellsOnceInATransaction() {
    shop.inTransaction(
        () -> {
          loadAndLoseOne(1, 3);
          assertThat(shop.sell(1)).isTrue();
          loadAndLoseOne(2, 1);
          assertThat(shop.sell(2)).isFalse();
        });

    shop.inTransaction(() -> assertThat(shop.item(1).left()).isOne());
  }

  @Test
  void bodyWithoutATransactionSeesTheCurrentRowInItsRequestsSession() {
    shop.inRequest(
        () -> {
          loadAndLoseOne(3, 2);
          assertThat(shop.left(3)).isOne();
          assertThat(shop.sell(3)).isTrue();
          assertThat(shop.left(3)).isZero();
        });
  }

  @Test
  void sharedEmbeddableKeepsItsValue() {
    rival("insert into Wallet (id, cents) values (1, 500)");

    shop.inTransaction(
        () -> {
          Wallet copy = new Wallet();
          copy.id = 2;
          copy.balance = entities.find(Wallet.class, 1L).balance;
          entities.persist(copy);
          rival("update Wallet set cents = 900 where id = 1");
          assertThat(shop.locked(() -> entities.find(Wallet.class, 1L).balance.cents))
              .isEqualTo(900);
          assertThat(copy.balance.cents).isEqualTo(500);
        });

    shop.inTransaction(
        () -> assertThat(entities.find(Wallet.class, 2L).balance.cents).isEqualTo(500));
  }

  @Test
  void argumentWhoseRowIsDeletedIsRefusedAndALookupMissesIt() {
    rival("insert into Item (id, stock) values (4, 1)");
    Runnable work =
        () -> {
          Item held = shop.item(4);
          rival("delete from Item where id = 4");
          assertThat(shop.locked(() -> shop.item(4))).isNull();
          shop.locked(held::take);
        };

    assertThatThrownBy(() -> shop.inTransaction(work))
        .hasMessageContainingAll(Item.class.getName(), "only inside the lock");
    assertThat(shop.locked(() -> shop.item(4))).isNull();
  }

  @Test
  void invoiceThatTheCallerHasCheckedIsNotChargedTwice() {
    rival("insert into Invoice (id, version, paid) values (1, 0, false)");
    rival("insert into Item (id, stock) values (5, 1)");
    Supplier<Boolean> charge =
        () -> {
          boolean isCharged = shop.item(5).take();
          entities.find(Invoice.class, 1L).paid = true;
          return isCharged;
        };
    Runnable work =
        () -> {
          assertThat(entities.find(Invoice.class, 1L).paid).isFalse();
          rival("update Invoice set paid = true, version = 1");
          shop.locked(charge);
        };

    assertThatThrownBy(() -> shop.inTransaction(work))
        .isInstanceOf(OptimisticLockException.class)
        .hasMessageContainingAll(Invoice.class.getName(), "only inside the lock");
    assertThat(shop.locked(() -> entities.find(Invoice.class, 1L).paid)).isTrue();
    assertThat(shop.locked(() -> shop.item(5).left())).isOne();
  }

  @Test
  void bodyReadsPastTheSecondLevelCache() {
    Supplier<Bestseller> find = () -> entities.find(Bestseller.class, 1L);
    Supplier<Integer> cachedQuery =
        () ->
            entities
                .createQuery("select sold from Bestseller", Integer.class)
                .setHint("org.hibernate.cacheable", true)
                .getSingleResult();
    Runnable seesNoSale =
        () -> assertThat(List.of(find.get().sold, cachedQuery.get())).containsOnly(0);
    rival("insert into Bestseller (id, sold) values (1, 0)");
    shop.inTransaction(seesNoSale);
    rival("update Bestseller set sold = 10");
    shop.inTransaction(seesNoSale);

    assertThat(shop.locked(cachedQuery)).isEqualTo(10);
    assertThat(shop.locked(() -> find.get().sell())).isEqualTo(11);
    rival("update Bestseller set sold = 20");
    shop.inRequest(() -> assertThat(shop.lockedWithoutATransaction(find).sold).isEqualTo(20));
  }

  /** Only this application has Hibernate, so the test cannot be compiled against it. */
  @Test
  void statelessSessionInsertsACollectionWithoutALock() throws ReflectiveOperationException {
    Class<?> sessions = Class.forName("org.hibernate.SessionFactory");
    var insert = Class.forName("org.hibernate.StatelessSession").getMethod("insert", Object.class);
    Letter letter = new Letter();
    letter.id = 1;
    letter.readers.add("ada");
    Consumer<Object> work =
        session -> {
          try {
            insert.invoke(session, letter);
          } catch (ReflectiveOperationException failure) {
            throw new LinkageError("insert", failure);
          }
        };

    sessions
        .getMethod("inStatelessTransaction", Consumer.class)
        .invoke(factory.unwrap(sessions), work);

    shop.inTransaction(
        () -> assertThat(entities.find(Letter.class, 1L).readers).containsExactly("ada"));
  }

  @Test
  void entityWithALargeObjectIsCurrentInATransaction() {
    rival("insert into Letter (id, body) values (2, lo_from_bytea(0, 'old'))");

    shop.inTransaction(
        () -> {
          Letter held = entities.find(Letter.class, 2L);
          rival("update Letter set body = lo_from_bytea(0, 'new') where id = 2");
          assertThat(shop.locked(() -> held.body)).isEqualTo("new");
        });
  }

  /** PostgreSQL reads a large object only in a transaction, which this request never has. */
  @Test
  void entityThatHasGotALargeObjectIsCurrentInARequest() {
    rival("insert into Letter (id) values (3)");

    shop.inRequest(
        () -> {
          Letter held = entities.find(Letter.class, 3L);
          rival("update Letter set body = lo_from_bytea(0, 'new') where id = 3");
          assertThat(shop.lockedWithoutATransaction(() -> held.body)).isEqualTo("new");
        });
  }
}
