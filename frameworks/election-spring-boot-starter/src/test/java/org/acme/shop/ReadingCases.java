package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.LockModeType;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.acme.shop.Model.Bill;
import org.acme.shop.Model.Clerk;
import org.acme.shop.Model.Item;
import org.acme.shop.Model.Letter;
import org.acme.shop.Model.Product;
import org.acme.shop.Model.Shelf;
import org.acme.shop.Model.Tally;
import org.acme.shop.Model.Tracked;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.envers.AuditReader;
import org.hibernate.envers.AuditReaderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.hibernate.SharedSessionCreator;
import org.springframework.transaction.support.TransactionTemplate;

/** Election reads the row of a held entity when the body gets it. */
abstract class ReadingCases extends ShopCases {
  private static final ThreadLocal<Shelf> CURRENT = new ThreadLocal<>();

  enum Way {
    ARGUMENT,
    ID,
    QUERY,
    ANOTHER_ENTITY,
    THREAD_LOCAL
  }

  record ChargeRecord(Bill bill) {}

  static final class ChargeCommand {
    private final Bill bill;

    ChargeCommand(Bill bill) {
      this.bill = bill;
    }
  }

  record Service(Map<String, Integer> prices, List<String> queue, Shelf shelf) {}

  static final class RemoteMap extends AbstractMap<String, Integer> {
    int requests;

    @Override
    public Set<Map.Entry<String, Integer>> entrySet() {
      requests++;
      return Set.of();
    }
  }

  interface Items extends JpaRepository<Item, Long> {
    @Modifying
    @Query("update item set sold = sold + 1")
    void sellAll();
  }

  ReadingCases(Shop shop) {
    super(shop);
  }

  private Shelf holdShelfThatARivalSellsFrom() {
    stockShelf();
    Shelf held = find(Shelf.class, 1);
    rival("update shelf set sold = 1");
    return held;
  }

  @ParameterizedTest
  @EnumSource
  void bothSalesCountAndTheCallerSeesThem(Way way) {
    Shelf held = holdShelfThatARivalSellsFrom();
    rival("insert into clerk (id, shelf_id) values (1, 1)");
    CURRENT.set(held);

    till.run(
        switch (way) {
          case ARGUMENT -> () -> held.sold++;
          case ID -> () -> find(Shelf.class, 1).sold++;
          case QUERY -> () -> query(Shelf.class, "from shelf").getFirst().sold++;
          case ANOTHER_ENTITY -> () -> find(Clerk.class, 1).shelf.sold++;
          case THREAD_LOCAL -> () -> CURRENT.get().sold++;
        });
    CURRENT.remove();

    assertThat(rows("select sold from shelf")).containsExactly("2");
    assertThat(held.sold).isEqualTo(2);
  }

  @Test
  void callerLoadsALazyListAndChangesItsEntityAfterTheCall() {
    Shelf held = holdShelfThatARivalSellsFrom();

    till.run(() -> find(Shelf.class, 1).sold++);

    assertThat(held.labels).containsExactly("new");
    inTransaction(() -> held.seen++);
    assertThat(rows("select sold, seen from shelf")).containsExactly("2, 1");
  }

  @Test
  void userThatRefersToTheOldEntityStaysManaged() {
    holdShelfThatARivalSellsFrom();
    rival("insert into clerk (id, shelf_id) values (1, 1)");
    rival("insert into clerk_roles (clerk_id, roles) values (1, 'admin')");
    Clerk user = find(Clerk.class, 1);

    till.run(() -> find(Shelf.class, 1).sold++);

    assertThat(user.roles).containsExactly("admin");
  }

