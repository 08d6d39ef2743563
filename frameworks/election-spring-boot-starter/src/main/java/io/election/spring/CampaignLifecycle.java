package io.election.spring;

import io.election.api.Election;
import io.election.api.LeaderChanged;
import io.election.api.Registration;
import io.election.framework.internal.elections.Candidacy;
import io.election.spring.internal.actuator.DashboardPlace;
import io.election.spring.internal.guard.RuntimeHolder;
import io.election.spring.internal.jobs.ScheduledJobs;
import io.election.spring.internal.listeners.LeaderConsumers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Starts last and stops first, so the application campaigns only while all of it runs. It also
 * publishes the events of the default election and of jobs.
 */
final class CampaignLifecycle implements SmartLifecycle, AutoCloseable {

  private final RuntimeHolder holder;
  private final @Nullable Election election;
  private final ConfigurableApplicationContext context;
  private @Nullable Registration publishing;
  private @Nullable Registration publishingRuns;
  private volatile boolean isRunning;

  /**
   * Makes one that has not started.
   *
   * @param election null if the application has several of its own, and none is primary
   */
  CampaignLifecycle(
      RuntimeHolder holder, @Nullable Election election, ConfigurableApplicationContext context) {
    this.holder = holder;
    this.election = election;
    this.context = context;
  }

  @Override
  public void start() {
    if (publishing == null && election != null) {
      // Not earlier: Spring registers the @EventListener methods after it has made all beans.
      List<ApplicationListener<?>> listeners = listenersOf(context);
      publishing = Candidacy.relay(election, context::publishEvent, followsLeader(context));
      if (Candidacy.isIdle(election) && listeners.stream().anyMatch(ForeseenWork::readsEvents)) {
        Candidacy.use(election);
      }
    }
    if (publishingRuns == null) {
      publishingRuns = JobEventPublisher.relay(holder.application().jobListeners(), context);
    }
    if (holder.hasNeverStarted()) {
      ScheduledJobs jobs = context.getBean(ScheduledJobs.class);
      jobs.check(new ForeseenWork(context.getBeanFactory())::injectsScheduler);
      afterRunners(() -> endStart(jobs));
    }
    holder.start();
    isRunning = true;
  }

  private void endStart(ScheduledJobs jobs) {
    jobs.checkStore();
    jobs.logStart(
        context.getBean(LeaderConsumers.class).count(),
        context.getBeanProvider(DashboardPlace.class).stream()
            .findFirst()
            .flatMap(DashboardPlace::find));
  }

  /**
   * A listener that is added so late follows those of the application, and its exception fails the
   * start. Only a context of {@code SpringApplication} has runners and that event.
   */
  private void afterRunners(Runnable check) {
    if (context.containsLocalBean("springApplicationArguments")) {
      context.addApplicationListener(
          new ApplicationListener<ApplicationReadyEvent>() {
            @Override
            public void onApplicationEvent(ApplicationReadyEvent ready) {
              // A parent also gets the events of its children.
              if (ready.getApplicationContext().equals(context)) {
                check.run();
              }
            }

            @Override
            public boolean supportsAsyncExecution() {
              return false;
            }
          });
    } else {
      check.run();
    }
  }

  private static List<ApplicationListener<?>> listenersOf(@Nullable Object context) {
    return context instanceof AbstractApplicationContext known
        ? List.copyOf(known.getApplicationListeners())
        : List.of();
  }

  /** Returns whether a listener hears changes of the leader. A parent gets the events too. */
  private static boolean followsLeader(@Nullable Object context) {
    return listenersOf(context).stream().anyMatch(CampaignLifecycle::hearsLeader)
        || (context instanceof ApplicationContext child && followsLeader(child.getParent()));
  }

  /** Many listeners of Spring itself accept every event, but none of those is a method. */
  private static boolean hearsLeader(ApplicationListener<?> listener) {
    ResolvableType change =
        ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, LeaderChanged.class);
    return listener instanceof ApplicationListenerMethodAdapter method
        ? method.supportsEventType(change)
        : new GenericApplicationListenerAdapter(listener).supportsEventType(change)
            && ForeseenWork.readsEvents(listener);
  }

  @Override
  public void stop() {
    isRunning = false;
    holder.application().beginStop();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public void close() {
    if (publishing != null) {
      publishing.close();
    }
    if (publishingRuns != null) {
      publishingRuns.close();
    }
  }
}
