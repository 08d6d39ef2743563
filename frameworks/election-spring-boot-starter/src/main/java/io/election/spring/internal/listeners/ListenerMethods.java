package io.election.spring.internal.listeners;

import io.election.api.ReceivesBroadcast;
import io.election.framework.calls.MessageRules;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.spring.internal.guard.SpringRules;
import io.election.spring.internal.listeners.IntegrationChannels.Source;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;

/** Adds Spring's ways to deliver a message to the {@link MessageRules}. */
final class ListenerMethods {

  private static final Pattern WITH_REGISTRY =
      Pattern.compile("(Jms|Rabbit|Kafka)(Listener|Handler)");
  private static final Pattern OTHER =
      Pattern.compile("(Amqp|Pulsar|ReactivePulsar|Sqs|ServiceBus|EventHubs)(Listener|Handler)");
  private static final Pattern INTEGRATION =
      Pattern.compile("ServiceActivator|Transformer|Filter|Router|Splitter|Aggregator");
  private static final String MESSAGE_HANDLER = "org.springframework.messaging.MessageHandler";
  private static final String CONSUMER = "java.util.function.Consumer";
  private static final String FUNCTION = "java.util.function.Function";
  private static final String BINDINGS = "BindableFunctionProxyFactory";

  private ListenerMethods() {}

  static boolean receivesBroadcast(BeanMethod use) {
    return AnnotatedElementUtils.hasAnnotation(use.method(), ReceivesBroadcast.class)
        || AnnotatedElementUtils.hasAnnotation(use.bean(), ReceivesBroadcast.class);
  }

  /** Returns whether messages from outside the process may reach this method of the named bean. */
  static boolean isListener(BeanMethod use, String name, ApplicationContext context) {
    return isConsumer(use, name, context) || isEndpointBesideBroker(use, context);
  }

  /** Returns whether the method is written to receive events or messages, of whatever origin. */
  static boolean isEndpoint(GuardDeclaration guarded, ApplicationContext context) {
    BeanMethod use = BeanMethod.of(guarded);
    return GuardedMethods.isListener(use.method())
        || Stream.of(WITH_REGISTRY, OTHER, INTEGRATION)
            .anyMatch(kind -> annotations(use).stream().anyMatch(kind.asMatchPredicate()))
        || overrides(use, MESSAGE_HANDLER, "handleMessage")
        || (overrides(use, CONSUMER, "accept") && has(context, BINDINGS));
  }

  /** Returns the origin of the method's messages. All singletons must exist by now. */
  static Source source(BeanMethod use, String name, ApplicationContext context) {
    if (isConsumer(use, name, context)) {
      return Source.BROKER;
    }
    return isEndpointBesideBroker(use, context)
        ? IntegrationChannels.sourceOf(use, context)
        : Source.LOCAL;
  }

  private static boolean isConsumer(BeanMethod use, String name, ApplicationContext context) {
    for (String type : annotations(use)) {
      Matcher known = WITH_REGISTRY.matcher(type);
      // Without its registry, as in a test slice, the annotation has no effect.
      if (OTHER.matcher(type).matches()
          || (known.matches() && has(context, known.group(1) + "ListenerEndpointRegistry"))) {
        return true;
      }
    }
    return MessageRules.isListener(use.bean(), use.method())
        || (overrides(use, CONSUMER, "accept") && isBound(name, context));
  }

  /** Without a broker's adapter, the channels of Spring Integration carry only local messages. */
  private static boolean isEndpointBesideBroker(BeanMethod use, ApplicationContext context) {
    return (overrides(use, MESSAGE_HANDLER, "handleMessage")
            || annotations(use).stream().anyMatch(INTEGRATION.asMatchPredicate()))
        && has(context, IntegrationChannels.OF_BROKER);
  }

  private static List<String> annotations(BeanMethod use) {
    return MergedAnnotations.from(use.method(), SearchStrategy.TYPE_HIERARCHY).stream()
        .map(annotation -> annotation.getType().getSimpleName())
        .toList();
  }

  /**
   * Spring Cloud Stream binds the listed functions, or else the only one. Broadcasts do not count.
   */
  private static boolean isBound(String name, ApplicationContext context) {
    String functions =
        context.getEnvironment().getProperty("spring.cloud.function.definition", name);
    return List.of(functions.split("[;|,\\s]+")).contains(name)
        && has(context, BINDINGS)
        && !new Broadcasts(context).isAnonymousBinding(name);
  }

  /** Returns whether Spring Cloud Stream gives this function a subscription of its own. */
  static boolean hasAnonymousBinding(BeanMethod use, String name, ApplicationContext context) {
    return (overrides(use, CONSUMER, "accept") || overrides(use, FUNCTION, "apply"))
        && has(context, BINDINGS)
        && new Broadcasts(context).isAnonymousBinding(name);
  }

  private static boolean overrides(BeanMethod use, String type, String method) {
    return use.method().getName().equals(method)
        && MessageRules.supertypes(use.bean()).map(Class::getName).anyMatch(type::equals);
  }

  private static boolean has(ApplicationContext context, String simpleName) {
    return Stream.of(context.getBeanNamesForType(Object.class, true, false))
        .flatMap(name -> Stream.of(name, "&" + name))
        .flatMap(name -> Stream.ofNullable(context.getType(name, false)))
        .flatMap(MessageRules::supertypes)
        .map(Class::getSimpleName)
        .anyMatch(Pattern.compile(simpleName).asMatchPredicate());
  }

  /** Returns the reason and the remedy if the method's work begins outside the delivery. */
  static Optional<String> whyDetached(GuardDeclaration use) {
    boolean isDetached =
        Stream.of(use.method(), use.bean())
                .anyMatch(place -> AnnotatedElementUtils.hasAnnotation(place, Async.class))
            || List.of(SpringRules.MONO, SpringRules.FLUX)
                .contains(use.method().getReturnType().getName());
    return isDetached
        ? Optional.of(
            "its work begins after the container's call has returned; let it block, without @Async, Mono or Flux")
        : Optional.empty();
  }
}
