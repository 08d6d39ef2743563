package io.election.quarkus.runtime;

import io.election.quarkus.KeyValues;
import io.election.quarkus.internal.ElectionBeans;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.util.Comparator;
import java.util.Set;

/**
 * Runs the ordinary stop after a failed start. Quarkus then fires no {@link ShutdownEvent}, and in
 * dev mode and tests the JVM lives on. The application's own observers still get no event.
 */
final class FailedStart {

  private static final Set<String> OUR_PACKAGES =
      Set.of(KeyValues.class.getPackageName(), FailedStart.class.getPackageName());

  private FailedStart() {}

  /** Does nothing if the elections never began, or have stopped. */
  static void stop() {
    ArcContainer container = Arc.container();
    if (container == null
        || ElectionBeans.existing(container.select(ElectionBeans.class))
            .map(ElectionBeans::hasStopped)
            .orElse(true)) {
      return;
    }
    ShutdownEvent shutdown = new ShutdownEvent();
    container.beanManager().resolveObserverMethods(shutdown).stream()
        .filter(observer -> OUR_PACKAGES.contains(observer.getBeanClass().getPackageName()))
        .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
        .forEachOrdered(observer -> observer.notify(shutdown));
  }
}
