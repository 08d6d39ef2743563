package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.acme.shop.Model.Book;
import org.acme.shop.Model.Crate;
import org.acme.shop.Model.Item;
import org.acme.shop.Model.Member;
import org.acme.shop.Model.Shelf;
import org.hibernate.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock keeps what the caller has done with a loaded collection. */
abstract class CollectionCases extends ShopCases {

  CollectionCases(Shop shop) {
    super(shop);
  }

  private Shelf holdShelf() {
    stockShelf();
    Shelf held = find(Shelf.class, 1);
    assertThat(held.books).hasSize(2);
    return held;
  }

  private Shelf holdShelfWithTheLastBookFirst() {
    Shelf held = holdShelf();
    held.books.sort(Comparator.comparingLong(book -> -book.id));
    return held;
  }

  @Test
  void bodySeesTheCallersSortAlsoAfterAFlush() {
    Shelf held = holdShelfWithTheLastBookFirst();

    for (int call = 0; call < 2; call++) {
      assertThat(till.call(() -> held.books.getFirst().id)).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void loopOverASortedListVisitsEachElementOnce(boolean isRelated) {
    List<Long> visited = new ArrayList<>();

    for (Book book : holdShelfWithTheLastBookFirst().books) {
      till.run(isRelated ? () -> book.paid = true : () -> {});
      visited.add(book.id);
    }

    assertThat(visited).containsExactly(2L, 1L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void unrelatedCallChangesNoListUnderTheCallersLoop(int step) {
    Shelf held = holdShelf();
    List<Long> visited = new ArrayList<>();

    for (int i = 0; i < held.books.size(); i++) {
      visited.add(held.books.get(i).id);
      held.seen += step;
      rival("delete from book where id = 1; update shelf set sold = sold + 1");
      till.run(() -> {});
    }

    assertThat(visited).containsExactly(1L, 2L);
    assertThat(rows("select sold, seen from shelf")).containsExactly("2, " + 2 * step);
    assertThat(till.call(() -> held.books.size())).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void childThatTheCallerHasSavedIsAttachedOnce(boolean isMerged) {
    Shelf held = holdShelf();
    Book book = new Book();
    book.id = 3;
    book.shelf = held;
    Book saved = isMerged ? fromTransaction(() -> entities.merge(book)) : book;
    if (!isMerged) {
      persist(book);
    }
    rival("insert into book (id, shelf_id) values (4, 1)");

    till.run(() -> held.books.add(saved));

    assertThat(held.books).map(each -> each.id).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
  }

  @Test
  void bodySeesTheChildThatAnEarlierBodyHasSaved() {
    Shelf held = holdShelf();
    Book book = new Book();
    book.id = 3;
    book.shelf = held;

    till.run(() -> entities.persist(book));

    assertThat(till.call(() -> held.books.size())).isEqualTo(3);
  }

  private Crate holdCrate(boolean isFiltered) {
    rival("insert into crate values (1)");
    rival("insert into bottle (id, filled, crate_id) values (1, true, 1), (2, false, 1)");
    filter(isFiltered);
    Crate held = find(Crate.class, 1);
    assertThat(held.bottles).hasSize(isFiltered ? 1 : 2);
    return held;
  }

  private void filter(boolean isOn) {
    if (isOn) {
      entities.unwrap(Session.class).enableFilter("full");
    } else {
      entities.unwrap(Session.class).disableFilter("full");
    }
  }

  @Test
  void bodyDeletesNoRowThatAFilterHasHiddenAtTheLoad() {
    Crate held = holdCrate(true);
    filter(false);

    till.run(() -> held.bottles.clear());

    assertThat(rows("select id from bottle")).containsExactly("2");
  }

  @Test
  void laterFilterRemovesNoElement() {
    Crate held = holdCrate(false);
    filter(true);

    assertThat(till.call(() -> held.bottles.size())).isEqualTo(2);
  }

  @Test
  void collectionIsCurrentUnderTheFilterOfItsLoad() {
    Crate held = holdCrate(true);
    rival("insert into bottle (id, filled, crate_id) values (3, true, 1)");

    assertThat(till.call(() -> held.bottles.size())).isEqualTo(2);
  }

  private Member holdMember() {
    rival(
        """
        insert into item (id) values (1), (2);
        insert into member (id) values (1);
        insert into member_tags (member_id, tags) values (1, 'old');
        insert into member_points (member_id, points_key, points) values (1, 'a', 1), (1, 'b', 1)""");
    return find(Member.class, 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void setsAndMapsKeepTheElementsOfCallerAndRival(boolean isRelated) {
    Member held = holdMember();
    held.tags.add("caller");
    held.gifts.add(find(Item.class, 1));
    held.points.put("caller", 2);
    held.points.remove("a");
    rival(
        """
        insert into member_tags (member_id, tags) values (1, 'rival');
        insert into member_item (member_id, gifts_id) values (1, 2);
        update member_points set points = 7 where points_key = 'b'""");

    till.run(isRelated ? () -> held.seen++ : () -> {});

    assertThat(rows("select tags from member_tags"))
        .containsExactlyInAnyOrder("old", "caller", "rival");
    assertThat(rows("select gifts_id from member_item")).containsExactlyInAnyOrder("1", "2");
    assertThat(rows("select points_key, points from member_points"))
        .containsExactlyInAnyOrder("b, 7", "caller, 2");
  }

  @Test
  void equalChangesOfOneEntryAreNotCountedAsOne() {
    Member held = holdMember();
    held.points.merge("a", 1, Integer::sum);
    rival("update member_points set points = 2 where points_key = 'a'");

    assertRefused(Member.class, () -> till.run(() -> held.points.merge("a", 1, Integer::sum)));
  }
}
