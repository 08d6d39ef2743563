package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.LeaderOnly;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;

/** An operator stops consuming for maintenance, as the guide to message listeners shows. */
class SuspendedListenersTest {

  private static final ActiveMQConnectionFactory BROKER =
      new ActiveMQConnectionFactory(
          "vm://suspended?broker.persistent=false&broker.useJmx=false&broker.useShutdownHook=false");

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  @EnableJms
  static class Messaging {
    @Bean
    DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
      var factory = new DefaultJmsListenerContainerFactory();
      factory.setConnectionFactory(BROKER);
      factory.setReceiveTimeout(20L);
      return factory;
    }
  }

  static class Ledger {
    final Queue<String> orders = new ConcurrentLinkedQueue<>();
  }

  static class Orders {
    private final Ledger ledger;

    Orders(Ledger ledger) {
      this.ledger = ledger;
    }

    @JmsListener(id = "orders", destination = "orders")
    @LeaderOnly("orders")
    void receive(String text) {
      ledger.orders.add(text);
    }
  }

  @Test
  void nobodyConsumesAfterAllHaveLeftUntilOneEntersAgain() throws Exception {
    try (var keepsBroker = BROKER.createConnection()) {
      keepsBroker.start();
      JmsTemplate queue = new JmsTemplate(BROKER);
      ApplicationContext leader = startReplica();
      await("the first replica consumes", () -> consumes(leader));
      ApplicationContext follower = startReplica();

      follower.getBean(Elections.class).leave("orders");
      leader.getBean(Elections.class).leave("orders");
      await("the leader has stopped", () -> !consumes(leader));
      queue.convertAndSend("orders", "during the maintenance");

      // A third replica gets the name, which shows that neither of the two waits for it.
      Elections third =
          contexts
              .start(
                  List.of(Contexts.Real.class, LifecycleTest.Database.class),
                  url,
                  "election.engine=jdbc")
              .getBean(Elections.class);
      await("the name was free", third.election("orders")::isLeader);
      third.leave("orders");
      assertThat(List.of(leader, follower))
          .noneMatch(SuspendedListenersTest::consumes)
          .allMatch(replica -> received(replica).isEmpty());

      follower.getBean(Elections.class).election("orders");
      await("the message has waited", () -> !received(follower).isEmpty());
      leader.getBean(Elections.class).election("orders");
      follower.getBean(Elections.class).leave("orders");
      await("the former leader can consume again", () -> consumes(leader));
      assertThat(received(follower)).containsExactly("during the maintenance");
    }
  }

  private ApplicationContext startReplica() {
    return contexts.start(
        List.of(
            Contexts.Real.class,
            LifecycleTest.Database.class,
            Messaging.class,
            Ledger.class,
            Orders.class),
        url,
        "election.engine=jdbc");
  }

  private static Queue<String> received(ApplicationContext replica) {
    return replica.getBean(Ledger.class).orders;
  }

  private static boolean consumes(ApplicationContext replica) {
    return replica
        .getBean(JmsListenerEndpointRegistry.class)
        .getListenerContainer("orders")
        .isRunning();
  }
}
