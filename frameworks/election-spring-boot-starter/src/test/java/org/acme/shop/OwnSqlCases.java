package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.acme.shop.Model.Item;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program may repeat in an entity what its own SQL has written. That counts once, or fails. */
abstract class OwnSqlCases extends ShopCases {

  private final Shop.Safe safe;

  OwnSqlCases(Shop shop) {
    super(shop);
    safe = shop.application.getBean(Shop.Safe.class);
  }

  @BeforeEach
  void stockItem() {
    rival("insert into item (id) values (1)");
  }

  private Item item() {
    return find(Item.class, 1);
  }

  private void sellBySql() {
    entities.createQuery("update item set sold = sold + 1").executeUpdate();
  }

  private void assertSold(int count) {
    assertThat(rows("select sold from item")).containsExactly(String.valueOf(count));
  }

  @Test
  void bodyRepeatsItsUpdateInItsArgument() {
    Item held = item();
    rival("update item set sold = 3");

    till.run(
        () -> {
          sellBySql();
          held.sold++;
        });

    assertSold(4);
  }

  @Test
  void findLeavesAnArgumentAsItIsAndTheFlushKeepsTheOtherColumns() {
    Item held = item();

    till.run(
        () -> {
          entities.createQuery("update item set sold = sold + 1, secret = 'new'").executeUpdate();
          item().sold++;
          assertThat(held.sold).isOne();
        });

    assertThat(rows("select sold, secret from item")).containsExactly("1, new");
  }

  @Test
  void refreshShowsTheUpdateInAnArgument() {
    Item held = item();

    till.run(
        () -> {
          sellBySql();
          entities.refresh(held);
          held.sold++;
        });

    assertSold(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void firstFindSeesTheUpdateWhetherOrNotTheCallerHoldsTheEntity(boolean isHeld) {
    if (isHeld) {
      item();
    }

    till.run(
        () -> {
          sellBySql();
          item().sold++;
        });

    assertSold(2);
  }

  @Test
  void findAfterAQueryAndAnUpdateDoesNotCountItTwice() {
    item();
    Runnable sale =
        () -> {
          Item queried = query(Item.class, "from item").getFirst();
          sellBySql();
          item();
          queried.sold++;
        };

    assertRefused(Item.class, () -> till.run(sale));
    till.run(sale);

    assertSold(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void innerLockDoesNotCountTheUpdateOfAnOuterBodyTwice(boolean isNative) {
    Runnable update =
        isNative
            ? () -> entities.createNativeQuery("update item set sold = sold + 1").executeUpdate()
            : this::sellBySql;

    assertRefused(
        Item.class,
        () ->
            till.run(
                () -> {
                  Item item = item();
                  update.run();
                  safe.run(() -> item.sold++);
                }));
    till.run(
        () -> {
          Item item = item();
          update.run();
          entities.refresh(item);
          safe.run(() -> item.sold++);
        });

    assertSold(2);
  }

  @Test
  void innerLockSeesARivalsSaleAfterAQueryOfTheOuterBody() {
    till.run(
        () -> {
          Item item = query(Item.class, "from item").getFirst();
          query(Item.class, "from item");
          rival("update item set sold = 1");
          safe.run(() -> item.sold++);
        });

    assertSold(2);
  }

  @Test
  void unrelatedCallDoesNotCountTheCallersUpdateTwice() {
    Runnable sale =
        () -> {
          Item held = item();
          sellBySql();
          till.run(() -> {});
          held.sold++;
        };

    assertRefused(Item.class, () -> inTransaction(sale));
    till.run(() -> item().sold++);

    assertSold(1);
  }

  @Test
  void unrelatedCallDoesNotCountASecondUpdateTwiceAfterARefresh() {
    assertRefused(
        Item.class,
        () ->
            inTransaction(
                () -> {
                  Item held = item();
                  sellBySql();
                  entities.refresh(held);
                  sellBySql();
                  till.run(() -> {});
                  held.sold++;
                }));

    assertSold(0);
  }

  @Test
  void entityLoadedAfterTheCallersUpdateIsMadeCurrent() {
    rival("insert into item (id) values (2)");

    inTransaction(
        () -> {
          item();
          entities.createQuery("update item set sold = 1 where id = 1").executeUpdate();
          Item later = find(Item.class, 2);
          rival("update item set sold = 3 where id = 2");
          till.run(() -> {});
          later.sold++;
        });

    assertThat(rows("select sold from item order by id")).containsExactly("1", "4");
  }

  /**
   * The entity shows no trace of the reset, so keeping the row's value would lose it, where plain
   * Hibernate is right. Without the reset, plain Hibernate undoes the update.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callerThatChangesAnEntityAfterItsUpdateAndALockMustRefresh(boolean resets) {
    Runnable change =
        () -> {
          till.run(() -> {});
          if (resets) {
            item().sold = 0;
          }
          item().secret = "new";
        };

    assertRefused(
        Item.class,
        () ->
            inTransaction(
                () -> {
                  item();
                  sellBySql();
                  change.run();
                }));
    inTransaction(
        () -> {
          Item held = item();
          sellBySql();
          entities.refresh(held);
          change.run();
        });

    assertThat(rows("select sold, secret from item")).containsExactly(resets ? "0, new" : "1, new");
  }

  /** Two sales would show the same values, so Election cannot accept this one. */
  @Test
  void callerThatRepeatsTheSaleOfABodyWithItsOwnTransactionMustRefresh() {
    Runnable sale = () -> till.runApart(() -> item().sold++);

    assertRefused(
        Item.class,
        () ->
            inTransaction(
                () -> {
                  Item held = item();
                  sale.run();
                  held.sold++;
                }));
    inTransaction(
        () -> {
          Item held = item();
          sale.run();
          entities.refresh(held);
          assertThat(held.sold).isEqualTo(2);
        });

    assertSold(2);
  }
}
