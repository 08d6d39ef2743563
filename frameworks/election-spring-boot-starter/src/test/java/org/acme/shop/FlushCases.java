package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.acme.shop.Model.Item;
import org.acme.shop.Model.Stamped;
import org.junit.jupiter.api.Test;

/**
 * Before a flush writes an entity from before the lock, Election reads it once more and keeps the
 * columns of others. The time of an audit, which all sides set, is no conflict.
 */
abstract class FlushCases extends ShopCases {

  FlushCases(Shop shop) {
    super(shop);
  }

  private Stamped holdStamped() {
    rival("insert into stamped (id, changed) values (1, '2020-01-01')");
    return find(Stamped.class, 1);
  }

  private void assertSoldAndSeen(String expected) {
    assertThat(rows("select sold, seen from stamped")).containsExactly(expected);
  }

  @Test
  void rivalsSaleBeforeTheLockCounts() {
    Stamped held = holdStamped();
    rival("update stamped set sold = 1, changed = now()");

    till.run(() -> held.sold++);

    assertSoldAndSeen("2, 0");
  }

  @Test
  void callersEarlierSaveAndTheRivalsSaleBothStay() {
    Stamped held = holdStamped();
    inTransaction(() -> held.seen++);
    rival("update stamped set sold = 1, changed = now()");

    till.run(() -> held.sold++);

    assertSoldAndSeen("2, 1");
  }

  @Test
  void bodysOwnUpdateStatementStays() {
    Stamped held = holdStamped();

    till.run(
        () -> {
          entities
              .createQuery("update stamped set seen = seen + 1, changed = instant")
              .executeUpdate();
          held.sold++;
        });

    assertSoldAndSeen("1, 1");
  }

  @Test
  void columnThatARivalWritesDuringTheBodyStays() {
    Stamped held = holdStamped();

    till.run(
        () -> {
          held.sold++;
          rival("update stamped set seen = 1, changed = now()");
        });

    assertSoldAndSeen("1, 1");
  }

  /** Hibernate runs the audit before it finds that the query needs no flush. */
  @Test
  void columnThatARivalWritesAfterAQueryOfAnotherTableStays() {
    Stamped held = holdStamped();

    till.run(
        () -> {
          held.sold++;
          query(Item.class, "from item");
          rival("update stamped set seen = 1, changed = now()");
        });

    assertSoldAndSeen("1, 1");
  }

  @Test
  void queriesOfAnotherTableDoNotEachReadAChangedEntity() {
    Stamped held = holdStamped();
    List<String> statements = shop.unit().statements;

    till.run(
        () -> {
          held.sold++;
          query(Item.class, "from item");
          statements.clear();
          query(Item.class, "from item");
          assertThat(statements).hasSize(1);
        });

    assertSoldAndSeen("1, 0");
  }

  @Test
  void bodyThatWouldOverwriteARivalsWriteOfTheSameColumnFails() {
    Stamped held = holdStamped();
    Runnable sale =
        () -> {
          held.sold++;
          rival("update stamped set sold = 5, changed = now()");
        };

    assertRefused(Stamped.class, () -> till.run(sale));
    till.run(() -> find(Stamped.class, 1).sold++);

    assertSoldAndSeen("6, 0");
  }

  @Test
  void callersLaterChangeKeepsTheSaleOfABodyWithItsOwnTransaction() {
    inTransaction(
        () -> {
          Stamped held = holdStamped();
          till.runApart(() -> find(Stamped.class, 1).sold++);
          held.seen++;
        });

    assertSoldAndSeen("1, 1");
  }
}
