package io.election.spring;

import io.election.spring.internal.LibraryObjects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * The executors of a closing context that still have tasks. Spring waits for these only when it
 * destroys them, as with {@code spring.task.scheduling.shutdown.await-termination}.
 */
final class BusyExecutors {

  private static final String LOSS = "a task for which the stop waits may get no lock";

  private final ConfigurableListableBeanFactory beans;

  BusyExecutors(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  boolean exist() {
    return disposableBeans().stream().map(beans::getSingleton).anyMatch(BusyExecutors::isBusy);
  }

  /**
   * Has Spring destroy all awaited executors before a bean, and the resources of that bean after
   * it. All other beans keep their order, since the destruction of one of them may end a task.
   *
   * @return false if the tasks have ended meanwhile
   */
  boolean destroyBefore(String bean, List<String> resources) {
    if (!exist()) {
      return false;
    }
    // A task may hand another one to an executor that is idle now.
    List<String> earlier =
        disposableBeans().stream()
            .dropWhile(name -> !isAwaitedLater(beans.getSingleton(name)))
            .collect(Collectors.toCollection(ArrayList::new));
    resources.forEach(resource -> beans.registerDependentBean(resource, bean));
    Set<String> later = new HashSet<>();
    addWithDependencies(bean, later);
    earlier.removeAll(later);
    // Spring destroys the youngest bean first, but dependents in the order of their registration.
    Collections.reverse(earlier);
    earlier.forEach(name -> beans.registerDependentBean(bean, name));
    return true;
  }

  private void addWithDependencies(String bean, Set<String> names) {
    if (names.add(bean)) {
      Stream.of(beans.getDependenciesForBean(bean))
          .forEach(dependency -> addWithDependencies(dependency, names));
    }
  }

  /** Returns the beans that Spring will destroy, from the oldest to the youngest. */
  private List<String> disposableBeans() {
    if (field(beans, "disposableBeans") instanceof Map<?, ?> disposable) {
      synchronized (disposable) {
        return disposable.keySet().stream().map(String::valueOf).toList();
      }
    }
    return List.of();
  }

  private static boolean isAwaitedLater(@Nullable Object bean) {
    // The first knows its threads only if it will wait for them. Spring has already waited for
    // any other one that is stopped.
    return bean instanceof SimpleAsyncTaskExecutor
        ? field(bean, "activeThreads") != null
        : bean instanceof ExecutorConfigurationSupport executor && executor.isRunning();
  }

  private static boolean isBusy(@Nullable Object bean) {
    if (bean instanceof SimpleAsyncTaskExecutor) {
      return field(bean, "activeThreads") instanceof Collection<?> threads && !threads.isEmpty();
    }
    return bean != null
        && isAwaitedLater(bean)
        && field(bean, "executor") instanceof ThreadPoolExecutor pool
        && (pool.getActiveCount() > 0 || pool.getQueue().stream().anyMatch(BusyExecutors::willRun));
  }

  /** A scheduler that is shut down still runs its delayed tasks, but no periodic ones. */
  private static boolean willRun(Runnable queued) {
    return !(queued instanceof RunnableScheduledFuture<?> task
        && (task.isPeriodic() || task.isCancelled()));
  }

  private static @Nullable Object field(Object owner, String name) {
    LibraryObjects.expectField(owner, List.of(name), LOSS);
    return LibraryObjects.field(owner, name);
  }
}
