package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.ReceivesBroadcast;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The deployment fails if a follower would acknowledge a message that no other replica gets. */
class ConsumersTest {

  @RegisterExtension final Deployments deployments = new Deployments();

  @LeaderOnly
  static class Listening implements MessageListener {
    @Override
    public void onMessage(Message message) {}
  }

  @MessageDriven
  static class OfQueue extends Listening {}

  @MessageDriven(
      activationConfig =
          @ActivationConfigProperty(
              propertyName = "destinationType",
              propertyValue = "jakarta.jms.Topic"))
  static class OfTopic extends Listening {}

  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(
            propertyName = "destinationType",
            propertyValue = "jakarta.jms.Topic"),
        @ActivationConfigProperty(
            propertyName = "subscriptionDurability",
            propertyValue = "Durable")
      })
  static class OfDurableTopic extends Listening {}

  @MessageDriven
  static class OfOtherAdapter {
    @LeaderOnly
    public void onRecord(String text) {}
  }

  static class OfConnector {
    @Incoming("orders")
    @LeaderOnly
    void direct(String text) {}

    @Incoming("raw")
    @Outgoing("parsed")
    String parse(String text) {
      return text;
    }

    @Incoming("parsed")
    @LeaderOnly
    void processed(String text) {}
  }

  static class Harmless {
    @Channel("local")
    Emitter<String> emitter;

    @Incoming("local")
    @LeaderOnly
    void local(String text) {}

    @Incoming("prices")
    @LeaderOnly
    @ReceivesBroadcast
    void copy(String text) {}

    @Incoming("orders")
    @LeaderOnly(onFollower = OnFollower.THROW)
    void throwing(String text) {}
  }

  @Test
  void eachCompetingConsumerIsNamed() {
    assertThat(
            deployments.refusal(
                List.of(
                    Listening.class,
                    OfQueue.class,
                    OfDurableTopic.class,
                    OfOtherAdapter.class,
                    OfConnector.class)))
        .contains(
            "Listening.onMessage()",
            "OfQueue.onMessage()",
            "OfDurableTopic.onMessage()",
            "onRecord()",
            "direct()",
            "processed()",
            "runAsLeader",
            "@ReceivesBroadcast")
        .doesNotContain("parse()");
  }

  @Test
  void configurationTellsBroadcastFromSharedSubscription() {
    String channels = "mp.messaging.incoming.";
    assertThat(
            deployments.refusal(
                List.of(OfConnector.class),
                channels + "raw.connector=smallrye-mqtt",
                channels + "raw.topic=prices",
                channels + "orders.connector=smallrye-mqtt",
                channels + "orders.topic=$share/shop/orders"))
        .contains("direct()")
        .doesNotContain("processed()");
  }

  @Test
  void localBroadcastAndThrowingConsumersAreAccepted() {
    assertThat(deployments.startWithFakes(List.of(Harmless.class, OfTopic.class)).isRunning())
        .isTrue();
  }

  @MessageDriven(
      activationConfig = {
        @ActivationConfigProperty(
            propertyName = "destinationType",
            propertyValue = "jakarta.jms.Topic"),
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "orders::billing")
      })
  static class OfQualifiedQueue extends Listening {}

  @Test
  void topicThatNamesQueueOfArtemisIsRefused() {
    String channels = "mp.messaging.incoming.";
    assertThat(
            deployments.refusal(
                List.of(OfQualifiedQueue.class, OfTopic.class, OfConnector.class),
                channels + "raw.connector=smallrye-jms",
                channels + "raw.destination-type=topic",
                channels + "orders.connector=smallrye-jms",
                channels + "orders.destination-type=topic",
                channels + "orders.destination=orders::billing"))
        .contains("OfQualifiedQueue.onMessage()", "direct()")
        .doesNotContain("OfTopic", "processed()");
  }

  record Sale() {}

  static class Ledger {
    @LeaderOnly
    void write(@Observes String entry) {}

    @LeaderOnly
    void book(@Observes Sale sale) {}
  }

  static class Writing {
    @Inject Ledger ledger;
  }

  @MessageDriven
  static class UnguardedOfQueue extends Writing implements MessageListener {
    @Override
    public void onMessage(Message message) {
      ledger.write("entry");
    }
  }

  static class UnguardedOfChannels extends Writing {
    @Incoming("orders")
    void shared(String text) {
      ledger.write("entry");
    }

    @Incoming("prices")
    @ReceivesBroadcast
    void declared(String text) {
      ledger.write("entry");
    }

    @Incoming("rates")
    void recognized(String text) {
      ledger.write("entry");
    }
  }

  @Test
  void unguardedConsumerMustNotCallASkippingMethod() {
    assertThat(
            deployments.refusal(
                List.of(Ledger.class, UnguardedOfQueue.class, UnguardedOfChannels.class),
                "mp.messaging.incoming.rates.connector=smallrye-in-memory"))
        .contains(
            "UnguardedOfQueue.onMessage() would lose", "shared() would lose", "Ledger.write()")
        .doesNotContain("declared()", "recognized()");
  }

  @MessageDriven
  static class Forwarding implements MessageListener {
    @Inject Event<Sale> sales;

    @Override
    public void onMessage(Message message) {
      sell();
    }

    public void sell() {
      sales.fire(new Sale());
    }
  }

  static class ForwardingOfChannels {
    @Inject Event<Sale> sales;

    @Incoming("sales")
    void shared(Sale sale) {
      sales.fire(sale);
    }

    @Incoming("rates")
    void copy(Sale sale) {
      sales.fire(sale);
    }
  }

  @Test
  void followerThrowsWhileItHandlesAMessageThatNoOtherReplicaGets() {
    var container =
        deployments.startWithFakes(
            List.of(Ledger.class, Forwarding.class, ForwardingOfChannels.class),
            "mp.messaging.incoming.rates.connector=smallrye-in-memory");
    Forwarding driven = container.select(Forwarding.class).get();
    ForwardingOfChannels channels = container.select(ForwardingOfChannels.class).get();

    assertThatThrownBy(() -> driven.onMessage(null)).isInstanceOf(NotLeaderException.class);
    assertThatThrownBy(() -> channels.shared(new Sale())).isInstanceOf(NotLeaderException.class);
    assertThatNoException().isThrownBy(driven::sell);
    assertThatNoException().isThrownBy(() -> channels.copy(new Sale()));
  }

  @LeaderOnly
  static class Observers {
    void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) Sale sale) {}

    void asynchronous(@ObservesAsync Sale sale) {}

    void atOnce(@Observes Sale sale) {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void stated(@ObservesAsync Sale sale) {}
  }

  @Test
  void observerThatCannotThrowToItsPublisherMustStateItsAnswer() {
    assertThat(deployments.refusal(List.of(Observers.class)))
        .contains("committed()", "asynchronous()", "@Exclusive if any replica")
        .doesNotContain("atOnce()", "stated()");
  }
}
