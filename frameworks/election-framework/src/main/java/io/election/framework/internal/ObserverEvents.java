package io.election.framework.internal;

import io.election.api.ElectionEvent;
import io.election.api.LeaderChanged;
import io.election.api.Role;
import io.election.engine.loop.Container;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Named;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells the CDI observers of one election about its events, in order. An observer with {@code
 * Named} hears that election, and one without hears the default election. {@code Event.fire} would
 * tell the latter about all elections, and would stop at the first observer that throws. One thread
 * at a time calls it. Only Quarkus and Jakarta EE load this class.
 */
public final class ObserverEvents implements Consumer<ElectionEvent> {

  private final BeanManager beans;
  private final Annotation qualifier;
  private final Container container;
  private final Executor executor;
  private final BiConsumer<String, Throwable> failures;

  /** Observers never change, and Quarkus would search all of them for each event. */
  private final Map<Class<?>, Map<Boolean, List<ObserverMethod<? super ElectionEvent>>>> observers =
      new HashMap<>();

  private CompletableFuture<Void> lastAsync = CompletableFuture.completedFuture(null);

  /**
   * Makes the listener of one election.
   *
   * @param qualifier of the events; a {@link Named} unless this is the default election
   * @param executor runs the asynchronous observers
   * @param failures gets one line for people, and the exception of an observer
   */
  public ObserverEvents(
      BeanManager beans,
      Annotation qualifier,
      Container container,
      Executor executor,
      BiConsumer<String, Throwable> failures) {
    this.beans = beans;
    this.qualifier = qualifier;
    this.container = container;
    this.executor = executor;
    this.failures = failures;
  }

  /**
   * Returns whether the application observes {@link LeaderChanged} in this election.
   *
   * @param readsEvents judges the class of an observer of {@code Object}, which may be a library's
   */
  public boolean followsLeader(Predicate<Class<?>> readsEvents) {
    LeaderChanged sample =
        new LeaderChanged(1, Optional.empty(), 0, Role.FOLLOWER, "", Instant.EPOCH);
    return resolve(sample).values().stream()
        .flatMap(List::stream)
        .anyMatch(
            each ->
                !each.getObservedType().equals(Object.class)
                    || readsEvents.test(each.getBeanClass()));
  }

  @Override
  public void accept(ElectionEvent event) {
    Map<Boolean, List<ObserverMethod<? super ElectionEvent>>> byAsync =
        observers.computeIfAbsent(event.getClass(), type -> resolve(event));
    List<ObserverMethod<? super ElectionEvent>> async = byAsync.getOrDefault(true, List.of());
    if (!async.isEmpty()) {
      lastAsync =
          lastAsync.handleAsync(
              (earlier, failure) -> {
                async.forEach(observer -> tell(observer, event));
                return null;
              },
              executor);
    }
    byAsync.getOrDefault(false, List.of()).forEach(observer -> tell(observer, event));
  }

  private Map<Boolean, List<ObserverMethod<? super ElectionEvent>>> resolve(ElectionEvent event) {
    return beans.resolveObserverMethods(event, qualifier).stream()
        .filter(
            each ->
                !(qualifier instanceof Named) || each.getObservedQualifiers().contains(qualifier))
        .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
        .collect(Collectors.partitioningBy(ObserverMethod::isAsync));
  }

  private void tell(ObserverMethod<? super ElectionEvent> observer, ElectionEvent event) {
    try {
      container.run(() -> observer.notify(new Delivery<>(event, qualifier)));
    } catch (Exception | Error failure) {
      failures.accept(
          "an observer in " + observer.getBeanClass().getName() + " failed on " + event, failure);
    }
  }

  record Delivery<T>(T event, Annotation qualifier) implements EventContext<T>, EventMetadata {

    @Override
    public T getEvent() {
      return event;
    }

    @Override
    public EventMetadata getMetadata() {
      return this;
    }

    @Override
    public Set<Annotation> getQualifiers() {
      return Set.copyOf(List.of(Any.Literal.INSTANCE, qualifier));
    }

    @Override
    public @Nullable InjectionPoint getInjectionPoint() {
      return null;
    }

    @Override
    public Type getType() {
      return event.getClass();
    }
  }
}
