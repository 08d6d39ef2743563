package io.election.quarkus;

import io.election.api.ElectionEvent;
import io.election.engine.loop.Container;
import io.quarkus.arc.Arc;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fires every change of one election as a CDI event of its own type. Called by one thread at a
 * time; observers with {@code @Observes} run on it, each for itself: one that throws takes no event
 * away from another, as it would if the container told them all. Observers with
 * {@code @ObservesAsync} run elsewhere and hear one event after the other as well.
 *
 * <p>An observer that names an election hears of that, and one that names none of the cluster's
 * own. The container by itself would tell the latter of every election, and an application takes
 * what it hears for the leadership of its node.
 */
final class CdiEvents implements Consumer<ElectionEvent> {

  private final BeanManager container;
  private final Annotation qualifier;
  private final Container application;
  private final BiConsumer<String, Throwable> failures;
  private CompletionStage<Void> lastAsync = CompletableFuture.completedFuture(null);

  /**
   * @param name of the election; null for the cluster's own
   * @param application runs the observers
   * @param failures takes what failed, in one line for people, and how
   */
  CdiEvents(
      BeanManager container,
      @Nullable String name,
      Container application,
      BiConsumer<String, Throwable> failures) {
    this.container = container;
    this.qualifier = name == null ? Any.Literal.INSTANCE : NamedLiteral.of(name);
    this.application = application;
    this.failures = failures;
  }

  @Override
  public void accept(ElectionEvent event) {
    List<ObserverMethod<? super ElectionEvent>> observers =
        container.resolveObserverMethods(event, qualifier).stream()
            .filter(this::isMeant)
            .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
            .toList();
    List<ObserverMethod<? super ElectionEvent>> async =
        observers.stream().filter(ObserverMethod::isAsync).toList();
    if (!async.isEmpty()) {
      lastAsync =
          lastAsync.handleAsync(
              (earlier, failure) -> {
                tell(async, event);
                return null;
              },
              Arc.container().getExecutorService());
    }
    tell(observers.stream().filter(observer -> !observer.isAsync()).toList(), event);
  }

  private boolean isMeant(ObserverMethod<?> observer) {
    return qualifier.equals(Any.Literal.INSTANCE)
        || observer.getObservedQualifiers().contains(qualifier);
  }

  private void tell(List<ObserverMethod<? super ElectionEvent>> observers, ElectionEvent event) {
    application.run(() -> observers.forEach(observer -> tell(observer, event)));
  }

  private void tell(ObserverMethod<? super ElectionEvent> observer, ElectionEvent event) {
    try {
      observer.notify(new Told<>(event, qualifier));
    } catch (Exception | Error failure) {
      failures.accept(
          String.format(
              Locale.ROOT,
              "an observer in %s failed on %s",
              observer.getBeanClass().getName(),
              event),
          failure);
    }
  }

  /** What an observer is told. */
  private record Told<T>(T event, Annotation qualifier) implements EventContext<T>, EventMetadata {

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
      return qualifier.equals(Any.Literal.INSTANCE)
          ? Set.of(qualifier)
          : Set.of(Any.Literal.INSTANCE, qualifier);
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
