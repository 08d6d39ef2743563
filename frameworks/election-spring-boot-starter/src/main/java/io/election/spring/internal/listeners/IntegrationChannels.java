package io.election.spring.internal.listeners;

import static io.election.spring.internal.LibraryObjects.field;
import static io.election.spring.internal.LibraryObjects.isA;
import static io.election.spring.internal.LibraryObjects.property;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/** Follows the channels of Spring Integration from the inbound adapters to an endpoint. */
final class IntegrationChannels {

  /** Matches the simple names of the types that take messages from a broker. */
  static final String OF_BROKER =
      "(Jms|Amqp|Kafka|Mqtt|RabbitStream|PubSub|Sqs|Kinesis|ServiceBus|EventHubs|RedisQueue)\\w*(MessageDriven\\w+|Inbound(ChannelAdapter|Gateway)|(Message|Polling)Source)|Abstract(Jms|Amqp|Kafka)Channel";

  /** These fields lead from a handler to the application's bean. */
  private static final List<String> PATH =
      List.of(
          "transformer", "selector", "processor", "messageProcessor", "delegate", "targetObject");

  /** The origin of a listener's messages. */
  enum Source {
    BROKER,
    LOCAL,
    UNKNOWN
  }

  private final ApplicationContext context;
  private final List<Object> consumers = new ArrayList<>();

  /** The channels that a broker's messages reach. Null stands for those that cannot be told. */
  private final Set<@Nullable Object> ofBrokers = new HashSet<>();

  private final Set<@Nullable Object> ofLocalPollers = new HashSet<>();

  private IntegrationChannels(ApplicationContext context) {
    this.context = context;
  }

  /** Returns the origin of an endpoint's messages, in an application with a broker's adapter. */
  static Source sourceOf(BeanMethod use, ApplicationContext context) {
    try {
      return new IntegrationChannels(context).trace(use);
    } catch (BeansException | ClassNotFoundException unresolved) {
      return Source.UNKNOWN;
    }
  }

  private Source trace(BeanMethod use) throws ClassNotFoundException {
    Class<?> type =
        ClassUtils.forName(
            "org.springframework.integration.support.context.NamedComponent",
            context.getClassLoader());
    var components = context.getBeansOfType(type, false, false).values();
    components.stream().filter(each -> isA(each, "IntegrationConsumer")).forEach(consumers::add);
    for (Object component : components) {
      Object polled = property(component, "messageSource");
      if (polled != null) {
        boolean isOfBroker =
            isA(polled, OF_BROKER) || isA(AopProxyUtils.getSingletonTarget(polled), OF_BROKER);
        follow(output(component), isOfBroker ? ofBrokers : ofLocalPollers);
      } else if (isA(component, OF_BROKER) && !isA(component, "MessageSource")) {
        follow(isA(component, "MessageChannel") ? component : output(component), ofBrokers);
      }
    }
    List<Object> inputs = inputs(use);
    if (!Collections.disjoint(ofBrokers, inputs)) {
      return Source.BROKER;
    }
    return !inputs.isEmpty() && ofLocalPollers.containsAll(inputs) && !ofBrokers.contains(null)
        ? Source.LOCAL
        : Source.UNKNOWN;
  }

  private static @Nullable Object output(Object adapter) {
    Object ofJmsListener = field(property(adapter, "listener"), "gatewayDelegate");
    Object requests = property(ofJmsListener == null ? adapter : ofJmsListener, "requestChannel");
    return requests == null ? property(adapter, "outputChannel") : requests;
  }

  private void follow(@Nullable Object channel, Set<@Nullable Object> reached) {
    if (!reached.add(channel) || channel == null) {
      return;
    }
    for (Object consumer : consumers) {
      if (channel.equals(property(consumer, "inputChannel"))) {
        Object handler = property(consumer, "handler");
        if (isA(
            handler, "MessageRouter|MessageHandlerChain|GatewayMessageHandler|ContentEnricher")) {
          reached.add(null);
        }
        Stream.ofNullable(property(consumer, "outputChannel"))
            .forEach(next -> follow(next, reached));
        Stream.ofNullable(property(handler, "discardChannel"))
            .forEach(next -> follow(next, reached));
      }
    }
  }

  /**
   * Returns the channel in the method's annotation, or else those whose consumers call its bean.
   */
  private List<Object> inputs(BeanMethod use) {
    List<Object> named =
        MergedAnnotations.from(use.method(), SearchStrategy.TYPE_HIERARCHY).stream()
            .flatMap(annotation -> annotation.getValue("inputChannel", String.class).stream())
            .filter(name -> !name.isEmpty())
            .map(name -> context.getBean(context.getEnvironment().resolvePlaceholders(name)))
            .toList();
    return named.isEmpty()
        ? consumers.stream()
            .filter(consumer -> calls(property(consumer, "handler"), use, PATH.size()))
            .flatMap(consumer -> Stream.ofNullable(property(consumer, "inputChannel")))
            .toList()
        : named;
  }

  private static boolean calls(@Nullable Object node, BeanMethod use, int depth) {
    if (node instanceof Advised) {
      return use.bean().isAssignableFrom(AopProxyUtils.ultimateTargetClass(node));
    }
    return node != null
        && depth > 0
        && PATH.stream().anyMatch(name -> calls(field(node, name), use, depth - 1));
  }
}
