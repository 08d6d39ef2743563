package io.election.framework.calls;

import io.election.api.Exclusive;
import io.election.api.ReceivesBroadcast;
import io.election.framework.internal.GuardAnnotation;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the methods that receive messages from outside the process. A follower must not skip
 * them, because that acknowledges the message. Types go by name, since their libraries are
 * optional.
 */
public final class MessageRules {

  private static final Pattern LISTENER_INTERFACE =
      Pattern.compile(
          "(jakarta\\.jms|org\\.springframework\\.(jms|amqp|rabbit|kafka|pulsar|data\\.redis\\.stream)|org\\.apache\\.(pulsar|rocketmq)|io\\.awspring)\\..*(Message|Stream|RocketMQ)Listener");
  private static final Pattern IN_PROCESS_ENDPOINT =
      Pattern.compile("(direct|seda|disruptor|timer|scheduler|quartz|cron):.*");
  private static final String MESSAGE_DRIVEN = "jakarta.ejb.MessageDriven";
  private static final String CAMEL_CONSUME = "org.apache.camel.Consume";
  private static final String CONSUME_EVENT = "io.quarkus.vertx.ConsumeEvent";
  private static final String MESSAGING = "org.eclipse.microprofile.reactive.messaging.";

  private MessageRules() {}

  /** Returns whether a guard is refused on a consumer. A skip would acknowledge the message. */
  public static boolean isRefused(GuardAnnotation guard) {
    return guard.isExclusive() || guard.skips();
  }

  /** Returns the line that refuses a listener under the name of a lock. */
  public static String refusalOfLock(Class<?> bean, Method method) {
    return LeaderOnlyRules.refusal(
        bean,
        method,
        "a message listener needs a lasting leader, and its name is a lock; remove the annotation, and let the listener call an @Exclusive method of another bean, with a @WaitAtMost that outlasts the longest holder");
  }

  /** Returns the line that refuses a listener. The reason ends with a remedy. */
  public static String refusal(Class<?> bean, Method method, String reason) {
    if (GuardAnnotation.reaches(Exclusive.class, bean, method)) {
      return refusalOfLock(bean, method);
    }
    return LeaderOnlyRules.refusal(
        LeaderOnlyRules.describe(bean, method),
        "a follower would drop its messages, because "
            + reason
            + ", or add @ReceivesBroadcast if each replica gets its own copy");
  }

  /** The same for a kind of consumer that does not follow the leadership. */
  public static String refusal(Class<?> bean, Method method) {
    return refusal(
        bean,
        method,
        "Election cannot stop this consumer; remove @LeaderOnly and run the consumer inside Election.runAsLeader");
  }

  /** Returns whether it implements a broker's listener interface, or consumes a Camel endpoint. */
  public static boolean isListener(Class<?> bean, Method method) {
    return values(method, CAMEL_CONSUME, "value")
            .anyMatch(IN_PROCESS_ENDPOINT.asMatchPredicate().negate())
        || (!method.isDefault()
            && List.of("onMessage", "onMessageBatch", "received").contains(method.getName())
            && supertypes(bean)
                .map(Class::getName)
                .anyMatch(LISTENER_INTERFACE.asMatchPredicate()));
  }

  /** Returns whether the method receives messages of any kind, also local ones and broadcasts. */
  static boolean isConsumer(Class<?> bean, Method method) {
    return method.isAnnotationPresent(ReceivesBroadcast.class)
        || (isMessageDriven(bean) ? isOfListenerInterface(bean, method) : isListener(bean, method))
        || Stream.of(MESSAGING + "Incoming", CONSUME_EVENT, CAMEL_CONSUME)
            .anyMatch(name -> annotations(method, name).findAny().isPresent());
  }

  /** Returns whether a resource adapter delivers to this class. */
  public static boolean isMessageDriven(Class<?> bean) {
    return Stream.of(MESSAGE_DRIVEN, "io.quarkiverse.ironjacamar.ResourceEndpoint")
        .anyMatch(name -> annotations(bean, name).findAny().isPresent());
  }

