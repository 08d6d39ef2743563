package org.acme.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.acme.shop.Model.Coupon;
import org.acme.shop.Model.Customer;
import org.acme.shop.Model.Invoice;
import org.acme.shop.Model.Item;
import org.acme.shop.Model.Journal;
import org.acme.shop.Model.Ledger;
import org.acme.shop.Model.Product;
import org.acme.shop.Model.Purchase;
import org.acme.shop.Model.Tenanted;
import org.acme.shop.Model.Ticket;
import org.acme.shop.Model.Voucher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.jpa.repository.JpaRepository;

/**
 * An entity with an old version or without a row stays untouched and managed. A body that gets one
 * fails, except that a lookup misses a deleted row.
 */
abstract class OutdatedCases extends ShopCases {

  interface Vouchers extends JpaRepository<Voucher, Long> {}

  interface Coupons extends JpaRepository<Coupon, Long> {}

  private final Vouchers vouchers = repository(Vouchers.class);

  OutdatedCases(Shop shop) {
    super(shop);
  }

  /** Item 1 counts what a body charges or credits. */
  @BeforeEach
  void openAccount() {
    rival("insert into item (id) values (1)");
  }

  private void book(int amount) {
    find(Item.class, 1).sold += amount;
  }

  private void assertBooked(int amount) {
    assertThat(rows("select sold from item")).containsExactly(String.valueOf(amount));
  }

  // Old versions

  private Invoice holdInvoiceThatARivalPays() {
    rival("insert into invoice (id) values (1)");
    Invoice held = find(Invoice.class, 1);
    rival("update invoice set paid = true, sold = 1, version = 1");
    return held;
  }

  private Customer holdCustomerThatARivalChanges() {
    rival("insert into customer (id) values (1), (2)");
    rival("insert into customer_roles (customer_id, roles) values (1, 'admin')");
    Customer held = find(Customer.class, 1);
    rival("update customer set seen = 1, version = 1 where id = 1");
    return held;
  }

  @Test
  void bodyThatFindsAnOldVersionFails() {
    holdInvoiceThatARivalPays();
    Runnable sale = () -> till.run(() -> find(Invoice.class, 1).sold++);

    assertOutdated(Invoice.class, sale);
    sale.run();

    assertThat(rows("select sold from invoice")).containsExactly("2");
  }

