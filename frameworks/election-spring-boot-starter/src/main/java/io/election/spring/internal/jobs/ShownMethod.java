package io.election.spring.internal.jobs;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Runs our code in the place of a task, and still shows the task's method to the scheduler.
 * OpenTelemetry's Java agent names a span after the method only if it sees Spring's own class.
 */
final class ShownMethod extends ScheduledMethodRunnable {

  private final Runnable task;
  private final Runnable replacement;

  ShownMethod(ScheduledMethodRunnable found, Runnable task, Runnable replacement) {
    super(found.getTarget(), found.getMethod());
    this.task = task;
    this.replacement = replacement;
  }

  /**
   * Returns whether the method has an annotation of another library, on which a scheduler might
   * act. ShedLock's proxy would give a job's firing to a follower, and the job would run nowhere.
   */
  static boolean hasForeignAnnotation(ScheduledMethodRunnable found) {
    // Behind a JDK proxy, the task has the method of an interface.
    Method implementation =
        AopUtils.getMostSpecificMethod(
            found.getMethod(), AopProxyUtils.ultimateTargetClass(found.getTarget()));
    return Stream.of(found.getMethod(), implementation)
        .flatMap(method -> MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).stream())
        .filter(MergedAnnotation::isDirectlyPresent)
        .map(annotation -> annotation.getType().getName())
        .anyMatch(
            name -> !name.startsWith("org.springframework.") && !name.startsWith("io.election."));
  }

  @Override
  public void run() {
    replacement.run();
  }

  @Override
  public @Nullable String getQualifier() {
    return task instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
  }
}
