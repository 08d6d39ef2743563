package io.election.cdi;

import io.election.api.ElectionEvent;
import io.election.api.log.QueuedLogger;
import io.election.engine.loop.Container;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.System.Logger.Level;
import java.lang.annotation.Annotation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tells the observers of one election about its events, in order. An observer with {@code @Named}
 * hears that election, and one without hears the default election. {@code Event.fire} would tell
 * the latter about all elections, and would stop at the first observer that throws. One thread at a
 * time calls it.
 */
final class ObserverEvents implements Consumer<ElectionEvent> {

  private final BeanManager beans;
  private final String name;
  private final Container container;
  private CompletableFuture<Void> lastAsync = CompletableFuture.completedFuture(null);

  /**
   * Makes the listener of one election.
   *
   * @param name as it is written in {@code @Named}; empty for the default election
   */
  ObserverEvents(BeanManager beans, String name, Container container) {
    this.beans = beans;
    this.name = name;
    this.container = container;
  }

  @Override
  public void accept(ElectionEvent event) {
    Annotation qualifier = name.isEmpty() ? Default.Literal.INSTANCE : NamedLiteral.of(name);
    Map<Boolean, List<ObserverMethod<? super ElectionEvent>>> byAsync =
        beans.resolveObserverMethods(event, qualifier).stream()
            .filter(each -> name.isEmpty() || each.getObservedQualifiers().contains(qualifier))
            .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
            .collect(Collectors.partitioningBy(ObserverMethod::isAsync));
    List<ObserverMethod<? super ElectionEvent>> async = byAsync.getOrDefault(true, List.of());
    if (!async.isEmpty()) {
      lastAsync =
          lastAsync.handleAsync(
              (earlier, failure) -> {
                tell(async, event);
                return null;
              },
              work -> container.newThread("election-async-observers", work).start());
    }
    tell(byAsync.getOrDefault(false, List.of()), event);
  }

  private void tell(List<ObserverMethod<? super ElectionEvent>> observers, ElectionEvent event) {
    for (ObserverMethod<? super ElectionEvent> observer : observers) {
      try {
        container.run(() -> observer.notify(event));
      } catch (RuntimeException | Error failure) {
        QueuedLogger.create()
            .log(
                Level.ERROR,
                "an observer in " + observer.getBeanClass().getName() + " failed on " + event,
                failure);
      }
    }
  }
}
