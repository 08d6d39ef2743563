package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.test.FakeElection;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** A scheduler looks into its tasks, as OpenTelemetry's Java agent and ShedLock's proxy do. */
class ShownMethodsTest {

  private static final String EVERY_SECOND = "* * * * * *";

  @RegisterExtension final Contexts contexts = new Contexts();

  @Retention(RetentionPolicy.RUNTIME)
  @interface OtherLock {}

  @EnableScheduling
  static class Scheduling {
    @Bean
    Inspecting taskScheduler() {
      return new Inspecting();
    }
  }

  static class Inspecting extends ThreadPoolTaskScheduler {
    private static final long serialVersionUID = 1;

    final transient Set<String> shown = ConcurrentHashMap.newKeySet();

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
      if (task instanceof ScheduledMethodRunnable found) {
        shown.add(found.getMethod().getName());
      }
      return super.schedule(task, trigger);
    }
  }

  static class Runs {
    final Set<String> methods = ConcurrentHashMap.newKeySet();
  }

  interface Archive {
    @OtherLock
    void archive();
  }

  static class Billing implements Archive {
    private final Runs runs;

    Billing(Runs runs) {
      this.runs = runs;
    }

    @Scheduled(cron = EVERY_SECOND)
    @LeaderOnly
    void bill() {
      runs.methods.add("bill");
    }

    @Scheduled(cron = EVERY_SECOND)
    @LeaderOnly
    @OtherLock
    void remind() {
      runs.methods.add("remind");
    }

    @Scheduled(cron = EVERY_SECOND)
    @LeaderOnly
    @Override
    public void archive() {
      runs.methods.add("archive");
    }
  }

  @Test
  void cronJobShowsItsMethodUnlessAnotherLibraryHasAnnotatedIt() {
    var context =
        contexts.start(List.of(Contexts.Fake.class, Scheduling.class, Runs.class, Billing.class));
    context.getBean(FakeElection.class).grant();

    await("all jobs run", () -> context.getBean(Runs.class).methods.size() == 3);
    assertThat(context.getBean(Inspecting.class).shown).containsExactly("bill");
  }
}
