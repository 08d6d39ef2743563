package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.ReceivesBroadcast;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.vertx.ConsumeEvent;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.regex.Pattern;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The build fails if a follower would acknowledge a message that no other replica gets. */
class ConsumerRefusalTest {

  private static final Pattern REFUSED =
      Pattern.compile(
          "(\\w+)\\(\\) (cannot be @LeaderOnly: a follower would drop|would lose) its (messages|event)");

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(Exclusive.class, Orders.class, Ticks.class, Unguarded.class))
          .overrideConfigKey("mp.messaging.incoming.rates.group.id", "shop-${quarkus.uuid}")
          .overrideConfigKey("mp.messaging.incoming.orders.group.id", "${GROUP:${quarkus.uuid}}")
          .assertException(
              refusal ->
                  assertThat(
                          REFUSED
                              .matcher(refusal.toString())
                              .results()
                              .map(found -> found.group(1)))
                      .as(refusal.toString())
                      .containsOnly("ofConnector", "ofCluster", "callsOther", "callsOwn", "later"));

  @Stereotype
  @LeaderOnly
  @Retention(RetentionPolicy.RUNTIME)
  @interface Exclusive {}

  @Singleton
  @Exclusive
  static class Orders {
    @Incoming("orders")
    void ofConnector(String text) {}

    @ConsumeEvent(value = "cluster", local = false)
    void ofCluster(String text) {}

    @ConsumeEvent("local")
    void localEvent(String text) {}

    void later(@ObservesAsync String text) {}

    @Incoming("rates")
    void ofOwnGroup(String text) {}

    @Incoming("ticks")
    void localChannel(String text) {}

    @Incoming("prices")
    @LeaderOnly
    @ReceivesBroadcast
    void copy(String text) {}

    @Incoming("retried")
    @LeaderOnly(onFollower = OnFollower.THROW)
    void throwing(String text) {}
  }

  @Singleton
  static class Unguarded {
    @Inject Orders orders;

    @Incoming("mail")
    void callsOther(String text) {
      orders.localEvent(text);
    }

    @Incoming("letters")
    void callsOwn(String text) {
      own();
    }

    @Incoming("notes")
    void acceptsTheSkip(String text) {
      optional();
    }

    @Incoming("rates")
    void hasOwnGroup(String text) {
      own();
    }

    @Scheduled(every = "1h")
    @LeaderOnly
    void own() {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void optional() {}
  }

  @Singleton
  static class Ticks {
    @Outgoing("ticks")
    String next() {
      return "tick";
    }
  }

  @Test
  void isNotBuilt() {
    fail("it was built");
  }
}
