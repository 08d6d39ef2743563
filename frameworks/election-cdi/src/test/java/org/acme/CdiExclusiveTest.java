package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.Leadership;
import io.election.api.LeadershipAcquired;
import io.election.layers.ExclusiveContract;
import io.election.layers.ExclusiveWork;
import io.election.layers.JobBackend;
import io.election.layers.RefusedLock;
import jakarta.ejb.LocalBean;
import jakarta.ejb.Schedule;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timeout;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.naming.Context;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of {@code @Exclusive} on Weld, with the timers of {@link EjbServer}. */
class CdiExclusiveTest extends ExclusiveContract {

  private static final Deployments SHARED = new Deployments();
  private static SeContainer application;

  @RegisterExtension final Deployments deployments = new Deployments();

  @ApplicationScoped
  @LocalBean
  static class Work extends ExclusiveWork {
    @Inject
    @Named("injected")
    Election injected;

    CompletableFuture<Leadership> whenLeader() {
      return injected.whenLeader().toCompletableFuture();
    }

    @Schedule(month = "2", dayOfMonth = "29", timezone = "UTC", persistent = false)
    @Exclusive(NAME)
    @JobOptions(id = "job")
    public void job() {
      runJob();
    }
  }

  @ApplicationScoped
  @LocalBean
  static class LastingUses {
    @Inject
    @Named("billing")
    Election injected;

    void observe(@Observes @Named("mail") LeadershipAcquired acquired) {}

    @LeaderOnly(value = "stock", onFollower = OnFollower.SKIP)
    void audit() {}

    @Timeout
    @Exclusive("stock")
    public void timeOut() {}

    @Schedule(hour = "6", persistent = false)
    @Exclusive("stock")
    void hidden() {}
  }

  @BeforeAll
  static void start() {
    System.setProperty(Context.INITIAL_CONTEXT_FACTORY, EjbServer.class.getName());
    EjbServer.TIMERS.add(
        EjbServer.timer(new ScheduleExpression().month(2).dayOfMonth(29).timezone("UTC")));
    application = SHARED.start(List.of(Work.class, JobBackend.class), "election.engine=own-jobs");
  }

  @AfterAll
  static void stop() {
    SHARED.stopAll();
    EjbServer.TIMERS.clear();
    System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.select(type).get();
  }

  @Test
  void methodsThatCannotBeLocksAreRefusedInOneMessage() {
    RefusedLock.check(deployments.refusal(RefusedLock.beans()));
  }

  @Test
  void lockInAnAnnotationThatIsNoBindingIsRefused() {
    RefusedLock.Unbound.check(deployments.refusal(List.of(RefusedLock.Unbound.class)));
  }

  @Test
  void usesThatNeedALastingLeaderAreRefusedInOneMessage() {
    String refusal =
        deployments.refusal(
            List.of(Work.class, LastingUses.class, JobBackend.class),
            "election.engine=own-jobs",
            "election.schedule.store=none");

    assertThat(refusal)
        .contains(
            "LastingUses.injected uses the election billing",
            "LastingUses uses the election mail",
            "LastingUses.audit() is @LeaderOnly with the same name",
            "#timeOut cannot run under the lock stock: it follows the timer of its replica",
            "#hidden cannot run under the lock stock: it follows the timer of its replica",
            "#job cannot run under the lock billing: it has no job store");
  }

  @Test
  void injectedElectionHasALastingLeader() throws Exception {
    assertThat(bean(Work.class).whenLeader().get().term()).isPositive();
  }

  @Test
  void campaignOnDemandIsRefused() {
    ExclusiveContract.checkOnDemand(
        deployments.refusal(
            List.of(Work.class, JobBackend.class),
            "election.engine=own-jobs",
            "election.campaign=on-demand"));
  }
}
