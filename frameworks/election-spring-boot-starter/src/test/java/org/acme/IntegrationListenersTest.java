package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.test.FakeElection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.IntegrationFlowBuilder;
import org.springframework.integration.dsl.Pollers;
import org.springframework.integration.jms.dsl.Jms;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHandler;

/** A Spring Integration endpoint is refused only if a broker feeds its channel. */
@ExtendWith(OutputCaptureExtension.class)
class IntegrationListenersTest extends ListenerTestBase {

  static class Activator {
    @Autowired Seen seen;

    @ServiceActivator(inputChannel = "work")
    @LeaderOnly
    public void receive(String text) {
      seen.handled.add(text);
    }
  }

  @EnableIntegration
  static class Flows {
    @Bean
    IntegrationFlow ticks() {
      return IntegrationFlow.fromSupplier(
              () -> "tick", source -> source.poller(Pollers.fixedDelay(20)))
          .channel("work")
          .get();
    }

    @Bean
    IntegrationFlow orders(@Value("${queue}") String queue, @Value("${flow}") String flow) {
      return switch (flow) {
        case "direct" -> from(queue).channel("work").get();
        case "transformed" -> from(queue).transform("payload.trim()").channel("work").get();
        case "discarded" ->
            from(queue).filter("false", filter -> filter.discardChannel("work")).nullChannel();
        case "polled" ->
            IntegrationFlow.from(
                    Jms.inboundAdapter(CONNECTIONS).destination(queue),
                    source -> source.poller(Pollers.fixedDelay(20)))
                .channel("work")
                .get();
        case "gateway" ->
            IntegrationFlow.from(Jms.inboundGateway(CONNECTIONS).requestDestination(queue))
                .channel("work")
                .get();
        case "channel" ->
            IntegrationFlow.from(Jms.channel("stored", CONNECTIONS).destination(queue))
                .channel("work")
                .get();
        case "routed" -> from(queue).route("headers.target").get();
        default -> from(queue).handle(message -> {}).get();
      };
    }
  }

  @Test
  void localPollerWorksBesideUnrelatedAdapter(CapturedOutput output) {
    var context = contexts.start(with(Activator.class), "queue=" + queue, "flow=unrelated");
    assertThat(seen(context).handled).isEmpty();

    context.getBean(FakeElection.class).grant();

    await("the leader handles a tick", () -> seen(context).handled.contains("tick"));
    assertThat(logged(output, "cannot tell")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"direct", "transformed", "discarded", "polled", "gateway", "channel"})
  void endpointThatBrokerFeedsIsRefused(String flow) {
    assertThat(contexts.refusal(with(Activator.class), "queue=" + queue, "flow=" + flow))
        .contains("Activator", "would drop its messages", "runAsLeader");
  }

  @Test
  void routerBehindBrokerGetsWarning(CapturedOutput output) {
    contexts.start(with(Activator.class), "queue=" + queue, "flow=routed");

    assertThat(logged(output, "cannot tell")).singleElement().asString().contains("Activator");
  }

  static class WithoutChannel {
    @Bean
    static IntegrationFlow own(WithoutChannel bean, @Value("${queue}") String queue) {
      return from(queue).handle(bean).get();
    }

    @ServiceActivator
    @LeaderOnly
    public void receive(String text) {}
  }

  static class Handler implements MessageHandler {
    @Bean
    static IntegrationFlow own(Handler bean, @Value("${queue}") String queue) {
      return from(queue).handle(bean).get();
    }

    @Override
    @LeaderOnly
    public void handleMessage(Message<?> message) {}
  }

  @ParameterizedTest
  @ValueSource(classes = {WithoutChannel.class, Handler.class})
  void beanInFlowOfBrokerIsRefused(Class<?> bean) {
    assertThat(contexts.refusal(with(bean), "queue=" + queue, "flow=unrelated"))
        .contains(bean.getName(), "would drop its messages");
  }

  private static IntegrationFlowBuilder from(String queue) {
    return IntegrationFlow.from(
        Jms.messageDrivenChannelAdapter(CONNECTIONS)
            .destination(queue)
            .configureListenerContainer(container -> container.receiveTimeout(20)));
  }

  private static List<Class<?>> with(Class<?> endpoint) {
    return List.of(Contexts.Fake.class, Seen.class, endpoint, Flows.class);
  }
}
