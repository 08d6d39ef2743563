package io.election.spring.internal.listeners;

import static io.election.spring.internal.LibraryObjects.isA;
import static io.election.spring.internal.LibraryObjects.property;

import io.election.framework.calls.MessageRules;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The real kind of a JMS container's destination, for which {@code pubSubDomain} is only a hint.
 */
enum JmsDestination {
  TOPIC,
  QUEUE,
  /** Artemis' {@code address::queue}, consumed as a topic. */
  QUEUE_AS_TOPIC,
  UNKNOWN;

  /** Examines a container of the publish-subscribe domain. It opens no session at the broker. */
  static JmsDestination of(Object container) {
    AtomicReference<@Nullable JmsDestination> asked = new AtomicReference<>();
    try {
      Object destination =
          property(container, "destinationName") instanceof String name
              ? resolve(container, name, asked)
              : property(container, "destination");
      if (asked.get() == null && isA(destination, "Queue") != isA(destination, "Topic")) {
        return isA(destination, "Queue") ? QUEUE : ofTopic(property(destination, "topicName"));
      }
    } catch (ReflectiveOperationException | RuntimeException unresolved) {
      // The resolver has used the session, or needs more than it has here.
    }
    JmsDestination kind = asked.get();
    return kind == null ? UNKNOWN : kind;
  }

  /** The session notes the first request and throws, since a resolver may cache any answer. */
  private static @Nullable Object resolve(
      Object container, String name, AtomicReference<@Nullable JmsDestination> asked)
      throws ReflectiveOperationException {
    ClassLoader loader = container.getClass().getClassLoader();
    Class<?> sessionType = ClassUtils.forName("jakarta.jms.Session", loader);
    Object session =
        Proxy.newProxyInstance(
            loader,
            new Class<?>[] {sessionType},
            (proxy, method, arguments) -> {
              asked.compareAndSet(null, ofRequest(method, arguments));
              throw new UnsupportedOperationException("Election only examines this destination");
            });
    return ClassUtils.forName(
            "org.springframework.jms.support.destination.DestinationResolver", loader)
        .getMethod("resolveDestinationName", sessionType, String.class, boolean.class)
        .invoke(property(container, "destinationResolver"), session, name, true);
  }

  private static JmsDestination ofRequest(Method method, Object[] arguments) {
    return switch (method.getName()) {
      case "createTopic" -> ofTopic(arguments[0]);
      case "createQueue" -> QUEUE;
      default -> UNKNOWN;
    };
  }

  private static JmsDestination ofTopic(@Nullable Object name) {
    return MessageRules.namesQueue(String.valueOf(name)) ? QUEUE_AS_TOPIC : TOPIC;
  }
}
