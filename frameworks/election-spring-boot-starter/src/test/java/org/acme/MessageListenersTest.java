package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Fenced;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.ReceivesBroadcast;
import io.election.jdbc.JdbcFences;
import io.election.test.FakeElection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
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
import org.springframework.scheduling.annotation.Async;

/**
 * Listeners on an embedded broker. Their sessions acknowledge on receipt, so each message that is
 * skipped, rejected or answered with an exception is lost.
 */
class MessageListenersTest {

  private static final BrokerService BROKER = new BrokerService();
  private static final ActiveMQConnectionFactory CONNECTIONS =
      new ActiveMQConnectionFactory("vm://listeners?create=false");

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String queue = UUID.randomUUID().toString();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  @BeforeAll
  static void startBroker() throws Exception {
    BROKER.setBrokerName("listeners");
    BROKER.setPersistent(false);
    BROKER.setUseJmx(false);
    BROKER.setUseShutdownHook(false);
    BROKER.setDataDirectory("target/activemq");
    BROKER.start();
  }

  @AfterAll
  static void stopBroker() throws Exception {
    BROKER.stop();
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

  @Retention(RetentionPolicy.RUNTIME)
  @JmsListener(destination = "${queue}")
  @LeaderOnly(onFollower = OnFollower.THROW)
  @interface OnOrder {}

  static class Composed {
    @Autowired Ledger ledger;

    @OnOrder
    void receive(String text) {
      ledger.write(text);
    }
  }

  @LeaderOnly
  static class Repeated {
    @Autowired Ledger ledger;

    @JmsListener(destination = "${queue}-other")
    @JmsListener(destination = "${queue}")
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

  static class InOwnContainer extends Implementing {
    @Bean
    static DefaultMessageListenerContainer own(
        MessageListener listener, @Value("${queue}") String queue) {
      return containerOf(listener, queue);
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

  @ParameterizedTest
  @ValueSource(
      classes = {
        Annotated.class,
        Composed.class,
        Repeated.class,
        InOwnContainer.class,
        Adapted.class
      })
  void backlogWaitsForEachLeadership(Class<?> listener) {
    send(0, 20);
    var context = start(listener);
    FakeElection election = context.getBean(FakeElection.class);
    assertThat(subscribers()).isZero();

    election.grant();
    awaitHandled(context, 0, 20);
    election.revoke();
    await("the consumer has left", () -> subscribers() == 0);
    send(20, 40);
    election.grant();

    awaitHandled(context, 0, 40);
    assertThat(election.failures()).isEmpty();
  }

  @Test
  void messageTakenBeforeLossOfLeaseIsHandledAndPrefetchedOnesGoToSuccessor() {
    send(0, 10);
    var old = start(Annotated.class);
    FakeElection election = old.getBean(FakeElection.class);
    seen(old).gate = gate;
    election.grant(7);
    await("a message is taken", () -> !seen(old).received.isEmpty());

    // The listeners hear of the loss before the task is interrupted.
    election.subscribe(
        event -> {
          if (!election.isLeader()) {
            old.getBean(Annotated.class).receive("a direct call");
            gate.complete(null);
            awaitHandled(old, 0, 1);
          }
        });
    election.revoke();
    var next = start(Annotated.class);
    next.getBean(FakeElection.class).grant();

    assertThat(seen(old).handled).containsExactly("0");
    assertThat(seen(old).tokens).containsExactly(7L);
    awaitHandled(next, 1, 10);
  }

  static class FencedReceiver {
    @Autowired Ledger ledger;

    @Bean
    static JdbcTransactionManager manager(DataSource database) {
      return new JdbcTransactionManager(database);
    }

    @JmsListener(destination = "${queue}")
    @LeaderOnly
    @Fenced
    void receive(String text) {
      ledger.write(text);
    }
  }

  @Test
  void fencedListenerNeedsTransactedSession() {
    assertThat(contexts.refusal(beans(Contexts.Fake.class, FencedReceiver.class), "queue=" + queue))
        .contains("cannot be fenced", "transacted JMS session");
  }

  @Test
  void messageThatFenceRefusesGoesToSuccessor() throws Exception {
    String[] keys = {"transacted=true", "spring.application.name=orders"};
    send(0, 1);
    var old = start(FencedReceiver.class, keys);
    FakeElection election = old.getBean(FakeElection.class);
    seen(old).gate = gate;
    election.grant(7);
    await("a message is taken", () -> !seen(old).received.isEmpty());
    try (JdbcFences successor = JdbcFences.on(old.getBean(DataSource.class))) {
      successor.raise("orders", 8);
    }

    election.subscribe(
        event -> {
          if (!election.isLeader()) {
            gate.complete(null);
          }
        });
    election.revoke();
    var next = start(FencedReceiver.class, keys);
    next.getBean(FakeElection.class).grant(8);

    awaitHandled(next, 0, 1);
    assertThat(seen(old).handled).isEmpty();
  }

  @Test
  void stopHandsOverAfterCurrentMessage() throws Exception {
    List<Class<?>> beans = beans(Contexts.Real.class, Annotated.class);
    String[] keys = {"queue=" + queue, "election.engine=jdbc", "election.client.ttl=20s"};
    var old = contexts.start(beans, keys);
    Seen ofOld = seen(old);
    Election election = old.getBean(Election.class);
    ofOld.gate = gate;
    send(0, 10);
    await("a message is taken", () -> !ofOld.received.isEmpty());

    Thread closing = new Thread(old::close);
    closing.start();
    await("the drain begins", () -> !election.isLeader());
    var next = contexts.start(beans, keys);
    await("a leader is known", () -> next.getBean(Election.class).leader().isPresent());
    assertThat(next.getBean(Election.class).isLeader()).isFalse();
    gate.complete(null);
    closing.join();

    assertThat(ofOld.handled).containsExactly("0");
    awaitHandled(next, 1, 10);
  }

  @Test
  void containerThatApplicationStartsOnFollowerLosesNothing() {
    send(0, 10);
    var context = start(Annotated.class, "auto=false");
    FakeElection election = context.getBean(FakeElection.class);
    election.grant();
    election.revoke();
    assertThat(seen(context).received).isEmpty();

    container(context).start();
    await("it is stopped", () -> !container(context).isRunning() && subscribers() == 0);
    assertThat(seen(context).handled).isSubsetOf("0");

    election.grant();
    awaitHandled(context, 0, 10);
  }

  static class Forwarding {
    @Autowired Annotated guarded;
    @Autowired Seen seen;

    @JmsListener(destination = "${queue}-copies")
    void receive(String text) {
      guarded.receive(text);
      seen.received.add("forwarded");
    }
  }

  @Test
  void followerSkipsCallFromAnotherContainer() {
    List<Class<?>> all = new ArrayList<>(beans(Contexts.Fake.class, Annotated.class));
    all.add(Forwarding.class);
    var context = contexts.start(all, "queue=" + queue);

    new JmsTemplate(CONNECTIONS).convertAndSend(queue + "-copies", "0");

    await("the call has ended", () -> seen(context).received.contains("forwarded"));
    assertThat(seen(context).handled).isEmpty();
  }

  @Test
  void leaderWhoseContainerHasStoppedHandsOver() {
    List<Class<?>> beans = beans(Contexts.Real.class, Annotated.class);
    String[] keys = {"queue=" + queue, "election.engine=jdbc", "election.client.ttl=10s"};
    var old = contexts.start(beans, keys);
    send(0, 1);
    awaitHandled(old, 0, 1);
    var next = contexts.start(beans, keys);

    container(old).stop();
    await("the other one leads", next.getBean(Election.class)::isLeader);
    send(1, 3);

    awaitHandled(next, 1, 3);
  }

  @Test
  void followerUnsubscribesWithoutWaitingForMessage() {
    var context = start(Annotated.class, "auto=false");

    container(context).start();

    await("it is stopped", () -> !container(context).isRunning() && subscribers() == 0);
  }

  static class FencedService {
    @Bean
    static JdbcTransactionManager manager(DataSource database) {
      return new JdbcTransactionManager(database);
    }

    @LeaderOnly
    @Fenced
    void write() {}
  }

  static class OnlyListening {
    @Autowired Seen seen;

    @JmsListener(id = "orders", destination = "${queue}")
    @LeaderOnly
    void receive(String text) {
      seen.handled.add(text);
    }
  }

  @Test
  void replicaCampaignsOnlyOnceItsContainerIsStarted() {
    List<Class<?>> beans =
        List.of(
            Contexts.Real.class,
            Messaging.class,
            Seen.class,
            OnlyListening.class,
            FencedService.class);
    var idle = contexts.start(beans, "queue=" + queue, "election.engine=jdbc", "auto=false");
    var worker = contexts.start(beans, "queue=" + queue, "election.engine=jdbc");
    send(0, 3);
    awaitHandled(worker, 0, 3);
    worker.close();

    send(3, 6);
    container(idle).start();
    awaitHandled(idle, 3, 6);
  }

  @Test
  void restartedContextConsumesOnlyAsLeader() {
    var context = start(Annotated.class);
    context.stop();
    context.start();
    assertThat(container(context).isRunning()).isFalse();

    send(0, 3);
    context.getBean(FakeElection.class).grant();
    awaitHandled(context, 0, 3);
  }

  static class Broadcast {
    @Autowired Seen seen;

    @JmsListener(destination = "${queue}")
    @LeaderOnly
    @ReceivesBroadcast
    void receive(String text) {
      seen.handled.add(text);
    }
  }

  @Test
  void followerSkipsBroadcasts() {
    var context = start(Broadcast.class);
    send(0, 3);

    await("all are received", () -> seen(context).received.contains("2"));
    assertThat(seen(context).handled).isEmpty();
    assertThat(container(start(Annotated.class, "topic=true")).isRunning()).isTrue();
  }

  static class Asynchronous {
    @Async
    @JmsListener(destination = "${queue}")
    @LeaderOnly
    void receive(String text) {}
  }

  static class InSimpleContainer {
    @JmsListener(destination = "${queue}", containerFactory = "simple")
    @LeaderOnly
    void receive(String text) {}
  }

  public static class PartlyGuarded extends Adapted {
    public void handleMessage(byte[] bytes) {}
  }

  /** These four stand for the types of other libraries, which are recognized by name. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface SqsListener {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface ServiceActivator {}

  static class AmqpInboundChannelAdapter {}

  static class BindableFunctionProxyFactory {}

  static class OfOtherBroker {
    @SqsListener
    @LeaderOnly
    void receive(String text) {}
  }

  static class Throwing {
    @SqsListener
    @LeaderOnly(onFollower = OnFollower.THROW)
    void receive(String text) {}
  }

  static class Activator {
    @ServiceActivator
    @LeaderOnly
    void receive(String text) {}
  }

  @LeaderOnly
  static class Sink implements Consumer<String> {
    @Override
    @LeaderOnly(onFollower = OnFollower.THROW)
    public Consumer<String> andThen(Consumer<? super String> next) {
      return next::accept;
    }

    @Override
    public void accept(String text) {}
  }

  static Stream<Arguments> refused() {
    return Stream.of(
        Arguments.of(List.of(Asynchronous.class), "without @Async"),
        Arguments.of(List.of(InSimpleContainer.class), "use a DefaultMessageListenerContainer"),
        Arguments.of(List.of(PartlyGuarded.class), "the same @LeaderOnly"),
        Arguments.of(List.of(Implementing.class), "runAsLeader"),
        Arguments.of(List.of(OfOtherBroker.class), "runAsLeader"),
        Arguments.of(List.of(Activator.class, AmqpInboundChannelAdapter.class), "runAsLeader"),
        Arguments.of(List.of(Sink.class, BindableFunctionProxyFactory.class), "runAsLeader"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void consumerThatCannotBeControlledIsRefused(List<Class<?>> own, String remedy) {
    List<Class<?>> all = new ArrayList<>(beans(Contexts.Fake.class, own.get(0)));
    all.addAll(own);
    assertThat(contexts.refusal(all, "queue=" + queue, "spring.cloud.stream.default.group=shop"))
        .contains(own.get(0).getName(), "would drop its messages", remedy, "@ReceivesBroadcast");
  }

  @Test
  void boundFunctionIsBroadcastUnlessItHasGroup() {
    List<Class<?>> beans =
        List.of(Contexts.Fake.class, Functions.class, BindableFunctionProxyFactory.class);
    String bindings = "spring.cloud.stream.bindings.";

    assertThat(contexts.start(beans, bindings + "other-in-0.group=shop").isRunning()).isTrue();
    assertThat(contexts.refusal(beans, bindings + "priceSink-in-0.group=shop"))
        .contains("would drop its messages");
  }

  static class Functions {
    @Bean
    Sink priceSink() {
      return new Sink();
    }
  }

  @Lazy
  static class Late extends Annotated {}

  @Test
  void listenerMadeAfterStartIsRefusedBeforeItSubscribes() {
    var context = start(Late.class);

    assertThatThrownBy(() -> context.getBean(Late.class)).hasStackTraceContaining("@Lazy(false)");
    assertThat(context.getBean(JmsListenerEndpointRegistry.class).getListenerContainers())
        .isEmpty();
  }

  @Test
  void throwingLocalAndInactiveListenersAreAccepted() {
    var context =
        contexts.start(
            List.of(
                Contexts.Fake.class,
                Throwing.class,
                Activator.class,
                Sink.class,
                Asynchronous.class));

    assertThat(context.isRunning()).isTrue();
  }

  private ConfigurableApplicationContext start(Class<?> listener, String... keys) {
    return contexts.start(
        beans(Contexts.Fake.class, listener),
        Stream.concat(Stream.of("queue=" + queue), Stream.of(keys)).toArray(String[]::new));
  }

  private static List<Class<?>> beans(Class<?> election, Class<?> listener) {
    return List.of(election, Messaging.class, Seen.class, Ledger.class, listener);
  }

  private static Seen seen(ConfigurableApplicationContext context) {
    return context.getBean(Seen.class);
  }

  private static MessageListenerContainer container(ConfigurableApplicationContext context) {
    return context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("orders");
  }

  private static DefaultMessageListenerContainer containerOf(
      MessageListener listener, String queue) {
    var container = new DefaultMessageListenerContainer();
    container.setConnectionFactory(CONNECTIONS);
    container.setDestinationName(queue);
    container.setReceiveTimeout(20);
    container.setupMessageListener(listener);
    return container;
  }

  private static void awaitHandled(ConfigurableApplicationContext context, int from, int to) {
    await("all messages are handled", () -> seen(context).handled.size() >= to - from);
    assertThat(seen(context).handled)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(from, to).mapToObj(String::valueOf).toList());
  }

  private void send(int from, int to) {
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

  private int subscribers() {
    try {
      return BROKER.getDestination(new ActiveMQQueue(queue)).getConsumers().size();
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }

  private static String text(Message message) {
    try {
      return ((TextMessage) message).getText();
    } catch (JMSException failure) {
      throw new AssertionError(failure);
    }
  }
}
