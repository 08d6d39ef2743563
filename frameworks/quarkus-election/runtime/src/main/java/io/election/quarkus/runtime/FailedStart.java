package io.election.quarkus.runtime;

import io.election.quarkus.KeyValues;
import io.election.quarkus.internal.ElectionBeans;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the ordinary stop after a failed start, for which Quarkus fires no {@link ShutdownEvent}.
 * The JVM lives on in dev mode, in tests, and with an exit handler of the application. The
 * application's own observers still get no event. Nothing happens if the elections never began, or
 * have stopped.
 */
final class FailedStart {

  private static final Set<String> OUR_PACKAGES =
      Set.of(KeyValues.class.getPackageName(), FailedStart.class.getPackageName());

  private FailedStart() {}

  /** Begins the stop, and returns at once. */
  static void stopInBackground() {
    running().ifPresent(ElectionBeans::stopInBackground);
  }

  /** Stops, and waits for the drain. */
  static void stop() {
    if (running().isEmpty()) {
      return;
    }
    ShutdownEvent shutdown = new ShutdownEvent();
    Arc.container().beanManager().resolveObserverMethods(shutdown).stream()
        .filter(observer -> OUR_PACKAGES.contains(observer.getBeanClass().getPackageName()))
        .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
        .forEachOrdered(observer -> observer.notify(shutdown));
  }

  private static Optional<ElectionBeans> running() {
    return Optional.ofNullable(Arc.container())
        .flatMap(container -> ElectionBeans.existing(container.select(ElectionBeans.class)))
        .filter(beans -> !beans.hasStopped());
  }
}
