package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.acme.shop.Model.Bin;
import org.acme.shop.Model.Book;
import org.acme.shop.Model.Cart;
import org.acme.shop.Model.Desk;
import org.acme.shop.Model.Document;
import org.acme.shop.Model.Item;
import org.acme.shop.Model.Line;
import org.acme.shop.Model.Money;
import org.acme.shop.Model.Papers;
import org.acme.shop.Model.Part;
import org.acme.shop.Model.Place;
import org.acme.shop.Model.Shelf;
import org.acme.shop.Model.Size;
import org.acme.shop.Model.Slot;
import org.acme.shop.Model.Tracked;
import org.acme.shop.Model.Wallet;
import org.junit.jupiter.api.Test;

/**
 * Election assigns changed values only to an entity's own attributes and collections. A later
 * change of an object that it has replaced fails the transaction.
 */
abstract class AssignmentCases extends ShopCases {

  AssignmentCases(Shop shop) {
    super(shop);
  }

  private Wallet newWallet(long id) {
    Wallet wallet = new Wallet();
    wallet.id = id;
    return wallet;
  }

  private Papers persistPapers(String... slots) {
    Papers papers = new Papers();
    papers.id = 1;
    Stream.of(slots).map(Slot::new).forEach(papers.slots::add);
    persist(papers);
    return papers;
  }

  private Cart holdCartWithTwoLines() {
    rival("insert into cart (id) values (1)");
    rival("insert into line (quantity, cart_id) values (1, 1), (2, 1)");
    Cart held = find(Cart.class, 1);
    assertThat(held.lines).hasSize(2);
    return held;
  }

  @Test
  void recordIsReplaced() {
    rival("insert into wallet (id) values (1)");
    Wallet held = find(Wallet.class, 1);
    rival("update wallet set width = 1");

    till.run(() -> held.size = new Size(held.size.width() + 1, 0));

    assertThat(rows("select width from wallet")).containsExactly("2");
  }

  @Test
  void constantKeepsItsValue() {
    persist(newWallet(1));
    rival("update wallet set cents = 5000");

    till.run(() -> assertThat(find(Wallet.class, 1).balance.cents()).isEqualTo(5_000));
    persist(newWallet(2));

    assertThat(Money.ZERO.cents()).isZero();
    assertThat(rows("select cents from wallet order by id")).containsExactly("5000", "0");
  }

  @Test
  void valueObjectThatAnotherEntitySharesKeepsItsValue() {
    rival("insert into wallet (id, cents) values (1, 500)");

    inTransaction(
        () -> {
          Wallet copy = newWallet(2);
          copy.balance = find(Wallet.class, 1).balance;
          entities.persist(copy);
          rival("update wallet set cents = 700");
          till.run(() -> {});
        });

    assertThat(rows("select cents from wallet order by id")).containsExactly("700", "500");
  }

  @Test
  void quotedPriceKeepsItsValue() {
    rival("insert into wallet (id, cents) values (1, 500)");
    Money quote = find(Wallet.class, 1).balance;
    rival("update wallet set cents = 900");

    assertThat(till.call(quote::cents)).isEqualTo(500);
  }

  @Test
  void bodysChangeOfAReplacedEmbeddableFails() {
    rival("insert into desk (id, name) values (1, 'a')");
    Slot slot = find(Desk.class, 1).slot;
    rival("update desk set used = 1");

    assertThat(assertRefused(Desk.class, () -> till.run(() -> slot.used++)))
        .hasStackTraceContaining("Desk.slot would be lost");
    till.run(() -> find(Desk.class, 1).slot.used++);

    assertThat(rows("select used from desk")).containsExactly("2");
  }

  @Test
  void callersChangeOfAReplacedEmbeddableFails() {
    rival("insert into desk (id, name) values (1, 'a')");
    Slot slot = find(Desk.class, 1).slot;
    rival("update desk set used = 1");
    till.run(() -> {});

    assertRefused(Desk.class, () -> inTransaction(() -> slot.name = "b"));
    till.run(() -> find(Desk.class, 1).slot.name = "b");

    assertThat(rows("select name, used from desk")).containsExactly("b, 1");
  }

  @Test
  void changeOfAReplacedElementFails() {
    persistPapers("a", "b");
    nextRequest();
    Slot second = find(Papers.class, 1).slots.get(1);
    rival("update papers_slots set used = 1 where name = 'a'");

    assertRefused(Papers.class, () -> till.run(() -> second.used++));
    till.run(() -> find(Papers.class, 1).slots.get(1).used++);

    assertThat(rows("select name, used from papers_slots")).containsOnly("a, 1", "b, 1");
  }