  /**
   * Returns the line that refuses a guarded method in Quarkus or Jakarta EE, which have no common
   * way to stop a consumer.
   *
   * @param beans the classes of all beans, which may feed the method's channel
   * @param keys returns a configured value with its placeholders
   */
  public static Optional<String> problem(
      Class<?> bean,
      Method method,
      Collection<Class<?>> beans,
      Function<String, @Nullable String> keys) {
    return competes(bean, method, beans, keys)
        ? Optional.of(refusal(bean, method))
        : Optional.empty();
  }

  /** Returns the lines that refuse unguarded consumers there; see {@link ListenerCalls}. */
  public static List<String> skippedCalls(
      ListenerCalls calls, Collection<Class<?>> beans, Function<String, @Nullable String> keys) {
    List<String> problems = new ArrayList<>();
    for (Class<?> bean : calls.arePossible() ? beans : List.<Class<?>>of()) {
      methods(bean)
          .filter(method -> competes(bean, method, beans, keys))
          .flatMap(method -> calls.problem(bean, method).stream())
          .distinct()
          .forEach(problems::add);
    }
    return problems;
  }

  /** Notes the consumers there that compete for their messages, and the declared broadcasts. */
  public static void noteListeners(
      ListenerCalls calls,
      Collection<Class<?>> beans,
      Function<String, @Nullable String> keys,
      BiConsumer<String, Boolean> deliveries) {
    for (Class<?> bean : calls.arePossible() ? beans : List.<Class<?>>of()) {
      for (Method method : methods(bean).toList()) {
        boolean competes = competes(bean, method, beans, keys);
        if (competes || receivesBroadcast(bean, method)) {
          deliveries.accept(frameOf(method), competes);
        }
      }
    }
  }

  /** Names a listener as its frame does. A build can pass this text to the application. */
  public static String frameOf(Method listener) {
    return listener.getDeclaringClass().getName() + "#" + listener.getName();
  }

  private static Stream<Method> methods(Class<?> bean) {
    return supertypes(bean)
        .filter(type -> type != Object.class)
        .flatMap(MessageRules::members)
        .filter(Method.class::isInstance)
        .map(Method.class::cast)
        .filter(method -> !method.isSynthetic() && mayBeCalled(bean, method));
  }

  private static boolean receivesBroadcast(Class<?> bean, Method method) {
    return method.isAnnotationPresent(ReceivesBroadcast.class)
        || bean.isAnnotationPresent(ReceivesBroadcast.class);
  }

  /** A resource adapter calls only public methods. */
  private static boolean mayBeCalled(Class<?> bean, Method method) {
    return (!isMessageDriven(bean) || Modifier.isPublic(method.getModifiers()))
        && !Modifier.isAbstract(method.getModifiers());
  }

  /** Returns whether the method receives messages that no other replica gets. */
  private static boolean competes(
      Class<?> bean,
      Method method,
      Collection<Class<?>> beans,
      Function<String, @Nullable String> keys) {
    if (receivesBroadcast(bean, method)) {
      return false;
    }
    return isMessageDriven(bean)
        ? isOfListenerInterface(bean, method) && !hasOwnSubscription(bean)
        : isListener(bean, method)
            || values(method, CONSUME_EVENT, "local").anyMatch("false"::equals)
            || readsConnector(method, beans, keys, new HashSet<>());
  }

  /** An adapter whose interface has no methods may call any method that is not a timer. */
  private static boolean isOfListenerInterface(Class<?> bean, Method method) {
    return supertypes(bean).map(Class::getName).anyMatch(LISTENER_INTERFACE.asMatchPredicate())
        ? isListener(bean, method)
        : Stream.of("jakarta.ejb.Schedule", "jakarta.ejb.Timeout")
            .allMatch(timer -> annotations(method, timer).findAny().isEmpty());
  }

  /** Each replica gets all messages of a topic if the subscription has no name. */
  private static boolean hasOwnSubscription(Class<?> bean) {
    String config = annotations(bean, MESSAGE_DRIVEN).toList().toString();
    return config.contains("jms.Topic\"")
        && !namesQueue(config)
        && Stream.of("\"Durable\"", "\"subscriptionName\"").noneMatch(config::contains);
  }

  /** Artemis reads the topic {@code address::queue} as a queue that all subscribers share. */
  public static boolean namesQueue(String topic) {
    return topic.contains("::");
  }