  @Test
  void loopSeesTheRivalsChangeOfItsLastEntity() {
    rival("insert into item (id) values (1), (2), (3)");
    List<Item> items = query(Item.class, "from item order by id");
    rival("update item set sold = 1 where id = 3");

    items.forEach(item -> till.run(() -> item.sold++));

    assertThat(rows("select sold from item order by id")).containsExactly("1", "1", "2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void batchWithCommandObjectsChargesNoBillThatARivalHasPaid(boolean isRecord) {
    rival("insert into bill (id) select generate_series(1, 60)");
    List<Long> charged = new ArrayList<>();
    Consumer<Bill> charge =
        bill -> {
          if (!bill.paid) {
            charged.add(bill.id);
          }
        };

    for (Bill bill : query(Bill.class, "from bill order by id")) {
      if (bill.id == 21) {
        rival("update bill set paid = true");
      }
      if (isRecord) {
        till.accept(new ChargeRecord(bill), command -> charge.accept(command.bill()));
      } else {
        till.accept(new ChargeCommand(bill), command -> charge.accept(command.bill));
      }
    }

    assertThat(charged).hasSize(20);
  }

  @Test
  void searchOfTheArgumentsAsksNoRemoteMapAndSurvivesAListThatChanges() {
    Shelf held = holdShelfThatARivalSellsFrom();
    RemoteMap prices = new RemoteMap();
    List<String> queue = new ArrayList<>(List.of("first"));
    List<String> outdatedView = queue.subList(0, 1);
    queue.add("second");

    till.accept(new Service(prices, outdatedView, held), service -> service.shelf().sold++);

    assertThat(prices.requests).isZero();
    assertThat(rows("select sold from shelf")).containsExactly("2");
  }

  @Test
  void pageOfALargeRequestIsCurrent() {
    rival("insert into item (id) select generate_series(1, 1000)");
    Items items = repository(Items.class);
    assertThat(items.findAll()).hasSize(1_000);
    Page<Item> page = items.findAll(PageRequest.of(0, 50));
    rival("update item set sold = 1");

    till.accept(page, all -> all.forEach(item -> item.sold++));

    assertThat(rows("select sum(sold) from item")).containsExactly("1050");
  }

  @Test
  void formulaIsCurrentUnderADynamicUpdate() {
    rival("insert into tally (id) values (1)");
    Tally held = find(Tally.class, 1);
    rival("update tally set sold = 1, seen = 5");

    till.run(
        () -> {
          assertThat(held.twice).isEqualTo(2);
          held.sold++;
        });

    assertThat(rows("select sold, seen from tally")).containsExactly("2, 5");
  }

  @Test
  void entityWithALargeObjectIsReadOutsideATransaction() {
    Letter letter = new Letter();
    letter.id = 1;
    letter.body = "hello";
    persist(letter);
    nextRequest();
    Letter held = find(Letter.class, 1);

    assertThat(till.call(() -> "ran")).isEqualTo("ran");
    assertThat(held.body).isEqualTo("hello");
  }

  @Test
  void twoCallsOnAnEntityOfEnversBothCount() {
    rival("insert into tracked (id) values (1)");

    till.run(() -> find(Tracked.class, 1).sold++);
    till.run(() -> find(Tracked.class, 1).sold++);

    assertThat(rows("select sold from tracked_aud order by rev")).containsExactly("1", "2");
  }

  @Test
  void revisionOfEnversKeepsItsValuesAndCanBeRestored() {
    Tracked tracked = new Tracked();
    tracked.id = 1;
    tracked.tags.add("first");
    persist(tracked);
    inTransaction(() -> tracked.sold = 2);
    nextRequest();
    Tracked revision =
        fromTransaction(
            () -> {
              AuditReader audit = AuditReaderFactory.get(entities);
              Tracked first =
                  audit.find(Tracked.class, 1L, audit.getRevisions(Tracked.class, 1L).getFirst());
              assertThat(first.tags).containsExactly("first");
              return first;
            });

    till.run(() -> find(Tracked.class, 1).sold = revision.sold);

    assertThat(rows("select sold from tracked")).containsExactly("0");
  }

  @Test
  void callRunsWhenSpringHasBoundOnlyAStatelessSession() {
    endRequest();
    rival("insert into item (id) values (1)");
    StatelessSession stateless =
        SharedSessionCreator.createSharedStatelessSession(factory.unwrap(SessionFactory.class));
    var manager = new JdbcTransactionManager(shop.application.getBean(DataSource.class));

    new TransactionTemplate(manager)
        .executeWithoutResult(
            _ -> {
              assertThat(stateless.get(Item.class, 1L).sold).isZero();
              rival("update item set sold = 1");
              till.runWithoutATransaction(
                  () -> {
                    Item item = stateless.get(Item.class, 1L);
                    item.sold++;
                    stateless.update(item);
                  });
            });

    assertThat(rows("select sold from item")).containsExactly("2");
  }

  @Test
  void proxyOfASubclassIsCurrentInBothTables() {
    rival("insert into product (id, code) values (1, 'a'); insert into download (id) values (1)");
    Product proxy = entities.getReference(Product.class, 1L);
    inTransaction(proxy::sell);
    rival("update product set sold = 2; update download set licences = 2");

    till.run(proxy::sell);

    assertThat(rows("select sold, licences from product natural join download"))
        .containsExactly("3, 3");
  }

  @Test
  @SuppressWarnings("deprecation") // Hibernate 7.1 lacks the method that replaces it.
  void naturalIdGivesACurrentEntityOfALargeRequest() {
    rival("insert into product (id, code) select n, 'p' || n from generate_series(1, 1000) n");
    assertThat(query(Product.class, "from product")).hasSize(1_000);
    rival("update product set sold = 1");

    till.run(
        () -> entities.unwrap(Session.class).bySimpleNaturalId(Product.class).load("p7").sell());

    assertThat(rows("select sold from product where id = 7")).containsExactly("2");
  }

  @Test
  void repositoryFindsWhatTheBodysOwnUpdateHasWritten() {
    rival("insert into item (id) values (1)");
    Items items = repository(Items.class);
    assertThat(items.findById(1L)).isPresent();
    rival("update item set sold = 1");

    till.run(
        () -> {
          items.sellAll();
          items.findById(1L).orElseThrow().sold++;
        });

    assertThat(rows("select sold from item")).containsExactly("3");
  }

  @Test
  void bodyThatAlsoLocksAndRefreshesTheRowCountsEachSale() {
    Shelf held = holdShelfThatARivalSellsFrom();

    till.run(() -> entities.find(Shelf.class, 1L, LockModeType.PESSIMISTIC_WRITE).sold++);
    rival("update shelf set sold = sold + 1");
    till.run(
        () -> {
          entities.refresh(held);
          held.sold++;
        });

    assertThat(rows("select sold from shelf")).containsExactly("4");
  }
}
