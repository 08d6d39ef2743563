package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.scheduling.annotation.Async;

/** The start fails if a follower would drop the messages of a listener. */
class RefusedListenersTest extends ListenerTestBase {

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

  /** These two stand for the types of other libraries, which are recognized by name. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface SqsListener {}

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

  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class LocalSink extends Sink {}

  @Test
  void throwingLocalAndInactiveListenersAreAccepted() {
    var context =
        contexts.start(
            List.of(
                Contexts.Fake.class,
                Throwing.class,
                Activator.class,
                LocalSink.class,
                Asynchronous.class));

    assertThat(context.isRunning()).isTrue();
  }
}
