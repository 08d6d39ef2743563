package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LockKey;
import io.election.layers.RefusedKey;
import io.election.layers.RefusedLock;
import io.election.layers.RefusedUse;
import io.election.layers.calls.NeighbourTable;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.vertx.ConsumeEvent;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.faulttolerance.api.ApplyGuard;
import io.smallrye.faulttolerance.api.Guard;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The part of the frameworks' contract that fails the start. One build reports all uses. */
class QuarkusRefusedUseTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes -> {
                Stream.of(RefusedUse.values()).forEach(use -> classes.addClass(use.bean()));
                classes.addClass(RefusedLock.class);
                RefusedKey.beans(RefusedKey.of(false)).forEach(classes::addClass);
                classes.addClasses(RefusedKey.Marked.class, RefusedKey.KeyInName.class);
              })
          .assertException(
              refusal -> {
                Stream.of(RefusedUse.values()).forEach(use -> use.check(text(refusal)));
                RefusedLock.check(text(refusal));
                RefusedLock.Unbound.check(text(refusal));
                RefusedKey.check(RefusedKey.of(false), text(refusal));
                RefusedKey.checkNames(text(refusal));
                neighbours().assertRefusals(beans -> text(refusal));
                assertThat(text(refusal)).doesNotContain("$Sales", "$Purchases");
              });

  /** The refused rows of {@link NeighboursTest}. Their beans are nested in this class. */
  private static NeighbourTable neighbours() {
    return new NeighbourTable()
        .refuses("a Multi", "$Feed.prices()", "do the work inside the method")
        .refuses("@Timeout, stage", "$EndingEarly.stage()", "put @Timeout on a caller")
        .refuses("@Timeout, Uni", "$EndingEarly.uni()", "put @Timeout on a caller")
        .refuses("@ApplyGuard", "$EndingEarly.guarded()", "put @ApplyGuard on a caller")
        .refuses("@Asynchronous, Future", "$EndingEarly.future()", "put @Asynchronous on a caller")
        .refuses("an interface", "$Seller.sell()", "write it on the method of the class")
        .refuses("a product that is no bean", "$Product.sell()", "give it a scope")
        .refuses("a StreamingOutput", "$Feed.streamed()", "do the work inside the method")
        .refuses("an override", "$PlainOverride.sell()", "repeat @Exclusive")
        .refuses("an override of a fence", "$Unfenced.write()", "repeat @Exclusive and @Fenced")
        .refuses("a producer method", "$Producers.made()", "InterceptionProxy")
        .refuses("a producer field", "$Producers.kept", "InterceptionProxy")
        .refuses("a leader's override", "$EverywhereSweeper.sweep()", "repeat @LeaderOnly on it")
        .refuses("a leader's fence", "$TextJournal.erase()", "repeat @LeaderOnly and @Fenced")
        .refuses("a generic fence", "$TextJournal.write()", "repeat @LeaderOnly and @Fenced")
        .refuses("a leader's producer", "$Producers.sweeper()", "InterceptionProxy")
        .refuses("a listener with a key", "$Receiver.receive()", "another bean");
  }

  @Singleton
  static class EndingEarly {
    @Exclusive("early")
    @Timeout(50)
    CompletionStage<Void> stage() {
      return CompletableFuture.completedFuture(null);
    }

    @Exclusive("early")
    @Timeout(50)
    Uni<Void> uni() {
      return Uni.createFrom().voidItem();
    }

    @Exclusive("early")
    @ApplyGuard("brief")
    CompletionStage<Void> guarded() {
      return CompletableFuture.completedFuture(null);
    }

    @Exclusive("early")
    @Asynchronous
    Future<Void> future() {
      return CompletableFuture.completedFuture(null);
    }
  }

  @Singleton
  static class Guards {
    @Produces
    @Identifier("brief")
    static final Guard BRIEF = Guard.create().withTimeout().done().build();
  }

  @Singleton
  static class Receiver {
    @Exclusive("account")
    @ConsumeEvent(value = "payments", local = false, blocking = true)
    void receive(@LockKey String account) {}
  }

  @Singleton
  static class Feed implements Seller {
    @Exclusive("stock")
    Multi<Integer> prices() {
      return Multi.createFrom().empty();
    }

    @Exclusive("stock")
    StreamingOutput streamed() {
      return out -> out.write('.');
    }

    @Override
    public void sell() {}

    @Produces
    Product product() {
      return new Product();
    }
  }

  @Singleton
  static class Stock {
    @Exclusive("stock")
    void sell() {}
  }

  @Singleton
  static class PlainOverride extends Stock {
    @Override
    void sell() {}
  }

  @Exclusive("stock")
  abstract static class Ledger {
    @Fenced
    void write() {}
  }

  @Singleton
  @Unremovable
  static class Unfenced extends Ledger {
    @Override
    void write() {}
  }

  @Singleton
  static class Sweeper {
    @LeaderOnly
    void sweep() {}
  }

  @Singleton
  static class EverywhereSweeper extends Sweeper {
    @Override
    void sweep() {}
  }

  @LeaderOnly(onFollower = OnFollower.THROW)
  abstract static class Journal<T> {
    @Fenced(innerTransactions = true)
    void write(T entry) {}

    @Fenced(innerTransactions = true)
    void erase() {}
  }

  abstract static class TextJournal extends Journal<String> {
    @Override
    void write(String entry) {}

    @Override
    void erase() {}
  }

  @Singleton
  @Unremovable
  static class Purchases extends TextJournal {
    void erase(int overloaded) {}
  }

  @Singleton
  @Unremovable
  static class Sales extends Journal<String> {
    @Override
    @Fenced(innerTransactions = true)
    void write(String entry) {}
  }

  @Singleton
  static class Producers {
    @Produces
    @Named("sweeper")
    Sweeper sweeper() {
      return new Sweeper();
    }

    @Produces
    @Named("kept")
    final Stock kept = new Stock();

    @Produces
    @Named("made")
    Stock made() {
      return new Stock();
    }
  }

  interface Seller {
    @Exclusive("stock")
    void sell();
  }

  static class Product {
    @Exclusive("stock")
    void sell() {}
  }

  private static String text(Throwable refusal) {
    return Stream.concat(
            Stream.iterate(refusal, Objects::nonNull, Throwable::getCause),
            Stream.of(refusal.getSuppressed()))
        .map(Throwable::toString)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void isNotBuilt() {
    fail("it was built");
  }
}
