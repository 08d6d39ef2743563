package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.ServletWebRequest;

/** Each case begins with empty tables, in a web request with open-in-view. */
abstract class ShopCases {

  final Shop shop;
  final Shop.Till till;
  final EntityManagerFactory factory;
  final EntityManager entities;

  private final TransactionTemplate transaction;
  private final OpenEntityManagerInViewInterceptor view = new OpenEntityManagerInViewInterceptor();
  private ServletWebRequest request;

  ShopCases(Shop shop) {
    this.shop = shop;
    till = shop.application.getBean(Shop.Till.class);
    factory = shop.application.getBean(EntityManagerFactory.class);
    entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
    transaction = new TransactionTemplate(shop.application.getBean(JpaTransactionManager.class));
    view.setEntityManagerFactory(factory);
  }

  @BeforeEach
  void begin() {
    shop.clear();
    nextRequest();
  }

  @AfterEach
  void endRequest() {
    if (request != null) {
      view.afterCompletion(request, null);
      request = null;
    }
  }

  void nextRequest() {
    endRequest();
    request = new ServletWebRequest(new MockHttpServletRequest());
    view.preHandle(request);
  }

  /** Commits as another replica. A number or a flag that an insert leaves out is 0 or false. */
  void rival(String sql) {
    shop.rival.execute(sql);
  }

  /** Returns the committed rows, each with commas between its columns. */
  List<String> rows(String query) {
    return shop.rival.query(
        query,
        (row, _) -> {
          List<String> columns = new ArrayList<>();
          for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            columns.add(String.valueOf(row.getObject(i)));
          }
          return String.join(", ", columns);
        });
  }

  void inTransaction(Runnable work) {
    transaction.executeWithoutResult(_ -> work.run());
  }

  <T> T fromTransaction(Supplier<T> work) {
    return transaction.execute(_ -> work.get());
  }

  /** Loads an entity in a transaction, as a repository does. */
  <T> T find(Class<T> type, long id) {
    return fromTransaction(() -> entities.find(type, id));
  }

  <T> List<T> query(Class<T> type, String query) {
    return entities.createQuery(query, type).getResultList();
  }

  void persist(Object entity) {
    inTransaction(() -> entities.persist(entity));
  }

  /** Returns a repository of Spring Data. Its writes need the caller's transaction. */
  <T> T repository(Class<T> type) {
    return new JpaRepositoryFactory(entities).getRepository(type);
  }

  /** Stores shelf 1 with the label "new", the paid book 1 and the unpaid book 2. */
  void stockShelf() {
    rival(
        """
        insert into shelf (id) values (1);
        insert into shelf_labels (shelf_id, labels) values (1, 'new');
        insert into book (id, paid, shelf_id) values (1, true, 1), (2, false, 1)""");
  }

  /**
   * Asserts a failure that names the entity and the remedy. It then begins a new request, in which
   * the case follows that remedy.
   */
  Throwable assertRefused(Class<?> entity, Runnable work) {
    Throwable failure = catchThrowable(work::run);
    assertThat(failure).as("the failure").isNotNull();
    assertThat(NestedExceptionUtils.getMostSpecificCause(failure))
        .hasMessageContainingAll(entity.getName(), "only inside the lock");
    nextRequest();
    return failure;
  }

  /** The same for the failure that a retry of Spring knows. */
  void assertOutdated(Class<?> entity, Runnable work) {
    assertThat(assertRefused(entity, work)).isInstanceOf(OptimisticLockingFailureException.class);
  }
}
