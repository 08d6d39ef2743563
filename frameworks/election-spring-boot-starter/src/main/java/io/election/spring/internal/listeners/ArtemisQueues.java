package io.election.spring.internal.listeners;

import static io.election.spring.internal.LibraryObjects.isA;
import static io.election.spring.internal.LibraryObjects.property;

import java.lang.reflect.Method;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.util.ClassUtils;

/**
 * Lets a JMS container consume the topic {@code address::queue} as a queue. Artemis' client deletes
 * that queue with its messages when it closes a topic's consumer, as each hand-over would.
 */
final class ArtemisQueues {

  private ArtemisQueues() {}

  /** Wraps the container's resolver. Replies keep their domain and their resolver. */
  static void consumeAsQueue(Object container) {
    Object given = property(container, "destination");
    MethodInterceptor resolution =
        call ->
            call.getMethod().getName().equals("resolveDestinationName")
                ? asQueue(container, call.getArguments()[0], given == null ? call.proceed() : given)
                : call.proceed();
    var resolver =
        new ProxyFactory(Objects.requireNonNull(property(container, "destinationResolver")));
    resolver.addAdvice(resolution);
    var settings = new BeanWrapperImpl(container);
    settings.setPropertyValue("destinationResolver", resolver.getProxy());
    if (given != null) {
      settings.setPropertyValue("destinationName", property(given, "topicName"));
    }
  }

  private static @Nullable Object asQueue(Object container, Object session, @Nullable Object topic)
      throws Throwable {
    if (topic == null
        || !isA(topic, "Topic")
        || !topic.getClass().getName().contains(".artemis.")) {
      return topic;
    }
    String name = String.valueOf(property(topic, "topicName"));
    createIfMissing(session, withFilter(name, container, topic.getClass().getClassLoader()));
    return call(session, "createQueue", name);
  }

  /**
   * A topic's producer creates the queue as multicast. A queue's consumer would create it as
   * anycast, which gets no published message.
   */
  private static void createIfMissing(Object session, String name) throws Throwable {
    try {
      ((AutoCloseable) call(session, "createProducer", call(session, "createTopic", name))).close();
    } catch (Exception refused) {
      // The address may be anycast. If the queue cannot be created, the consumer reports that.
      if (!isA(refused, "InvalidDestinationException")) {
        throw refused;
      }
    }
  }

  /** Without the selector as its filter, a new queue would keep all other messages for ever. */
  private static String withFilter(String name, Object container, ClassLoader loader)
      throws ReflectiveOperationException {
    if (!(property(container, "messageSelector") instanceof String selector)
        || selector.isEmpty()) {
      return name;
    }
    Object filter =
        ClassUtils.forName("org.apache.activemq.artemis.utils.SelectorTranslator", loader)
            .getMethod("convertToActiveMQFilterString", String.class)
            .invoke(null, selector);
    return name
        + (name.contains("?") ? "&" : "?")
        + "filter-string="
        + URLEncoder.encode(String.valueOf(filter), StandardCharsets.UTF_8);
  }

  private static Object call(Object session, String name, Object argument) throws Throwable {
    Class<?> type = ClassUtils.forName("jakarta.jms.Session", session.getClass().getClassLoader());
    Method method =
        Stream.of(type.getMethods())
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow();
    return Objects.requireNonNull(
        AopUtils.invokeJoinpointUsingReflection(session, method, new Object[] {argument}));
  }
}
