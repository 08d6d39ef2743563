package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.acme.shop.Model.Bestseller;
import org.acme.shop.Model.Book;
import org.acme.shop.Model.Brochure;
import org.acme.shop.Model.Cart;
import org.acme.shop.Model.Item;
import org.acme.shop.Model.Note;
import org.acme.shop.Model.Papers;
import org.acme.shop.Model.Shelf;
import org.acme.shop.Model.Slot;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.boot.registry.classloading.internal.ClassLoaderServiceImpl;
import org.hibernate.jpa.boot.spi.Bootstrap;
import org.junit.jupiter.api.Test;

/** A program that takes no lock cannot tell that Election listens to Hibernate. */
abstract class UnlockedCases extends ShopCases {

  UnlockedCases(Shop shop) {
    super(shop);
  }

  /** The same persistence unit in an application that lacks our jars. */
  @SuppressWarnings("serial") // No test serializes it.
  private static final class PlainUnit extends Shop.Unit {
    private boolean hasHiddenListeners;

    PlainUnit(DataSource database) {
      super(database);
    }

    @Override
    protected EntityManagerFactory createNativeEntityManagerFactory() {
      var services =
          new ClassLoaderServiceImpl() {
            @Override
            public <S> Collection<S> loadJavaServices(Class<S> contract) {
              List<S> found = new ArrayList<>(super.loadJavaServices(contract));
              hasHiddenListeners |=
                  found.removeIf(
                      service -> service.getClass().getName().startsWith("io.election."));
              return found;
            }
          };
      return Bootstrap.getEntityManagerFactoryBuilder(
              getPersistenceUnitInfo(), getJpaPropertyMap(), services)
          .build();
    }
  }

  @Test
  void programSendsTheSameStatementsAndGetsTheSameResults() {
    PlainUnit plain = new PlainUnit(shop.application.getBean(DataSource.class));
    plain.afterPropertiesSet();
    try {
      assertThat(plain.hasHiddenListeners).isTrue();
      List<String> expected = transcriptOf(plain);

      assertThat(transcriptOf(shop.unit())).containsExactlyElementsOf(expected);
      assertThat(expected)
          .as("each part has run, and has kept Hibernate's old values")
          .contains("stateless [a]", "held 0", "cached 0 0 [first]", "shelf 0, 1");
    } finally {
      plain.destroy();
    }
  }

  /** Returns the statements, with the program's results between them. */
  private List<String> transcriptOf(Shop.Unit unit) {
    shop.clear();
    List<String> transcript = unit.statements;
    transcript.clear();
    SessionFactory sessions = unit.getObject().unwrap(SessionFactory.class);
    sessions.inStatelessTransaction(session -> useStatelessSession(session, transcript));
    useCollections(sessions, transcript);
    useOldEntities(sessions, transcript);
    useCache(sessions, transcript);
    useGetters(sessions, transcript);
    for (String query :
        List.of(
            "select 'shelf ' || sold, seen from shelf",
            "select labels from shelf_labels order by 1",
            "select quantity from line order by 1",
            "select sold from bestseller")) {
      transcript.addAll(rows(query));
    }
    return List.copyOf(transcript);
  }

  private static void useStatelessSession(StatelessSession session, List<String> transcript) {
    Papers papers = new Papers();
    papers.id = 1;
    papers.slots.add(new Slot("a"));
    session.insert(papers);
    Papers loaded = session.get(Papers.class, 1L);
    session.fetch(loaded.slots);
    transcript.add("stateless " + loaded.slots.stream().map(slot -> slot.name).toList());
    loaded.words.add("own");
    session.update(loaded);
    session.refresh(loaded);
    Papers queried =
        session.createQuery("from papers p join fetch p.slots", Papers.class).getSingleResult();
    transcript.add("words " + queried.words);
    session.delete(queried);
    Item item = new Item();
    item.id = 1;
    session.upsert(item);
  }

  private void useCollections(SessionFactory sessions, List<String> transcript) {
    rival("insert into cart (id) values (2); insert into note (id, cart_id) values (1, 2)");
    Cart cart = new Cart();
    cart.id = 1;
    cart.add(1);
    cart.add(2);
    sessions.inTransaction(session -> session.persist(cart));
    cart.remove(1);
    cart.add(3);
    sessions.inTransaction(
        session -> {
          session.merge(cart).add(4);
          for (Cart each : session.createQuery("from cart order by id", Cart.class).list()) {
            transcript.add("cart " + each.lines.size() + " " + each.notes.size());
          }
          session.remove(session.getReference(Note.class, 1L));
        });
  }

  private void useOldEntities(SessionFactory sessions, List<String> transcript) {
    stockShelf();
    sessions.inTransaction(
        session -> {
          Shelf held =
              session
                  .createQuery("from shelf s join fetch s.books b where b.paid", Shelf.class)
                  .getSingleResult();
          held.labels.add("own");
          rival("update shelf set sold = 1; delete from book");
          transcript.add("held " + session.find(Shelf.class, 1L).sold);
          transcript.add("gone " + session.find(Book.class, 1L).id + " " + held.books.size());
          held.seen++;
        });
  }

  /** An application's getter may load something, so our listeners must not call it. */
  private void useGetters(SessionFactory sessions, List<String> transcript) {
    rival("insert into brochure (id) values (1)");
    sessions.inTransaction(
        session -> {
          Brochure brochure = session.find(Brochure.class, 1L);
          transcript.add("getters after the load " + brochure.reads);
          brochure.getPages().add("own");
          session.flush();
          transcript.add("getters after the flush " + brochure.reads);
        });
  }

  private void useCache(SessionFactory sessions, List<String> transcript) {
    rival("insert into bestseller (id) values (1)");
    rival("insert into bestseller_labels (bestseller_id, labels) values (1, 'first')");
    for (int round = 0; round < 3; round++) {
      boolean sells = round == 1;
      sessions.inTransaction(
          session -> {
            Bestseller cached = session.find(Bestseller.class, 1L);
            long sum =
                session
                    .createQuery("select sum(sold) from bestseller", Long.class)
                    .setCacheable(true)
                    .getSingleResult();
            transcript.add("cached " + cached.sold + " " + sum + " " + cached.labels);
            transcript.add("mode " + session.getCacheMode());
            cached.sold += sells ? 1 : 0;
          });
      rival("update bestseller set sold = sold + 10");
    }
  }
}
