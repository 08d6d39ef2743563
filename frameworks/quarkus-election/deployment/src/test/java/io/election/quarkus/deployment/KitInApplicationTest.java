package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Exclusive;
import io.election.api.JobRunEvent;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.layers.KitContract;
import io.election.layers.KitWork;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.election.test.FakeScheduler;
import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Singleton;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of the test kit, with the real scheduler. */
class KitInApplicationTest extends KitContract {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      KitContract.class,
                      KitWork.class,
                      Work.class,
                      TestElection.class,
                      TestElections.class,
                      TestScheduler.class))
          .overrideConfigKey("quarkus.http.test-port", "0");

  @Singleton
  static class TestElection extends FakeElection {}

  @Singleton
  static class TestElections extends FakeElections {}

  @Singleton
  static class TestScheduler extends FakeScheduler {}

  @Exclusive("stock")
  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  public @interface OfStock {}

  @Singleton
  static class Counter {
    final List<Instant> dueTimes = new CopyOnWriteArrayList<>();

    @Scheduled(every = "1h")
    @OfStock
    void count() {
      dueTimes.add(LeaderCall.current().due().orElseThrow());
    }
  }

  @Singleton
  static class Work extends KitWork {
    final List<Instant> dueTimes = new CopyOnWriteArrayList<>();

    void on(@ObservesAsync JobRunEvent event) {
      hear(event);
    }

    @Scheduled(every = "1s")
    @LeaderOnly
    void sweep(ScheduledExecution execution) {
      dueTimes.add(execution.getScheduledFireTime());
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Test
  void scheduledMethodRunsOnlyWhenFired() {
    assertThat(bean(FakeScheduler.class).fire("Work#sweep", DUE)).isTrue();

    assertThat(bean(Work.class).dueTimes).containsExactly(DUE);
  }

  @Test
  void scheduledMethodWithTheLockOfAnOwnAnnotationIsAJob() {
    assertThat(bean(FakeScheduler.class).fire("Counter#count", DUE)).isTrue();

    assertThat(bean(Counter.class).dueTimes).containsExactly(DUE);
  }
}