  @Test
  void bodyReturnsNoOldVersion() {
    holdInvoiceThatARivalPays();

    assertOutdated(Invoice.class, () -> till.call(() -> find(Invoice.class, 1)));

    assertThat(till.call(() -> find(Invoice.class, 1)).sold).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void invoiceThatTheCallerHasCheckedIsNotChargedTwice(boolean isById) {
    Invoice held = holdInvoiceThatARivalPays();
    Supplier<Invoice> lookup =
        () -> isById ? find(Invoice.class, 1) : query(Invoice.class, "from invoice").getFirst();
    Runnable charge =
        () -> {
          book(10);
          lookup.get().paid = true;
        };

    assertThat(held.paid).isFalse();
    assertOutdated(Invoice.class, () -> till.run(charge));

    assertThat(till.call(() -> lookup.get().paid)).isTrue();
    assertBooked(0);
  }

  @Test
  void argumentWithAnOldVersionFailsEvenIfTheBodyOnlyReadsIt() {
    Customer held = holdCustomerThatARivalChanges();

    assertOutdated(Customer.class, () -> till.call(() -> held.seen));

    assertThat(till.call(() -> find(Customer.class, 1).seen)).isOne();
  }

  @Test
  void argumentThatRefersToAnOldVersionFails() {
    holdCustomerThatARivalChanges();
    rival("insert into purchase (id, buyer_id) values (1, 1)");
    Purchase held = find(Purchase.class, 1);
    rival("update purchase set sold = 1");

    assertOutdated(Customer.class, () -> till.run(() -> held.sold++));
    till.run(() -> find(Purchase.class, 1).sold++);

    assertThat(rows("select sold from purchase")).containsExactly("2");
  }

  @Test
  void queryOfATableWithAnOldVersionFailsEvenForAnotherRow() {
    holdCustomerThatARivalChanges();
    Runnable visit =
        () -> till.run(() -> query(Customer.class, "from customer where id = 2").getFirst().seen++);

    assertOutdated(Customer.class, visit);
    visit.run();

    assertThat(rows("select seen from customer where id = 2")).containsExactly("1");
  }

  @Test
  void retryInTheSameRequestLoadsTheNewVersion() {
    Invoice first = holdInvoiceThatARivalPays();

    assertThatThrownBy(() -> till.run(() -> first.sold++))
        .isInstanceOf(OptimisticLockingFailureException.class);
    Invoice second = find(Invoice.class, 1);
    till.run(() -> second.sold++);

    assertThat(rows("select sold from invoice")).containsExactly("2");
  }

  private void assertRetryIsRefused(Class<?> detached, Runnable call) {
    assertThatThrownBy(call::run).isInstanceOf(OptimisticLockingFailureException.class);
    assertThat(assertRefused(detached, call)).isInstanceOf(IllegalStateException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void retryWithTheArgumentThatTheFailureHasDetachedIsRefused(boolean isSessionEmpty) {
    holdCustomerThatARivalChanges();
    rival("insert into purchase (id, buyer_id) values (1, 1)");
    Purchase held = find(Purchase.class, 1);

    assertRetryIsRefused(
        Purchase.class,
        () -> {
          if (!isSessionEmpty) {
            find(Item.class, 1);
          }
          till.run(() -> held.sold++);
        });
    till.run(() -> find(Purchase.class, 1).sold++);

    assertThat(rows("select sold from purchase")).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void retryWithAnArgumentThatTheBodysRollbackHasDetachedIsRefused(boolean isProxy) {
    holdInvoiceThatARivalPays();
    rival("insert into product (id, code) values (1, 'a')");
    Product held = isProxy ? entities.getReference(Product.class, 1L) : find(Product.class, 1);
    inTransaction(held::sell);

    assertRetryIsRefused(
        Product.class,
        () ->
            till.run(
                () -> {
                  find(Invoice.class, 1).sold++;
                  held.sell();
                }));
  }

  @Test
  void retryThatLacksTheCallersUnsavedChangeIsRefusedUntilTheCallerRepeatsIt() {
    holdInvoiceThatARivalPays();
    book(10);
    Runnable sale = () -> till.run(() -> find(Invoice.class, 1).sold++);

    assertThatThrownBy(sale::run).isInstanceOf(OptimisticLockingFailureException.class);
    assertThatThrownBy(sale::run)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(Item.class.getName());
    book(10);
    sale.run();

    assertBooked(10);
  }

  @Test
  void retryRepeatsWhatItsBodyHasChangedBeforeTheFailure() {
    holdInvoiceThatARivalPays();
    find(Item.class, 1);
    Runnable sale =
        () -> {
          book(10);
          find(Invoice.class, 1).sold++;
        };

    assertThatThrownBy(() -> till.run(sale)).isInstanceOf(OptimisticLockingFailureException.class);
    till.run(sale);

    assertBooked(10);
  }

  @Test
  void findBeforeARefreshFailsUnlessTheEntityIsLoadedOnlyInsideTheLock() {
    holdInvoiceThatARivalPays();
    assertOutdated(Invoice.class, () -> till.run(() -> entities.refresh(find(Invoice.class, 1))));

    till.run(
        () -> {
          Invoice invoice = find(Invoice.class, 1);
          entities.refresh(invoice);
          invoice.sold++;
        });

    assertThat(rows("select sold from invoice")).containsExactly("2");
  }

  @Test
  void oldVersionThatTheBodyNeverGetsStaysManaged() {
    Customer user = holdCustomerThatARivalChanges();

    till.run(() -> book(1));

    assertThat(user.seen).isZero();
    assertThat(user.roles).containsExactly("admin");
  }

  @Test
  void orphanThatARivalHasRemovedIsNotInsertedAgain() {
    rival("insert into seat values (1); insert into ticket (id, seat_id) values (1, 1)");
    find(Ticket.class, 1);
    rival("update ticket set seat_id = null, version = 1; delete from seat");

    till.run(() -> {});
    inTransaction(() -> {});

    assertThat(rows("select id from seat")).isEmpty();
  }

  @Test
  void callsWithTheirOwnTransactionsMayUseTheIdOfAVersionedArgument() {
    rival("insert into invoice (id) values (1)");

    inTransaction(
        () -> {
          Invoice held = find(Invoice.class, 1);
          till.runApart(() -> find(Invoice.class, held.id).sold++);
          till.runApart(() -> find(Invoice.class, held.id).sold++);
        });

    assertThat(rows("select sold from invoice")).containsExactly("2");
  }

  @Test
  void comparisonOfAllColumnsActsLikeAVersion() {
    rival("insert into ledger (id) values (1)");
    assertThat(find(Ledger.class, 1).paid).isFalse();
    rival("update ledger set paid = true");
    Runnable charge =
        () -> {
          book(10);
          find(Ledger.class, 1).paid = true;
        };

    assertOutdated(Ledger.class, () -> till.run(charge));

    assertThat(till.call(() -> find(Ledger.class, 1).paid)).isTrue();
    assertBooked(0);
  }

  @Test
  void comparisonOfChangedColumnsActsLikeAVersion() {
    rival("insert into journal (id) values (1)");
    assertThat(find(Journal.class, 1).paid).isFalse();
    rival("update journal set paid = true");
    Runnable charge =
        () -> {
          book(10);
          find(Journal.class, 1).paid = true;
        };

    assertOutdated(Journal.class, () -> till.run(charge));

    assertThat(till.call(() -> find(Journal.class, 1).paid)).isTrue();
    assertBooked(0);
  }

  @Test
  void callersOwnComparisonOfColumnsStillSeesAConflictAfterAnUnrelatedCall() {
    rival("insert into ledger (id) values (1)");
    Ledger held = find(Ledger.class, 1);
    rival("update ledger set paid = true");

    till.run(() -> {});

    assertThatThrownBy(() -> inTransaction(() -> held.paid = true))
        .isInstanceOf(OptimisticLockingFailureException.class);
  }

  @Test
  void comparisonOfColumnsAcceptsWhatTheSessionItselfHasWritten() {
    rival("insert into journal (id) values (1)");
    Journal held = find(Journal.class, 1);

    till.run(() -> held.seen++);
    held.paid = true;
    till.run(() -> held.seen++);

    assertThat(rows("select paid, seen from journal")).containsExactly("true, 2");
  }

  // Rows that are gone

  private Voucher holdVoucherThatARivalRedeems() {
    rival("insert into voucher (id, amount) values (1, 10)");
    Voucher held = find(Voucher.class, 1);
    rival("delete from voucher");
    return held;
  }

  private void redeem(Voucher voucher) {
    book(voucher.amount);
    vouchers.delete(voucher);
  }

  @Test
  void deletedArgumentIsNotCreditedTwice() {
    Voucher held = holdVoucherThatARivalRedeems();

    assertRefused(Voucher.class, () -> till.run(() -> redeem(held)));
    till.run(() -> vouchers.findById(1L).ifPresent(this::redeem));

    assertBooked(0);
  }

  @Test
  void softlyDeletedArgumentIsNotCreditedTwice() {
    Coupons coupons = repository(Coupons.class);
    Consumer<Coupon> redeem =
        coupon -> {
          book(coupon.amount);
          coupons.delete(coupon);
        };
    rival("insert into coupon (id, amount) values (1, 10)");
    Coupon held = find(Coupon.class, 1);
    rival("update coupon set deleted = true");

    assertRefused(Coupon.class, () -> till.accept(held, redeem));
    till.run(() -> coupons.findById(1L).ifPresent(redeem));

    assertBooked(0);
  }

  @Test
  void saveOfADeletedArgumentBringsNoRowBack() {
    Voucher held = holdVoucherThatARivalRedeems();
    Consumer<Voucher> spend =
        voucher -> {
          voucher.amount--;
          vouchers.save(voucher);
        };

    assertRefused(Voucher.class, () -> till.accept(held, spend));
    till.run(() -> vouchers.findById(1L).ifPresent(spend));

    assertThat(rows("select id from voucher")).isEmpty();
  }

  @Test
  void argumentThatRowLevelSecurityHidesIsRefused() {
    rival("insert into tenanted (id, tenant) values (1, 'a')");
    Runnable nameTenant =
        () ->
            entities
                .createNativeQuery("select set_config('shop.tenant', 'a', true)")
                .getSingleResult();
    Supplier<Tenanted> load =
        () -> {
          nameTenant.run();
          return find(Tenanted.class, 1);
        };
    Tenanted held = fromTransaction(load);
    Runnable sale =
        () -> {
          nameTenant.run();
          held.sold++;
        };

    assertRefused(Tenanted.class, () -> till.run(sale));
    till.run(() -> load.get().sold++);

    assertThat(rows("select sold from tenanted")).containsExactly("1");
  }

  @Test
  void taskThatCapturesADeletedEntityIsRefused() {
    rival("insert into voucher (id, amount) values (1, 1), (2, 10)");
    List<Voucher> held = query(Voucher.class, "from voucher order by id");
    rival("delete from voucher where id = 1");
    Consumer<Voucher> capturing =
        voucher -> till.run(() -> vouchers.findById(voucher.id).ifPresent(this::redeem));

    assertRefused(Voucher.class, () -> held.forEach(capturing));
    for (long id : List.of(1L, 2L)) {
      till.run(() -> vouchers.findById(id).ifPresent(this::redeem));
    }

    assertBooked(10);
  }

  @Test
  void bodyCreatesTheRowThatItMisses() {
    holdVoucherThatARivalRedeems();

    till.run(
        () -> {
          Voucher voucher = vouchers.findById(1L).orElseGet(Voucher::new);
          voucher.id = 1;
          voucher.amount++;
          vouchers.save(voucher);
        });

    assertThat(rows("select amount from voucher")).containsExactly("1");
  }

  @Test
  void callersOwnDeleteStillFailsAfterAnUnrelatedCall() {
    Voucher held = holdVoucherThatARivalRedeems();

    till.run(() -> {});

    assertThatThrownBy(() -> inTransaction(() -> redeem(held)))
        .isInstanceOf(OptimisticLockingFailureException.class);
    assertBooked(0);
  }

  @Test
  void callersOwnSaveStillFailsAfterTheBodyHasMissedTheRow() {
    Voucher held = holdVoucherThatARivalRedeems();

    till.run(() -> assertThat(vouchers.findById(1L)).isEmpty());
    held.amount--;

    assertThatThrownBy(() -> inTransaction(() -> vouchers.save(held)))
        .isInstanceOf(OptimisticLockingFailureException.class);
    assertThat(rows("select id from voucher")).isEmpty();
  }

  /** This program is wrong. Without a lock, only open-in-view would make it fail. */
  @Test
  void deleteByIdMissesADeletedRowAsInANewSession() {
    int amount = holdVoucherThatARivalRedeems().amount;

    till.run(
        () -> {
          book(amount);
          vouchers.deleteById(1L);
        });

    assertBooked(10);
  }
}
