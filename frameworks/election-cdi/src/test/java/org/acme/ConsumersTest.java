package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.ReceivesBroadcast;
import io.election.fixtures.LogLines;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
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
  void topicThatNamesQueueOfArtemisGetsWarning() {
    String channels = "mp.messaging.incoming.";
    try (LogLines log = LogLines.open()) {
      deployments.startWithFakes(
          List.of(OfQualifiedQueue.class, OfTopic.class, OfConnector.class),
          channels + "raw.connector=smallrye-in-memory",
          channels + "orders.connector=smallrye-jms",
          channels + "orders.destination-type=topic",
          channels + "orders.destination=orders::billing");

      assertThat(log.told())
          .filteredOn(line -> line.contains("as a shared queue"))
          .satisfiesExactlyInAnyOrder(
              line -> assertThat(line).contains("OfQualifiedQueue"),
              line -> assertThat(line).contains("the channel orders"));
    }
  }
}
