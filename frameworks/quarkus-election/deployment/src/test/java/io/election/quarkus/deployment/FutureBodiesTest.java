package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.WaitAtMost;
import io.election.layers.JobBackend;
import io.election.layers.calls.Race;
import io.election.layers.calls.Race.Order;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Many rounds of asynchronous methods that return a {@link Future}, in each order (rule O7). */
@Tag("long")
@Timeout(600)
class FutureBodiesTest {
  private static final int ROUNDS = 200;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(JobBackend.class, Raced.class))
          .setForcedDependencies(
              List.of(Dependency.of("io.quarkus", "quarkus-narayana-jta", Version.getVersion())))
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .overrideConfigKey("election.client.ttl", "5s")
          .overrideConfigKey("quarkus.http.test-port", "0");

  @Inject Shop shop;
  @Inject Elections elections;

  @Singleton
  static class Shop {
    @Exclusive("shipping")
    @Raced
    @Asynchronous
    Future<?> ship(Race race, Callable<Future<?>> body) throws Exception {
      race.bodyBegins();
      return body.call();
    }

    @Exclusive("shipping")
    <T> T holdingShipping(Callable<T> work) throws Exception {
      return work.call();
    }

    @Exclusive("stock")
    @WaitAtMost("1m")
    <T> T holdingStock(Callable<T> work) throws Exception {
      return work.call();
    }

    @Exclusive("stock")
    @WaitAtMost("1ms")
    Future<?> sell() {
      return sold();
    }

    @Transactional
    <T> T inTransaction(Callable<T> work) throws Exception {
      return work.call();
    }
  }

  private interface Round {
    void play(Race race) throws Exception;
  }

  @Test
  void bodyCompetesForItsCallersOtherLock() throws Exception {
    repeat(race -> shop.holdingStock(() -> assertBusy(ship(race, shop::sell))));
  }

  @Test
  void transactionAwaitsTheBody() throws Exception {
    repeat(race -> shop.inTransaction(() -> assertSold(ship(race, FutureBodiesTest::sold))));
  }

  @Test
  void endlessResultKeepsNoLock() throws Exception {
    repeat(
        race -> {
          Future<?> endless = ship(race, CompletableFuture::new);
          race.begun().join();
          assertThat(endless).failsWithin(Duration.ofMillis(5));
          endless.cancel(true);

          assertThat(elections.runExclusively("shipping", PATIENCE, () -> {})).isTrue();
        });
  }

  @Test
  void bodyGivesUpBehindALaterCallOfTheTransactionThatAwaitsIt() throws Exception {
    Race race = new Race(Order.RETURN_FIRST);
    shop.inTransaction(
        () -> {
          Future<?> result = shop.ship(race, FutureBodiesTest::sold);
          return shop.holdingShipping(
              () -> {
                race.callReturns();
                return assertBusy(result);
              });
        });
  }

  private static void repeat(Round round) throws Exception {
    for (int count = 0; count < ROUNDS; count++) {
      for (Order order : Order.values()) {
        round.play(new Race(order));
      }
    }
  }

  private Future<?> ship(Race race, Callable<Future<?>> body) throws Exception {
    Future<?> result = shop.ship(race, body);
    race.callReturns();
    return result;
  }

  private static Future<?> sold() {
    return CompletableFuture.completedFuture("sold");
  }

  private static boolean assertSold(Future<?> result) {
    assertThat(result).succeedsWithin(PATIENCE).isEqualTo("sold");
    return true;
  }

  private static boolean assertBusy(Future<?> result) {
    assertThatThrownBy(() -> result.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .cause()
        .isInstanceOfSatisfying(
            NotLeaderException.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(Reason.BUSY));
    return true;
  }
}
