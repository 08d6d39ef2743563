package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.JobRunEvent;
import io.election.api.LeaderOnly;
import io.election.layers.KitContract;
import io.election.layers.KitWork;
import io.election.spring.test.AutoConfigureFakeElection;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeScheduler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;

/** The contract of the test kit, in Spring's test framework. */
@SpringBootTest(classes = {Contexts.Real.class, SpringKitTest.Work.class})
@AutoConfigureFakeElection
@AutoConfigureFakeScheduler
@DirtiesContext
class SpringKitTest extends KitContract {

  @Autowired ApplicationContext context;

  @EnableScheduling
  static class Work extends KitWork {
    static final List<String> SWEEPS = new CopyOnWriteArrayList<>();

    @EventListener
    void on(JobRunEvent event) {
      hear(event);
    }

    @Scheduled(fixedRate = 50)
    @LeaderOnly
    void sweep() {
      SWEEPS.add(describeCall());
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  @Test
  void scheduledMethodRunsOnlyWhenFired() {
    assertThat(bean(FakeScheduler.class).fire("Work#sweep", DUE)).isTrue();

    assertThat(Work.SWEEPS).containsExactly(DUE + " 1 true");
  }
}