  /**
   * A channel that no bean feeds is a connector's. A processor passes acknowledgements upstream.
   */
  private static boolean readsConnector(
      AnnotatedElement reader,
      Collection<Class<?>> beans,
      Function<String, @Nullable String> keys,
      Set<String> seen) {
    for (String channel : values(reader, MESSAGING + "Incoming", "value").toList()) {
      List<AnnotatedElement> sources =
          beans.stream()
              .flatMap(MessageRules::supertypes)
              .flatMap(MessageRules::members)
              .filter(member -> feeds(member, channel))
              .toList();
      if ((sources.isEmpty() && !isBroadcast(channel, keys))
          || (seen.add(channel)
              && sources.stream().anyMatch(source -> readsConnector(source, beans, keys, seen)))) {
        return true;
      }
    }
    return false;
  }

  /** Reads values as they are written, because a placeholder may resolve otherwise at run time. */
  private static boolean isBroadcast(String channel, Function<String, @Nullable String> keys) {
    String own = "mp.messaging.incoming." + channel + ".";
    String connector = firstOf(keys, own + "connector");
    String shared = "mp.messaging.connector." + connector + ".";
    UnaryOperator<String> attribute = name -> firstOf(keys, own + name, shared + name);
    return switch (connector) {
      case "smallrye-in-memory" -> true;
      case "smallrye-kafka" ->
          isRandom(firstOf(keys, own + "group.id", shared + "group.id", "kafka.group.id"));
      // A shared subscription begins with $share or $queue.
      case "smallrye-mqtt" -> !attribute.apply("topic").contains("$");
      case "smallrye-jms" ->
          attribute.apply("destination-type").equals("topic")
              && !namesQueue(attribute.apply("destination"))
              && attribute.apply("durable").matches("|false");
      default ->
          Stream.of("group.id", "queue.name", "subscriptionName")
              .map(attribute)
              .anyMatch(MessageRules::isRandom);
    };
  }

  /** After a colon, the random value is only a default. */
  private static boolean isRandom(String written) {
    return written.contains("${quarkus.uuid}") && !written.contains(":");
  }

  private static String firstOf(Function<String, @Nullable String> keys, String... names) {
    return Stream.of(names)
        .flatMap(name -> Stream.ofNullable(keys.apply(name)))
        .findFirst()
        .orElse("");
  }

  private static boolean feeds(AnnotatedElement member, String channel) {
    // The text of a field or parameter contains its type. A @Channel of another type reads.
    return values(member, MESSAGING + "Outgoing", "value").anyMatch(channel::equals)
        || (values(member, MESSAGING + "Channel", "value").anyMatch(channel::equals)
            && member.toString().matches(".*(Emitter|KafkaTransactions)[ <].*"));
  }

  private static Stream<AnnotatedElement> members(Class<?> type) {
    try {
      return Stream.concat(
          Stream.of(type.getDeclaredFields()),
          Stream.concat(
                  Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
              .flatMap(code -> Stream.concat(Stream.of(code), Stream.of(code.getParameters()))));
    } catch (NoClassDefFoundError optionalDependency) {
      return Stream.empty();
    }
  }

  /** Returns a type with its superclasses and interfaces. */
  public static Stream<Class<?>> supertypes(Class<?> type) {
    return GuardAnnotation.supertypes(type);
  }

  private static Stream<String> values(AnnotatedElement element, String type, String member) {
    return annotations(element, type).flatMap(found -> value(found, member)).map(String::valueOf);
  }

  /** Includes repeated annotations. */
  private static Stream<Annotation> annotations(AnnotatedElement element, String type) {
    return Stream.of(element.getAnnotations())
        .flatMap(
            each ->
                value(each, "value").findAny().orElse(each) instanceof Annotation[] repeated
                    ? Stream.of(repeated)
                    : Stream.of(each))
        .filter(each -> each.annotationType().getName().equals(type));
  }

  static Stream<Object> value(Annotation annotation, String member) {
    try {
      Method element = annotation.annotationType().getMethod(member);
      // An annotation of the application need not be public.
      return element.trySetAccessible() ? Stream.of(element.invoke(annotation)) : Stream.empty();
    } catch (ReflectiveOperationException absent) {
      return Stream.empty();
    }
  }
}
