package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerContainerFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.jms.support.converter.SimpleMessageConverter;

/**
 * Listeners on an embedded broker. Their sessions acknowledge on receipt, so each message that is
 * skipped, rejected or answered with an exception is lost.
 */
abstract class ListenerTestBase {

  private static BrokerService broker;
  static final ActiveMQConnectionFactory CONNECTIONS =
      new ActiveMQConnectionFactory("vm://listeners?create=false");

  @RegisterExtension final Contexts contexts = new Contexts();

  final String queue = UUID.randomUUID().toString();
  final CompletableFuture<Void> gate = new CompletableFuture<>();

  @BeforeAll
  static void startBroker() throws Exception {
    broker = new BrokerService();
    broker.setBrokerName("listeners");
    broker.setPersistent(false);
    broker.setUseJmx(false);
    broker.setUseShutdownHook(false);
    broker.setDataDirectory("target/activemq");
    broker.start();
  }

  @AfterAll
  static void stopBroker() throws Exception {
    broker.stop();
  }

  @AfterEach
  void openGate() {
    gate.complete(null);
  }

  static class Seen {
    final List<String> received = new CopyOnWriteArrayList<>();
    final List<String> handled = new CopyOnWriteArrayList<>();
    final List<Long> tokens = new CopyOnWriteArrayList<>();

    /** Holds a message after its receipt, and before the check of the lease. */
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
  }

  static class Ledger {
    @Autowired Seen seen;

    @EventListener
    @LeaderOnly
    void write(String text) {
      seen.tokens.add(LeaderCall.current().token());
      seen.handled.add(text);
    }
  }

  @EnableJms
  static class Messaging {
    @Bean
    DefaultJmsListenerContainerFactory jmsListenerContainerFactory(
        Seen seen,
        @Value("${topic:false}") boolean isTopic,
        @Value("${transacted:false}") boolean isTransacted,
        @Value("${auto:true}") boolean isAuto) {
      var factory = new DefaultJmsListenerContainerFactory();
      factory.setConnectionFactory(CONNECTIONS);
      factory.setReceiveTimeout(20L);
      factory.setPubSubDomain(isTopic);
      factory.setAutoStartup(isAuto);
      factory.setSessionTransacted(isTransacted);
      factory.setMessageConverter(
          new SimpleMessageConverter() {
            @Override
            public Object fromMessage(Message message) {
              seen.received.add(text(message));
              seen.gate.join();
              return text(message);
            }
          });
      return factory;
    }

    @Bean
    SimpleJmsListenerContainerFactory simple() {
      var factory = new SimpleJmsListenerContainerFactory();
      factory.setConnectionFactory(CONNECTIONS);
      return factory;
    }

    @Bean
    DataSource database(@Value("${queue}") String name) {
      return new DriverManagerDataSource("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");
    }
  }

  static class Annotated {
    @Autowired Ledger ledger;

    @JmsListener(id = "orders", destination = "${queue}")
    @LeaderOnly
    void receive(String text) {
      ledger.write(text);
    }
  }

  static class Implementing implements MessageListener {
    @Autowired Ledger ledger;

    @Override
    @LeaderOnly
    public void onMessage(Message message) {
      ledger.write(text(message));
    }
  }

  public static class Adapted {
    @Autowired Ledger ledger;

    @Bean
    static DefaultMessageListenerContainer own(Adapted bean, @Value("${queue}") String queue) {
      return containerOf(new MessageListenerAdapter(bean), queue);
    }

    @LeaderOnly
    public void handleMessage(String text) {
      ledger.write(text);
    }
  }

  ConfigurableApplicationContext start(Class<?> listener, String... keys) {
    return contexts.start(
        beans(Contexts.Fake.class, listener),
        Stream.concat(Stream.of("queue=" + queue), Stream.of(keys)).toArray(String[]::new));
  }

  static List<Class<?>> beans(Class<?> election, Class<?> listener) {
    return List.of(election, Messaging.class, Seen.class, Ledger.class, listener);
  }

  static Seen seen(ConfigurableApplicationContext context) {
    return context.getBean(Seen.class);
  }

  static MessageListenerContainer container(ConfigurableApplicationContext context) {
    return context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("orders");
  }

  static DefaultMessageListenerContainer containerOf(MessageListener listener, String queue) {
    var container = new DefaultMessageListenerContainer();
    container.setConnectionFactory(CONNECTIONS);
    container.setDestinationName(queue);
    container.setReceiveTimeout(20);
    container.setupMessageListener(listener);
    return container;
  }

  static void awaitHandled(ConfigurableApplicationContext context, int from, int to) {
    await("all messages are handled", () -> seen(context).handled.size() >= to - from);
    assertThat(seen(context).handled)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(from, to).mapToObj(String::valueOf).toList());
  }

  void send(int from, int to) {
    new JmsTemplate(CONNECTIONS)
        .execute(
            queue,
            (session, producer) -> {
              for (int number = from; number < to; number++) {
                producer.send(session.createTextMessage(String.valueOf(number)));
              }
              return null;
            });
  }

  int subscribers() {
    try {
      return broker.getDestination(new ActiveMQQueue(queue)).getConsumers().size();
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }

  static String text(Message message) {
    try {
      return ((TextMessage) message).getText();
    } catch (JMSException failure) {
      throw new AssertionError(failure);
    }
  }
}
