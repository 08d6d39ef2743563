package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.acme.shop.Model.Bestseller;
import org.acme.shop.Model.Item;
import org.hibernate.CacheMode;
import org.hibernate.Session;
import org.hibernate.jpa.HibernateHints;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A body reads past the second-level cache, and its caller keeps using that cache. */
abstract class CacheCases extends ShopCases {

  /** What the calling thread has when it takes the lock. */
  enum Caller {
    NO_SESSION,
    EMPTY_SESSION,
    SESSION_WITH_AN_ENTITY
  }

  CacheCases(Shop shop) {
    super(shop);
  }

  @BeforeEach
  void fillCacheBeforeARivalsSales() {
    rival("insert into item (id) values (1); insert into bestseller (id) values (1)");
    inTransaction(
        () -> {
          assertThat(bestseller().labels).isEmpty();
          assertThat(cachedSum()).isZero();
          assertThat(cachedQuery().sold).isZero();
        });
    rival("update bestseller set sold = 10");
    rival("insert into bestseller_labels (bestseller_id, labels) values (1, 'rival')");
    nextRequest();
  }

  private void become(Caller caller) {
    switch (caller) {
      case NO_SESSION -> endRequest();
      case EMPTY_SESSION -> {}
      case SESSION_WITH_AN_ENTITY -> find(Item.class, 1);
    }
  }

  private Bestseller bestseller() {
    return entities.find(Bestseller.class, 1L);
  }

  private <T> T cached(Class<T> type, String query) {
    return entities
        .createQuery(query, type)
        .setHint(HibernateHints.HINT_CACHEABLE, true)
        .getSingleResult();
  }

  private long cachedSum() {
    return cached(Long.class, "select sum(sold) from bestseller");
  }

  private Bestseller cachedQuery() {
    return cached(Bestseller.class, "from bestseller");
  }

  private Session session() {
    return entities.unwrap(Session.class);
  }

  @Test
  void cacheGivesOldValuesWithoutALock() {
    assertThat(cachedSum()).isZero();
    assertThat(cachedQuery().sold).isZero();
    assertThat(bestseller().labels).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void allSalesOfACachedEntityCount(Caller caller) {
    become(caller);

    till.run(() -> bestseller().sold++);

    assertThat(rows("select sold from bestseller")).containsExactly("11");
  }

  @Test
  void entityThatTheCallerHasFromTheCacheIsCurrent() {
    Bestseller held = bestseller();

    till.run(() -> held.sold++);

    assertThat(rows("select sold from bestseller")).containsExactly("11");
  }

  @ParameterizedTest
  @EnumSource
  void cachedCollectionKeepsTheRivalsElement(Caller caller) {
    become(caller);

    till.run(() -> bestseller().labels.add("own"));

    assertThat(rows("select labels from bestseller_labels")).containsOnly("rival", "own");
  }

  @ParameterizedTest
  @EnumSource
  void cachedQueryOfANumberReadsTheDatabase(Caller caller) {
    become(caller);

    assertThat(till.call(this::cachedSum)).isEqualTo(10);
  }

  @ParameterizedTest
  @EnumSource
  void cachedQueryOfAnEntityReadsTheDatabase(Caller caller) {
    become(caller);

    assertThat(till.call(this::cachedQuery).sold).isEqualTo(10);
  }

  /** Hibernate announces no such query of an entity manager that the body itself opens. */
  @ParameterizedTest
  @EnumSource(names = {"EMPTY_SESSION", "SESSION_WITH_AN_ENTITY"})
  void cachedQueryOutsideATransactionReadsTheDatabase(Caller caller) {
    become(caller);

    till.runWithoutATransaction(() -> assertThat(cachedSum()).isEqualTo(10));
  }

  @ParameterizedTest
  @EnumSource(names = {"NORMAL", "GET", "IGNORE"})
  void callerGetsItsCacheModeBack(CacheMode mode) {
    session().setCacheMode(mode);

    assertThat(till.call(this::bestseller).sold).isEqualTo(10);
    assertThat(session().getCacheMode()).as("after a call with an empty session").isEqualTo(mode);

    assertThat(till.call(this::cachedSum)).isEqualTo(10);
    assertThat(session().getCacheMode()).as("after a call with a held entity").isEqualTo(mode);
  }

  @Test
  void callerUsesTheCacheAgainAfterABodyThatThrows() {
    Runnable failing =
        () -> {
          find(Item.class, 1);
          throw new IllegalArgumentException("sold out");
        };

    assertThatThrownBy(() -> till.run(failing)).hasMessage("sold out");

    assertThat(session().getCacheMode()).isEqualTo(CacheMode.NORMAL);
    assertThat(bestseller().sold).isZero();
  }
}
