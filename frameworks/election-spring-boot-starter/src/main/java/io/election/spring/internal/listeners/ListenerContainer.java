package io.election.spring.internal.listeners;

import static io.election.spring.internal.LibraryObjects.expectField;
import static io.election.spring.internal.LibraryObjects.field;
import static io.election.spring.internal.LibraryObjects.isA;
import static io.election.spring.internal.LibraryObjects.property;

import io.election.api.thread.DaemonThreads;
import io.election.framework.calls.MessageRules;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.util.ClassUtils;

/**
 * A listener container of Spring JMS, AMQP or Kafka. This class uses reflection, because these
 * libraries are optional, and none of them has an API that tells which method a container calls.
 */
record ListenerContainer(SmartLifecycle lifecycle) {

  private static final String JMS = "org.springframework.jms.listener.";
  private static final String RABBIT = "org.springframework.amqp.rabbit.listener.";
  private static final String KAFKA = "org.springframework.kafka.listener.";
  private static final String BASE = "AbstractMessageListenerContainer";

  /** These fields lead from a container through its adapters to the application's methods. */
  private static final List<String> PATH =
      List.of(
          "containerProperties",
          "messageListener",
          "delegate",
          "handlerMethod",
          "handlerAdapter",
          "invokerHandlerMethod",
          "delegatingHandler",
          "handlers");

  /** Each of these classes has one of those fields. */
  private static final Pattern ON_PATH =
      Pattern.compile(
          "org\\.springframework\\..*(MessageListener(Container|Adapter)|ContainerProperties|HandlerAdapter|InvocableHandler)");

  private static final String UNCONTROLLED =
      "it cannot stop such a listener on followers, which is then refused or drops messages";

  /** A method of a proxied bean that the container calls. */
  record Handler(Advised bean, Method method) {}

  private record Target(Object bean, Method method) {}

  /** Returns the containers of a registry, or the bean itself if it is a container. */
  static Stream<ListenerContainer> allOf(SmartLifecycle bean) {
    if (isA(bean, "(Jms|Rabbit|Kafka)ListenerEndpointRegistry")) {
      expectField(bean, List.of("listenerContainers"), UNCONTROLLED);
    }
    Collection<?> all =
        field(bean, "listenerContainers") instanceof Map<?, ?> registered
            ? registered.values()
            : List.of(bean);
    return all.stream()
        .filter(SmartLifecycle.class::isInstance)
        .map(each -> new ListenerContainer((SmartLifecycle) each))
        .filter(each -> each.isJms() || each.is(RABBIT + BASE) || each.isKafka());
  }

