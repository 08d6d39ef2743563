package io.election.quarkus.deployment;

import static org.junit.jupiter.api.Assertions.fail;

import io.election.api.Exclusive;
import io.election.api.LockKey;
import io.election.layers.RefusedKey;
import io.election.layers.RefusedLock;
import io.election.layers.RefusedUse;
import io.election.layers.calls.NeighbourTable;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.vertx.ConsumeEvent;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
                classes.addClass(RefusedKey.Marked.class);
              })
          .assertException(
              refusal -> {
                Stream.of(RefusedUse.values()).forEach(use -> use.check(text(refusal)));
                RefusedLock.check(text(refusal));
                RefusedKey.check(RefusedKey.of(false), text(refusal));
                neighbours().assertRefusals(beans -> text(refusal));
              });

  /** The refused rows of {@link NeighboursTest}. Their beans are nested in this class. */
  private static NeighbourTable neighbours() {
    return new NeighbourTable()
        .refuses("a Multi", "$Feed.prices()", "do the work inside the method")
        .refuses("an interface", "$Seller.sell()", "write it on the method of the class")
        .refuses("a product that is no bean", "$Product.sell()", "give it a scope")
        .refuses("a listener with a key", "$Receiver.receive()", "another bean");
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

    @Override
    public void sell() {}

    @Produces
    Product product() {
      return new Product();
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
