package io.election.spring;

import static io.election.spring.LibraryObjects.isA;
import static io.election.spring.LibraryObjects.property;

import java.lang.reflect.Method;
import java.util.Objects;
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
                ? asQueue(call.getArguments()[0], given == null ? call.proceed() : given)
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

  private static @Nullable Object asQueue(Object session, @Nullable Object topic) throws Throwable {
    if (topic == null
        || !isA(topic, "Topic")
        || !topic.getClass().getName().contains(".artemis.")) {
      return topic;
    }
    Object name = property(topic, "topicName");
    // A topic's producer creates a missing queue as multicast. A queue's consumer would create it
    // as
    // anycast, which gets no published message. Only a new topic object makes the client check.
    ((AutoCloseable) call(session, "createProducer", call(session, "createTopic", name))).close();
    return call(session, "createQueue", name);
  }

  private static Object call(Object session, String name, @Nullable Object argument)
      throws Throwable {
    Class<?> type = ClassUtils.forName("jakarta.jms.Session", session.getClass().getClassLoader());
    Method method = ClassUtils.getMethod(type, name, (Class<?>[]) null);
    return Objects.requireNonNull(
        AopUtils.invokeJoinpointUsingReflection(session, method, new Object[] {argument}));
  }
}