  /** Returns whether a container is among the callers of this thread. */
  static boolean isDelivering() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .anyMatch(
                        name ->
                            name.startsWith(JMS)
                                || name.startsWith(RABBIT)
                                || name.startsWith(KAFKA)));
  }

  List<Handler> handlers() {
    return targets(lifecycle, lifecycle)
        .filter(each -> each.bean() instanceof Advised)
        .map(each -> new Handler((Advised) each.bean(), each.method()))
        .toList();
  }

  /** Returns the application's methods that the container calls, with or without a proxy. */
  List<BeanMethod> listeners() {
    return targets(lifecycle, lifecycle)
        .map(
            each -> {
              Class<?> type =
                  ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(each.bean()));
              return new BeanMethod(type, AopUtils.getMostSpecificMethod(each.method(), type));
            })
        .toList();
  }

  @SuppressWarnings("ReferenceEquality") // An adapter without a delegate names itself.
  private static Stream<Target> targets(Object node, Object owner) {
    // A listener of the application may decide for itself what it calls.
    boolean isOfSpring =
        node == owner
            || MessageRules.supertypes(node.getClass())
                .anyMatch(
                    type ->
                        !type.isInterface() && type.getName().startsWith("org.springframework."));
    if (node instanceof Advised || (!isOfSpring && !(node instanceof List))) {
      List<Object> names = new ArrayList<>();
      Optional.ofNullable(field(owner, "defaultListenerMethod")).ifPresent(names::add);
      if (field(owner, "queueOrTagToMethodName") instanceof Map<?, ?> byQueue) {
        names.addAll(byQueue.values());
      }
      Class<?> type = AopProxyUtils.ultimateTargetClass(node);
      return Stream.of(type.getMethods())
          .filter(
              method -> names.contains(method.getName()) || MessageRules.isListener(type, method))
          .map(method -> new Target(node, method));
    }
    Object bean = field(node, "bean");
    if (bean != null && field(node, "method") instanceof Method method) {
      return Stream.of(new Target(bean, method));
    }
    if (ON_PATH.matcher(node.getClass().getName()).matches()) {
      expectField(node, PATH, UNCONTROLLED);
    } else if (isA(node, "HandlerMethod")) {
      Stream.of("bean", "method").forEach(name -> expectField(node, List.of(name), UNCONTROLLED));
    }
    Stream<?> next =
        node instanceof List<?> list
            ? list.stream()
            : PATH.stream().flatMap(name -> Stream.ofNullable(field(node, name)));
    return next.filter(each -> each != node).flatMap(each -> targets(each, node));
  }

  /** Returns whether each replica has its own subscription. */
  boolean isBroadcast(Broadcasts broadcasts) {
    if (isJms()) {
      return hasPlainTopic() && JmsDestination.of(lifecycle) == JmsDestination.TOPIC;
    }
    if (isKafka()) {
      Object override = get("containerProperties.kafkaConsumerProperties[group.id]");
      // Without a group, each consumer reads the partitions that it is assigned.
      return override == null
          && (get("groupId") instanceof String group
              ? listeners().stream().allMatch(each -> broadcasts.isOwnGroup(group, each.method()))
              : get("containerProperties.topicPartitions") != null);
    }
    return !queueNames().isEmpty() && queueNames().stream().allMatch(broadcasts::isOwnQueue);
  }

  private boolean hasPlainTopic() {
    return isOn("pubSubDomain") && !isOn("subscriptionDurable") && !isOn("subscriptionShared");
  }

  /** Returns the reason and the remedy if a stop would lose or withhold messages. */
  Optional<String> whyNotStoppable(Broadcasts broadcasts) {
    if (isJms() && hasPlainTopic() && JmsDestination.of(lifecycle) == JmsDestination.UNKNOWN) {
      return Optional.of(
          "Election cannot tell whether its destination is a topic; turn off pubSubDomain if it is a queue");
    }
    if (isJms() && !is(JMS + "DefaultMessageListenerContainer")) {
      return Optional.of(
          "its container keeps its consumers when it stops; use a DefaultMessageListenerContainer");
    }
    if (is(RABBIT + BASE) && "NONE".equals(String.valueOf(get("acknowledgeMode")))) {
      return Optional.of(
          "the broker forgets them at once in the acknowledge mode NONE; use AUTO or MANUAL");
    }
    if (isKafka() && Boolean.parseBoolean(String.valueOf(kafkaSetting("enable.auto.commit")))) {
      return Optional.of(
          "the consumer also commits records that it has not handled; turn off enable.auto.commit");
    }
    return (is(RABBIT + BASE) ? queueNames() : List.<String>of())
        .stream()
            .filter(queue -> !broadcasts.isOwnQueue(queue) && broadcasts.isDeletedWhenUnused(queue))
            .findFirst()
            .map(
                queue ->
                    "the broker deletes the queue "
                        + queue
                        + " when its consumer stops; declare it without autoDelete");
  }

  /** Returns whether an exception returns the message, whatever the error handler does. */
  boolean redeliversAfterFailure() {
    return isJms() && isOn("sessionTransacted");
  }

  /** Returns a setting of the listener, or else of its consumer factory. */
  @Nullable Object kafkaSetting(String name) {
    Object value = get("containerProperties.kafkaConsumerProperties[" + name + "]");
    return value == null
        ? property(field(lifecycle, "consumerFactory"), "configurationProperties[" + name + "]")
        : value;
  }

  /** Returns the queues of a RabbitMQ container. */
  List<String> queueNames() {
    return get("queueNames") instanceof String[] queues ? List.of(queues) : List.of();
  }

  /** Keeps Spring from starting it, and makes a stop finish the current message and no other. */
  void prepare(Duration drainTimeout) {
    set("autoStartup", false);
    if (isJms()) {
      // A rejection would count as a delivery attempt, or lose an acknowledged message.
      set("acceptMessagesWhileStopping", true);
      if (hasPlainTopic() && JmsDestination.of(lifecycle) == JmsDestination.QUEUE_AS_TOPIC) {
        ArtemisQueues.consumeAsQueue(lifecycle);
      }
    } else if (isKafka()) {
      expectField(
          lifecycle,
          List.of("consumerFactory"),
          "it does not check enable.auto.commit and group.instance.id");
      set("containerProperties.stopImmediate", true);
    } else {
      // With forceStop, an idle direct container would wait for its whole timeout.
      set("forceStop", is(RABBIT + "SimpleMessageListenerContainer"));
      expectField(
          lifecycle, List.of("shutdownTimeout"), "a stop may not wait for the current message");
      if (field(lifecycle, "shutdownTimeout") instanceof Long millis) {
        set("shutdownTimeout", Math.max(millis, drainTimeout.toMillis()));
      }
      if (isDirect()) {
        expectField(lifecycle, List.of("started"), "an early stop waits for the drain timeout");
        expectField(lifecycle, List.of("stopNow"), "a stop logs each prefetched message");
      }
      if (Boolean.FALSE.equals(field(lifecycle, "taskSchedulerSet"))) {
        set("taskScheduler", lastingScheduler());
      }
    }
  }

  /**
   * The direct container of Spring AMQP 4.0 discards its own scheduler when it stops, and then
   * cannot start again. This one needs no shutdown, because its thread ends when it has no task.
   */
  private static TaskScheduler lastingScheduler() {
    var timer =
        new ScheduledThreadPoolExecutor(
            1, task -> DaemonThreads.named("election-consumer-monitor", task));
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(1, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    return new ConcurrentTaskScheduler(timer);
  }

  /** A container does not report a stop that comes before its threads have woken up. */
  boolean hasStoppedSilently() {
    return isJms() ? Integer.valueOf(0).equals(get("activeConsumerCount")) : lacksDirectConsumers();
  }

  /** RabbitMQ's direct container starts its consumers in the background. */
  boolean lacksDirectConsumers() {
    return isDirect() && Boolean.FALSE.equals(field(lifecycle, "started"));
  }

  /**
   * Sets whether a direct container closes each channel after its current message, which returns
   * the prefetched ones. Otherwise it rejects them one by one, each with an error in the log.
   */
  void closeAfterMessage(boolean closes) {
    if (isDirect() && field(lifecycle, "stopNow") instanceof AtomicBoolean stopNow) {
      stopNow.set(closes);
    }
  }

  private boolean isDirect() {
    return is(RABBIT + "DirectMessageListenerContainer");
  }

  boolean isJms() {
    return is(JMS + BASE);
  }

  boolean isKafka() {
    return is(KAFKA + BASE);
  }

  private boolean is(String type) {
    return MessageRules.supertypes(lifecycle.getClass()).map(Class::getName).anyMatch(type::equals);
  }

  private boolean isOn(String property) {
    return Boolean.TRUE.equals(get(property));
  }

  private @Nullable Object get(String property) {
    return new BeanWrapperImpl(lifecycle).getPropertyValue(property);
  }

  private void set(String property, Object value) {
    new BeanWrapperImpl(lifecycle).setPropertyValue(property, value);
  }
}