  @Test
  void changeOfAReplacedJsonObjectFails() {
    persistPapers();
    nextRequest();
    Document document = find(Papers.class, 1).document;
    rival("update papers set document = '{\"count\": 1, \"notes\": []}'");

    assertRefused(Papers.class, () -> till.run(() -> document.notes.add("own")));
    till.run(() -> find(Papers.class, 1).document.notes.add("own"));

    assertThat(rows("select document ->> 'count', document -> 'notes' ->> 0 from papers"))
        .containsExactly("1, own");
  }

  @Test
  void jsonAndArraysOfAnArgumentAreCurrent() {
    Papers held = persistPapers();
    rival(
        """
        update papers
        set document = '{"count": 1, "notes": []}', counts = '{"a": 1}', words = '{rival}'""");

    till.run(
        () -> {
          held.document.count++;
          held.counts.merge("a", 1, Integer::sum);
          held.words.add("own");
        });

    assertThat(rows("select document ->> 'count', counts ->> 'a', words::text from papers"))
        .containsExactly("2, 2, {rival,own}");
  }

  @Test
  void elementsOfAnArgumentAreCurrent() {
    Papers held = persistPapers("a");
    rival("update papers_slots set used = 1");
    rival("insert into papers_slots (papers_id, slots_order, name) values (1, 1, 'rival')");

    till.run(() -> held.slots.getFirst().used++);

    assertThat(rows("select name, used from papers_slots")).containsOnly("a, 2", "rival, 0");
  }

  @Test
  void setFindsAnElementWhoseHashHasChanged() {
    rival("insert into cart (id) values (1); insert into part (id, cart_id) values (1, 1)");
    assertThat(find(Cart.class, 1).parts).hasSize(1);
    rival("update part set quantity = 2");

    till.run(() -> find(Cart.class, 1).parts.remove(find(Part.class, 1)));

    assertThat(rows("select id from part")).isEmpty();
  }

  @Test
  void bodyAddsAndRemovesChildrenBesideThoseOfARival() {
    Cart held = holdCartWithTwoLines();
    rival("delete from line where quantity = 1");
    rival("insert into line (quantity, cart_id) values (3, 1)");

    till.run(
        () -> {
          held.remove(2);
          held.add(4);
        });

    assertThat(rows("select quantity from line")).containsExactlyInAnyOrder("3", "4");
  }

  @Test
  void bodyRemovesAChildAndThenFlushesQueriesAndClears() {
    Cart held = holdCartWithTwoLines();
    rival("update line set quantity = 3 where quantity = 2");
    rival("insert into line (quantity, cart_id) values (4, 1)");

    till.run(
        () -> {
          held.remove(1);
          entities.flush();
          assertThat(query(Line.class, "from line")).hasSize(2);
          entities.clear();
          find(Cart.class, 1).code = "done";
        });

    assertThat(rows("select quantity, code from line, cart"))
        .containsExactlyInAnyOrder("3, done", "4, done");
  }

  @Test
  void manyToManyOfACompositeKeyKeepsTheRivalsElement() {
    rival("insert into item (id) values (1), (2), (3)");
    Bin held = new Bin();
    held.place = new Place(1, 1);
    held.items.add(find(Item.class, 1));
    persist(held);
    rival("update bin_item set items_id = 2");

    till.run(() -> held.items.add(find(Item.class, held.items.iterator().next().id + 1)));

    assertThat(rows("select items_id from bin_item")).containsExactlyInAnyOrder("2", "3");
  }

  @Test
  void enversRecordsOnlyTheChangesOfTheBody() {
    Tracked held = new Tracked();
    held.id = 1;
    held.tags.add("first");
    persist(held);
    rival("update tracked set sold = 1, seen = 1");
    rival("insert into tracked_tags (tracked_id, tags) values (1, 'rival')");

    till.run(
        () -> {
          held.sold++;
          held.tags.add("own");
        });
    till.run(() -> {});

    assertThat(rows("select sold, sold_mod, seen, seen_mod from tracked_aud where revtype = 1"))
        .containsExactly("2, true, 1, false");
    assertThat(rows("select tags from tracked_tags_aud")).containsExactlyInAnyOrder("first", "own");
  }

  /** The list's own iterator throws, so the failure cannot name the entity. */
  @Test
  void loopOverAListThatARivalExtendsFailsUnlessItTakesACopy() {
    stockShelf();
    List<Book> books = find(Shelf.class, 1).books;
    Consumer<Book> pay =
        book -> {
          rival("insert into book (id, shelf_id) select max(id) + 1, 1 from book");
          till.run(() -> book.paid = true);
        };

    assertThatThrownBy(() -> books.forEach(pay))
        .isInstanceOf(ConcurrentModificationException.class);
    List.copyOf(books).forEach(pay);

    assertThat(rows("select id from book where paid")).containsExactlyInAnyOrder("1", "2", "3");
  }
}
