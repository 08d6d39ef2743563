package io.election.spring.internal.listeners;

import static io.election.spring.internal.LibraryObjects.isA;
import static io.election.spring.internal.LibraryObjects.property;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.util.ClassUtils;

/**
 * Recognizes subscriptions that no other replica shares. In doubt a subscription counts as shared,
 * because the opposite mistake lets followers drop messages.
 */
record Broadcasts(ApplicationContext context) {

  private static final Pattern UUID = Pattern.compile("[0-9a-f-]{32}");
  private static final String DEFAULT_GROUP = "${spring.kafka.consumer.group-id:}";

  /** Returns whether a RabbitMQ queue has a generated name and belongs to one connection. */
  boolean isOwnQueue(String name) {
    return name.matches("|(spring|amq)\\.gen-.*")
        || declarations(name)
            .filter(queue -> Boolean.TRUE.equals(property(queue, "exclusive")))
            .anyMatch(queue -> isA(queue, "AnonymousQueue") || UUID.matcher(name).find());
  }

  /** Returns whether RabbitMQ deletes a queue with its last consumer. */
  boolean isDeletedWhenUnused(String name) {
    return declarations(name).anyMatch(queue -> Boolean.TRUE.equals(property(queue, "autoDelete")));
  }

  private Stream<?> declarations(String queue) {
    return Stream.of("Queue", "Declarables")
        .map(
            type ->
                ClassUtils.resolveClassName(
                    "org.springframework.amqp.core." + type, context.getClassLoader()))
        .flatMap(type -> context.getBeansOfType(type, false, false).values().stream())
        .flatMap(
            bean ->
                property(bean, "declarables") instanceof Collection<?> all
                    ? all.stream()
                    : Stream.of(bean))
        .filter(each -> isA(each, "Queue") && queue.equals(property(each, "name")));
  }

  /** Returns whether a Kafka group is drawn at each start. A UUID alone may be a tenant's id. */
  boolean isOwnGroup(String group, Method handler) {
    List<String> written =
        Stream.of(handler, handler.getDeclaringClass())
            .flatMap(place -> MergedAnnotations.from(place, SearchStrategy.TYPE_HIERARCHY).stream())
            .filter(
                annotation ->
                    annotation
                        .getType()
                        .getName()
                        .equals("org.springframework.kafka.annotation.KafkaListener"))
            .map(Broadcasts::groupOf)
            .toList();
    return UUID.matcher(group).find()
        && (written.isEmpty()
            ? isRandom(DEFAULT_GROUP)
            : written.stream().allMatch(this::isRandom));
  }

  private static String groupOf(MergedAnnotation<?> listener) {
    return Stream.of(
            listener.getString("groupId"),
            listener.getBoolean("idIsGroup") ? listener.getString("id") : "")
        .filter(group -> !group.isEmpty())
        .findFirst()
        .orElse(DEFAULT_GROUP);
  }

  private boolean isRandom(String written) {
    String first = context.getEnvironment().resolvePlaceholders(written);
    return first.contains("randomUUID()")
        || !first.equals(context.getEnvironment().resolvePlaceholders(written));
  }

  /**
   * Returns whether Spring Cloud Stream binds a function without a group. On other binders than
   * Kafka and RabbitMQ, such consumers may still share a queue.
   */
  boolean isAnonymousBinding(String function) {
    Set<String> binders;
    try {
      binders =
          PropertiesLoaderUtils.loadAllProperties(
                  "META-INF/spring.binders", context.getClassLoader())
              .stringPropertyNames();
    } catch (IOException unreadable) {
      return false;
    }
    String own = function.toLowerCase(Locale.ROOT);
    return !binders.isEmpty()
        && Set.of("kafka", "rabbit").containsAll(binders)
        && Binder.get(context.getEnvironment())
            .bind("spring.cloud.stream", Bindable.mapOf(String.class, String.class))
            .orElseGet(Map::of)
            .keySet()
            .stream()
            .map(key -> key.toLowerCase(Locale.ROOT))
            .filter(
                key -> key.replace("-", "").contains(own.replace("-", "")) || !key.contains("-in-"))
            .noneMatch(key -> key.matches("function\\.bindings.*|.*(group|partitioned).*"));
  }
}
