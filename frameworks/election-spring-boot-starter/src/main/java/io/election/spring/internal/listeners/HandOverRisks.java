package io.election.spring.internal.listeners;

import static io.election.spring.internal.LibraryObjects.field;
import static io.election.spring.internal.LibraryObjects.isA;
import static io.election.spring.internal.LibraryObjects.property;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.util.ReflectionUtils;

/** Finds the settings with which a hand-over withholds a container's messages. */
final class HandOverRisks {

  private static final int MOST_WRAPPERS = 8;

  private HandOverRisks() {}

  /** Returns the effect, its cause and the remedy. */
  static Optional<String> of(ListenerContainer container) {
    if (container.isJms()) {
      return ofJms(container.lifecycle());
    }
    if (container.isKafka()) {
      return Optional.ofNullable(container.kafkaSetting("group.instance.id"))
          .filter(
              id -> property(container.lifecycle(), "containerProperties.topicPartitions") == null)
          .map(
              id ->
                  "its messages wait for session.timeout.ms, because a consumer with a group.instance.id keeps its partitions when it stops; remove that setting");
    }
    return Optional.empty();
  }

  private static Optional<String> ofJms(Object container) {
    List<Object> factories =
        Stream.iterate(
                property(container, "connectionFactory"),
                Objects::nonNull,
                factory -> field(factory, "targetConnectionFactory"))
            .limit(MOST_WRAPPERS)
            .toList();
    String effect = "the former leader keeps the messages that it has prefetched, because ";
    String remedy = "give the container the broker's own connection factory";
    // The container of Boot 4.0.0 closes only its connection, which such a factory keeps open.
    if (factories.stream().anyMatch(factory -> isA(factory, "SingleConnectionFactory"))
        && ReflectionUtils.findMethod(container.getClass(), "clearResourcesInScheduledInvokers")
            == null) {
      return Optional.of(
          effect
              + "this version of spring-jms leaves its consumers open on a cached connection; update it, set spring.jms.cache.enabled=false, or "
              + remedy);
    }
    return factories.stream()
        .filter(factory -> Boolean.TRUE.equals(property(factory, "cacheConsumers")))
        .findFirst()
        .map(
            factory ->
                effect
                    + "its connection factory caches consumers; turn off cacheConsumers, or "
                    + remedy);
  }
}
