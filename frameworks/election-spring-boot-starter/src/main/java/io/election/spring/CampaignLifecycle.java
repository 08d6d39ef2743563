package io.election.spring;

import io.election.api.Election;
import io.election.api.Registration;
import io.election.framework.Candidacy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Starts last and stops first, so the application campaigns only while all of it runs. It also
 * publishes the events of the default election.
 */
final class CampaignLifecycle implements SmartLifecycle, AutoCloseable {

  private final RuntimeHolder holder;
  private final GuardedMethods methods;
  private final @Nullable Election election;
  private final ApplicationEventPublisher events;
  private @Nullable Registration publishing;
  private volatile boolean isRunning;

  /**
   * Makes one that has not started.
   *
   * @param election null if the application has several of its own, and none is primary
   */
  CampaignLifecycle(
      RuntimeHolder holder,
      GuardedMethods methods,
      @Nullable Election election,
      ApplicationEventPublisher events) {
    this.holder = holder;
    this.methods = methods;
    this.election = election;
    this.events = events;
  }

  @Override
  public void start() {
    if (publishing == null && election != null) {
      // Not earlier: Spring registers the @EventListener methods after it has made all beans.
      publishing = Candidacy.relay(election, events::publishEvent);
      if (Candidacy.isIdle(election)
          && events instanceof AbstractApplicationContext context
          && List.copyOf(context.getApplicationListeners()).stream()
              .anyMatch(ForeseenWork::readsEvents)) {
        Candidacy.use(election);
      }
    }
    holder.start();
    methods.warnOfIgnoredWaits(holder.application());
    isRunning = true;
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
  }
}
