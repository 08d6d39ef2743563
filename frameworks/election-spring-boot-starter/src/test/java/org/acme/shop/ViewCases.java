package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityGraph;
import java.util.function.Consumer;
import org.acme.shop.Model.Book;
import org.acme.shop.Model.Cart;
import org.acme.shop.Model.Item;
import org.acme.shop.Model.Shelf;
import org.hibernate.jpa.HibernateHints;
import org.junit.jupiter.api.Test;

/**
 * A read-only entity or a fetched list is the caller's own view. A lookup sees it complete until
 * the body ends. As an argument, it is refused if it differs from its rows.
 */
abstract class ViewCases extends ShopCases {

  ViewCases(Shop shop) {
    super(shop);
  }

  private Item holdReadOnlyItem() {
    rival("insert into item (id, secret) values (1, '4111')");
    return fromTransaction(
        () ->
            entities
                .createQuery("from item", Item.class)
                .setHint(HibernateHints.HINT_READ_ONLY, true)
                .getSingleResult());
  }

  private Cart holdCartByAnEntityGraph() {
    EntityGraph<Cart> graph = entities.createEntityGraph(Cart.class);
    graph.addAttributeNodes("lines");
    return entities
        .createQuery("from cart", Cart.class)
        .setHint("jakarta.persistence.fetchgraph", graph)
        .getSingleResult();
  }

  @Test
  void maskOfAReadOnlyEntitySurvivesAnUnrelatedCall() {
    Item held = holdReadOnlyItem();
    held.secret = "****";

    till.run(() -> {});

    assertThat(held.secret).isEqualTo("****");
    assertThat(rows("select secret from item")).containsExactly("4111");
  }

  @Test
  void saleByIdCountsAndTheCallerKeepsItsMask() {
    Item held = holdReadOnlyItem();
    held.secret = "****";

    till.run(() -> find(Item.class, 1).sold++);

    assertThat(held.secret).isEqualTo("****");
    assertThat(rows("select sold, secret from item")).containsExactly("1, 4111");
  }

  /** The sale awaits the caller's flush, which would store a mask that came back before it. */
  @Test
  void saleInTheCallersTransactionCountsAndStoresNoMask() {
    inTransaction(
        () -> {
          holdReadOnlyItem().secret = "****";
          till.run(() -> find(Item.class, 1).sold++);
        });

    assertThat(rows("select sold, secret from item")).containsExactly("1, 4111");
  }

  @Test
  void twoSalesOfAReadOnlyEntityCountBesideThoseOfARival() {
    Item held = holdReadOnlyItem();

    for (int round = 0; round < 2; round++) {
      rival("update item set sold = sold + 1");
      till.run(() -> find(Item.class, 1).sold++);
    }

    assertThat(rows("select sold from item")).containsExactly("4");
    assertThat(held.sold).isEqualTo(4);
  }

  @Test
  void readOnlyArgumentThatDiffersFromItsRowIsRefused() {
    Item held = holdReadOnlyItem();
    rival("update item set sold = 1");

    assertThat(assertRefused(Item.class, () -> till.run(() -> held.sold++)))
        .hasMessageContaining("pass the id of that " + Item.class.getName() + ",");
    till.run(() -> find(Item.class, 1).sold++);

    assertThat(rows("select sold from item")).containsExactly("2");
  }

  @Test
  void lookupSeesTheRivalsLineInAListOfAnEntityGraph() {
    rival("insert into cart (id) values (1)");
    holdCartByAnEntityGraph();
    rival("insert into line (quantity, cart_id) values (1, 1)");

    till.run(() -> find(Cart.class, 1).add(find(Cart.class, 1).lines.size() + 1));

    assertThat(rows("select quantity from line")).containsExactlyInAnyOrder("1", "2");
  }

  @Test
  void fetchedListOfAnArgumentThatLacksARowIsRefused() {
    rival("insert into cart (id) values (1)");
    Cart held = holdCartByAnEntityGraph();
    rival("insert into line (quantity, cart_id) values (1, 1)");
    Consumer<Cart> addLine = cart -> cart.add(cart.lines.size() + 1);

    assertThat(assertRefused(Cart.class, () -> till.accept(held, addLine)))
        .hasMessageContaining("pass the id of that " + Cart.class.getName() + ",");
    till.run(() -> addLine.accept(holdCartByAnEntityGraph()));

    assertThat(rows("select quantity from line")).containsExactlyInAnyOrder("1", "2");
  }

  @Test
  void listOfASubselectThatTheBodyNeverUsesIsNoObstacle() {
    rival("insert into cart (id) values (1), (2)");
    inTransaction(
        () -> assertThat(query(Cart.class, "from cart order by id").getFirst().notes).isEmpty());
    rival("insert into note (id, cart_id) values (1, 2)");

    assertThat(till.call(() -> "ran")).isEqualTo("ran");
  }

  @Test
  void callerSeesWhatTheBodyHasAddedToItsFetchedList() {
    stockShelf();
    Shelf held = query(Shelf.class, "from shelf s join fetch s.books").getFirst();
    rival("update shelf set sold = 1; insert into book (id, shelf_id) values (3, 1)");

    till.run(
        () -> {
          Book book = new Book();
          book.shelf = find(Shelf.class, 1);
          book.id = book.shelf.books.size() + 1L;
          book.shelf.books.add(book);
          book.shelf.sold++;
        });

    assertThat(held.sold).isEqualTo(2);
    assertThat(held.books).map(book -> book.id).contains(1L, 2L, 4L);
    assertThat(held.labels).containsExactly("new");
  }

  @Test
  void twoCallsOfOneTransactionAddToAFetchedListAndRemoveFromIt() {
    rival("insert into cart (id) values (1)");
    rival("insert into line (quantity, cart_id) values (1, 1), (2, 1)");

    inTransaction(
        () -> {
          Cart held = holdCartByAnEntityGraph();
          rival("insert into line (quantity, cart_id) values (3, 1), (4, 1)");
          till.run(
              () -> {
                Cart cart = find(Cart.class, 1);
                cart.add(cart.lines.size() + 1);
                cart.remove(1);
              });
          till.run(() -> find(Cart.class, 1).remove(4));
          held.code = "done";
        });

    assertThat(rows("select quantity from line")).containsExactlyInAnyOrder("2", "3", "5");
  }
}
