package io.election.spring.internal.guard;

import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.RunIdentity;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ClassUtils;

/**
 * Names runs in Spring's observation {@code tasks.scheduled.execution}. The names have a high
 * cardinality, so they reach the span and no meter.
 */
public final class RunObservations {

  /** Under this key, Spring puts the observation of a reactive task into Reactor's context. */
  static final String REACTOR_KEY = "micrometer.observation";

  /** All of Micrometer's registries share the current observation of a thread. */
  private static final ObservationRegistry ANY = ObservationRegistry.create();

  private static final Method RUN = ClassUtils.getMethod(Runnable.class, "run");

  /**
   * Stands for all jobs in code in the tags, since Spring never removes a cancelled job's timer.
   */
  private record JobInCode() {}

  private RunObservations() {}

  /**
   * Initializes this class, and with it Micrometer's registries, before any job runs. On Boot 4.0,
   * the classes {@code ObservationRegistry} and {@code NoopObservationRegistry} initialize each
   * other. We begin with the first and Spring with the second, so two first runs could deadlock.
   */
  public static void initialize() {}

  /** Names the run of a scheduled method in the observation that Spring has begun for it. */
  static void name(GuardedCall run) {
    name(run, ANY.getCurrentObservation());
  }

  static void name(GuardedCall run, @Nullable Object observed) {
    if (observed instanceof Observation observation) {
      run.identity()
          .ifPresent(named -> named.fields().forEach(observation::highCardinalityKeyValue));
    }
  }

  /** Observes the run of a job in code, as Spring does for a scheduled method. */
  public static void observe(
      @Nullable ObservationRegistry registry, RunIdentity identity, Runnable run) {
    var context = new ScheduledTaskObservationContext(new JobInCode(), RUN);
    Observation observation =
        ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION.observation(
            null,
            new DefaultScheduledTaskObservationConvention(),
            () -> context,
            registry == null ? ObservationRegistry.NOOP : registry);
    identity.fields().forEach(observation::highCardinalityKeyValue);
    observation.observe(
        () -> {
          run.run();
          context.setComplete(true);
        });
  }
}
