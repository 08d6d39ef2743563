package org.acme;

import static org.acme.Attempts.Outcome.REFUSED;
import static org.acme.Attempts.Outcome.RETURNED;
import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.ReceivesBroadcast;
import io.election.test.FakeElection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.acme.RefusedListenersTest.SqsListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

/** A follower throws instead of skipping while it handles a message that no other replica gets. */
class FollowerListenersTest extends ListenerTestBase {

  static class Later {
    @Async
    @LeaderOnly(onFollower = OnFollower.THROW)
    void archive() {}

    @Async
    @LeaderOnly(onFollower = OnFollower.THROW)
    CompletableFuture<String> report() {
      return CompletableFuture.completedFuture("report");
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void optional() {}
  }

  @EnableAsync
  @Import({Attempts.class, Later.class})
  static class Listeners {
    @Autowired Attempts attempts;
    @Autowired Later later;
    @Autowired ApplicationEventPublisher events;

    @Bean
    static DefaultMessageListenerContainer ofQueue(
        Attempts attempts, @Value("${queue}") String queue) {
      return containerOf(_ -> attempts.publish("lambda"), queue + "-lambda");
    }

    @Bean
    static DefaultMessageListenerContainer ofTopic(
        Attempts attempts, @Value("${queue}") String queue) {
      var container = containerOf(_ -> attempts.publish("topic"), queue + "-topic");
      container.setPubSubDomain(true);
      return container;
    }

    @EventListener(ApplicationReadyEvent.class)
    void atStart() {
      attempts.publish("start");
      attempts.attempt("async at start", later::archive);
    }

    @JmsListener(destination = "${queue}")
    void annotated(String text) {
      attempts.publish("annotated");
      attempts.attempt("optional", later::optional);
      attempts.attempt("async", later::archive);
      attempts.attempt("future", () -> assertThat(later.report()).isNotNull());
    }

    @JmsListener(destination = "${queue}-copy")
    @ReceivesBroadcast
    void declared(String text) {
      attempts.publish("declared");
    }

    @SqsListener
    void ofOtherLibrary(String text) {
      events.publishEvent(text);
    }
  }

  @Test
  void followerThrowsOnlyIfItWouldLoseTheMessage() {
    var context = start(Listeners.class);
    Attempts attempts = context.getBean(Attempts.class);
    var queues = new JmsTemplate(CONNECTIONS);
    var topics = new JmsTemplate(CONNECTIONS);
    topics.setPubSubDomain(true);
    await(
        "the topic has its subscriber",
        context.getBean("ofTopic", DefaultMessageListenerContainer.class)
            ::isRegisteredWithDestination);

    List.of("", "-lambda", "-copy").forEach(end -> queues.convertAndSend(queue + end, "1"));
    topics.convertAndSend(queue + "-topic", "1");

    for (String caller : List.of("annotated", "lambda", "async")) {
      assertThat(attempts.of(caller)).as(caller).isEqualTo(REFUSED);
    }
    for (String caller :
        List.of("topic", "declared", "optional", "future", "start", "async at start")) {
      assertThat(attempts.of(caller)).as(caller).isEqualTo(RETURNED);
    }
    assertThatThrownBy(() -> context.getBean(Listeners.class).ofOtherLibrary("1"))
        .isInstanceOf(NotLeaderException.class)
        .hasMessageContainingAll("Ledger.write()", "would lose the message", "@Exclusive");

    context.getBean(FakeElection.class).grant();
    send(0, 1);
    assertThat(attempts.of("annotated")).isEqualTo(RETURNED);
    assertThat(attempts.of("async")).isEqualTo(RETURNED);
  }

  static class Copies {
    @JmsListener(id = "orders", destination = "${queue}")
    @LeaderOnly
    @ReceivesBroadcast
    void receive(String text) {}
  }

  @Test
  void guardedBroadcastIsSkippedWithoutAnError() {
    var context = start(Copies.class);
    List<Throwable> errors = new CopyOnWriteArrayList<>();
    ((DefaultMessageListenerContainer) container(context)).setErrorHandler(errors::add);

    send(0, 2);

    await("the first is over", () -> seen(context).received.contains("1"));
    assertThat(errors).isEmpty();
  }

  @Import({Attempts.class, RefusedListenersTest.BindableFunctionProxyFactory.class})
  static class Streams {
    @Bean
    static Consumer<String> prices(Attempts attempts) {
      return attempts::publish;
    }
  }

  @ParameterizedTest
  @CsvSource({"destination, RETURNED", "group, REFUSED"})
  void functionOfAStreamThrowsOnlyInAGroup(String key, Attempts.Outcome outcome) {
    var context = start(Streams.class, "spring.cloud.stream.bindings.prices-in-0." + key + "=shop");
    Consumer<String> function =
        context
            .<Consumer<String>>getBeanProvider(
                ResolvableType.forClassWithGenerics(Consumer.class, String.class))
            .getObject();

    assertThat(inLateContainer(context, () -> function.accept("late"))).isEqualTo(outcome);
  }

  @Test
  void containerThatTheStartHasNotSeenCountsAsShared() {
    var context = start(Attempts.class);

    assertThat(inLateContainer(context, () -> context.getBean(Attempts.class).publish("late")))
        .isEqualTo(REFUSED);
  }

  private Attempts.Outcome inLateContainer(ApplicationContext context, Runnable listener) {
    var container = containerOf(_ -> listener.run(), queue);
    container.afterPropertiesSet();
    container.start();
    try {
      send(0, 1);
      return context.getBean(Attempts.class).of("late");
    } finally {
      container.shutdown();
    }
  }
}
