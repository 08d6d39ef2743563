package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.context.event.EventListener;

/** A name on demand is a lock while the application starts and until it stops. */
class StartListenersTest {

  private static final String ON_DEMAND = "election.campaign=on-demand";

  @RegisterExtension final Contexts contexts = new Contexts();

  static class Seeds implements CommandLineRunner {
    static final List<String> RAN = new CopyOnWriteArrayList<>();

    @EventListener(ContextRefreshedEvent.class)
    @LeaderOnly("seeds")
    void refreshed() {
      RAN.add("refreshed");
    }

    @Override
    @LeaderOnly("seeds")
    public void run(String... arguments) {
      RAN.add("runner");
    }

    @EventListener(ApplicationReadyEvent.class)
    @LeaderOnly("seeds")
    void ready() {
      RAN.add("ready");
    }

    @EventListener(ContextClosedEvent.class)
    @LeaderOnly("seeds")
    void closed() {
      RAN.add("closed");
    }
  }

  static class Nameless {
    @EventListener(ApplicationReadyEvent.class)
    @LeaderOnly
    void ready() {}
  }

  static class TooLate {
    @EventListener(ContextStoppedEvent.class)
    @LeaderOnly("seeds")
    void stopped() {}
  }

  @Test
  void listenersAndRunnersTakeTheLock() {
    ConfigurableApplicationContext context =
        contexts.start(
            List.of(Contexts.Real.class, LifecycleTest.Database.class, Seeds.class),
            ON_DEMAND,
            "election.engine=jdbc",
            "url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    context.close();

    assertThat(Seeds.RAN).containsExactly("refreshed", "runner", "ready", "closed");
  }

  @Test
  void withoutALockTheyAreRefused() {
    String reason = "it is called once when the application starts or stops";

    assertThat(contexts.refusal(List.of(Contexts.Fake.class, Seeds.class))).contains(reason);
    assertThat(contexts.refusal(List.of(Contexts.Fake.class, Nameless.class), ON_DEMAND))
        .contains(reason);
    assertThat(contexts.refusal(List.of(Contexts.Fake.class, TooLate.class), ON_DEMAND))
        .contains(reason);
  }
}
