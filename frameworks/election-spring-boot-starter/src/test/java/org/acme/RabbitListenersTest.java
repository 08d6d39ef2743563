package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Consumer;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.election.api.LeaderOnly;
import io.election.test.FakeElection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.acme.UnguardedListenersTest.Ledger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.invocation.InvocationOnMock;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.core.AnonymousQueue;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.Connection;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Spring AMQP's real containers, on a mock of RabbitMQ's channel instead of a broker. */
@ExtendWith(OutputCaptureExtension.class)
class RabbitListenersTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableRabbit
  static class Broker {
    final List<Consumer> consumers = new CopyOnWriteArrayList<>();
    final List<Long> acknowledged = new CopyOnWriteArrayList<>();
    final List<Long> rejected = new CopyOnWriteArrayList<>();
    final List<String> handled = new CopyOnWriteArrayList<>();
    volatile Runnable afterMessage = () -> {};
    final Set<Object> closedChannels = ConcurrentHashMap.newKeySet();

    /** RabbitMQ's client calls a channel's consumer in order. */
    volatile Executor dispatcher = Runnable::run;

    @Bean
    AbstractRabbitListenerContainerFactory<?> rabbitListenerContainerFactory(
        @Value("${direct:false}") boolean isDirect,
        @Value("${acknowledge:AUTO}") AcknowledgeMode mode) {
      var simple = new SimpleRabbitListenerContainerFactory();
      simple.setReceiveTimeout(20L);
      AbstractRabbitListenerContainerFactory<?> factory =
          isDirect ? new DirectRabbitListenerContainerFactory() : simple;
      factory.setConnectionFactory(mock(ConnectionFactory.class, this::answer));
      factory.setAcknowledgeMode(mode);
      return factory;
    }

    private Object answer(InvocationOnMock call) throws Throwable {
      return switch (call.getMethod().getName()) {
        case "createConnection" -> mock(Connection.class, this::answer);
        case "createChannel" -> mock(Channel.class, this::answer);
        case "isOpen" -> !closedChannels.contains(call.getMock());
        case "basicAck" -> {
          acknowledged.add(call.getArgument(0));
          yield null;
        }
        case "basicNack" -> {
          rejected.add(call.getArgument(0));
          yield null;
        }
        case "basicConsume" -> {
          Consumer consumer = call.getArgument(call.getArguments().length - 1);
          consumer.handleConsumeOk("tag");
          consumers.add(consumer);
          yield "tag";
        }
        case "basicCancel" -> {
          dispatcher.execute(
              () -> consumersOf(call).forEach(consumer -> consumer.handleCancelOk("tag")));
          yield null;
        }
        case "close" -> {
          if (call.getMock() instanceof Channel) {
            closedChannels.add(call.getMock());
            var signal =
                new ShutdownSignalException(
                    false,
                    true,
                    new AMQP.Channel.Close.Builder().replyCode(200).replyText("OK").build(),
                    call.getMock());
            List<Consumer> closed = consumersOf(call);
            consumers.removeAll(closed);
            closed.forEach(consumer -> consumer.handleShutdownSignal("tag", signal));
          }
          yield null;
        }
        default -> RETURNS_DEFAULTS.answer(call);
      };
    }

    /** A stopped container can close its channel again after the next start has opened another. */
    private List<Consumer> consumersOf(InvocationOnMock call) {
      return consumers.stream()
          .filter(consumer -> ((DefaultConsumer) consumer).getChannel().equals(call.getMock()))
          .toList();
    }

    @Bean
    Queue own() {
      return new AnonymousQueue(() -> "own");
    }

    @Bean
    Queue temporary() {
      return new Queue("temporary", true, false, true);
    }

    @Bean
    Declarables others() {
      return new Declarables(new Queue("orders"), new Queue("listed", true, false, true));
    }

    void deliver(long tag) throws Exception {
      await("the leader subscribes", () -> !consumers.isEmpty());
      deliver(consumers.get(0), tag);
    }

    void deliver(Consumer consumer, long tag) throws Exception {
      consumer.handleDelivery(
          "tag",
          new Envelope(tag, false, "", "orders"),
          new AMQP.BasicProperties.Builder().contentType("text/plain").build(),
          String.valueOf(tag).getBytes(UTF_8));
    }

    void handle(String text) {
      handled.add(text);
      afterMessage.run();
    }
  }

  static class OnMethod {
    @Autowired Broker broker;

    @RabbitListener(id = "orders", queues = "${queue:orders}")
    @LeaderOnly
    void receive(String text) {
      broker.handle(text);
    }
  }

  @RabbitListener(id = "orders", queues = "orders")
  static class OnClass {
    @Autowired Broker broker;

    @RabbitHandler
    @LeaderOnly
    void receive(String text) {
      broker.handle(text);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void containerFollowsEachLeadership(boolean isDirect, CapturedOutput output) throws Exception {
    var context = contexts.start(with(OnMethod.class), "direct=" + isDirect);
    Broker broker = context.getBean(Broker.class);
    FakeElection election = context.getBean(FakeElection.class);
    assertThat(isRunning(context)).isFalse();

    for (long tag : List.of(1L, 2L)) {
      election.grant();
      broker.deliver(tag);
      await("it is acknowledged", () -> broker.acknowledged.contains(tag));
      election.revoke();
      await("the consumer has left", broker.consumers::isEmpty);
    }

    assertThat(broker.handled).containsExactly("1", "2");
    assertThat(logged(output, "cannot hand over")).isEmpty();
    assertThat(logged(output, "internals")).isEmpty();
  }

  @Test
  void formerLeaderLeavesPrefetchedMessagesUnacknowledged() throws Exception {
    var context = contexts.start(with(OnClass.class));
    Broker broker = context.getBean(Broker.class);
    FakeElection election = context.getBean(FakeElection.class);
    broker.afterMessage = () -> await("the lease is lost", () -> !election.isLeader());
    election.grant();
    broker.deliver(1);
    broker.deliver(2);
    await("a message is taken", () -> !broker.handled.isEmpty());

    election.revoke();

    await("the consumer has left", broker.consumers::isEmpty);
    assertThat(broker.handled).containsExactly("1");
    assertThat(broker.acknowledged).containsExactly(1L);
  }

  @Test
  void directContainerReturnsPrefetchedMessagesWithoutRejectingEach() throws Exception {
    var context = contexts.start(with(OnMethod.class), "direct=true");
    Broker broker = context.getBean(Broker.class);
    FakeElection election = context.getBean(FakeElection.class);
    broker.afterMessage = () -> await("the lease is lost", () -> !election.isLeader());
    ExecutorService dispatcher = Executors.newSingleThreadExecutor();
    broker.dispatcher = dispatcher;
    election.grant();
    await("the leader subscribes", () -> !broker.consumers.isEmpty());
    Consumer consumer = broker.consumers.get(0);
    Future<?> prefetched =
        dispatcher.submit(
            () -> {
              for (long tag = 1; tag <= 3; tag++) {
                broker.deliver(consumer, tag);
              }
              return null;
            });
    await("a message is taken", () -> !broker.handled.isEmpty());

    election.revoke();
    prefetched.get();
    await("the consumer has left", broker.consumers::isEmpty);
    dispatcher.shutdown();

    assertThat(broker.acknowledged).containsExactly(1L);
    assertThat(broker.rejected).isEmpty();
  }

  @Test
  void directContainerStopsBeforeItsConsumersHaveStarted() throws Exception {
    var context = contexts.start(with(OnMethod.class), "direct=true", "election.drain-timeout=2m");
    var container =
        (DirectMessageListenerContainer)
            context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainer("orders");
    FakeElection election = context.getBean(FakeElection.class);
    List<Runnable> starts = new CopyOnWriteArrayList<>();
    container.setTaskExecutor(starts::add);
    election.grant();
    await("the start has begun", () -> !starts.isEmpty());

    election.revoke();
    await("it has stopped", () -> !container.isRunning());
    container.setTaskExecutor(task -> new Thread(task).start());
    election.grant();

    context.getBean(Broker.class).deliver(1);
    assertThat(context.getBean(Broker.class).acknowledged).containsExactly(1L);
  }

  @Test
  void anonymousQueueIsBroadcast(CapturedOutput output) {
    assertThat(isRunning(contexts.start(with(OnMethod.class), "queue=own"))).isTrue();
    assertThat(logged(output, "cannot hand over")).isEmpty();
  }

  @Test
  void modeWithoutAcknowledgementsIsRefused() {
    assertThat(contexts.refusal(with(OnMethod.class), "acknowledge=NONE"))
        .contains("use AUTO or MANUAL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"temporary", "listed"})
  void sharedQueueWithAutoDeleteIsRefused(String queue) {
    assertThat(contexts.refusal(with(OnMethod.class), "queue=" + queue))
        .contains("the queue " + queue, "without autoDelete");
  }

  @Test
  void unguardedListenerMayCallASkippingMethodOnlyWithItsOwnQueue() {
    List<Class<?>> beans =
        List.of(Contexts.Fake.class, Broker.class, Unguarded.class, Ledger.class);

    assertThat(contexts.refusal(beans, "queue=listed")).contains("Unguarded.receive() would lose");
    assertThat(contexts.start(beans, "queue=own").isRunning()).isTrue();
  }

  static class Unguarded {
    @Autowired Ledger ledger;

    @RabbitListener(queues = "${queue}")
    void receive(String text) {
      ledger.write(text);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void followerThrowsForAMessageButNotForAnIdleEvent(boolean isDirect) throws Exception {
    var context = contexts.start(with(Attempts.class));
    Attempts attempts = context.getBean(Attempts.class);
    Broker broker = context.getBean(Broker.class);
    var container =
        broker
            .rabbitListenerContainerFactory(isDirect, AcknowledgeMode.AUTO)
            .createListenerContainer();
    container.setQueueNames("orders");
    container.setIdleEventInterval(10);
    container.setMessageListener(_ -> attempts.publish("message"));
    container.setApplicationEventPublisher(
        event -> attempts.publish(event.getClass().getSimpleName()));
    container.afterPropertiesSet();
    container.start();
    try {
      broker.deliver(1);
      assertThat(attempts.of("message")).isEqualTo(Attempts.Outcome.REFUSED);
      assertThat(attempts.of("ListenerContainerIdleEvent")).isEqualTo(Attempts.Outcome.RETURNED);
    } finally {
      container.destroy();
    }
  }

  private static List<Class<?>> with(Class<?> listener) {
    return List.of(Contexts.Fake.class, Broker.class, listener);
  }

  private static boolean isRunning(ConfigurableApplicationContext context) {
    return context
        .getBean(RabbitListenerEndpointRegistry.class)
        .getListenerContainer("orders")
        .isRunning();
  }
}
