package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;

/** An operator stops a listener's container on every replica (rule K16). */
class StoppedContainersTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();

  @EnableJms
  static class Messaging {
    @Bean
    DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
      var factory = new DefaultJmsListenerContainerFactory();
      factory.setConnectionFactory(
          new ActiveMQConnectionFactory(
              "vm://stopped?broker.persistent=false&broker.useJmx=false&broker.useShutdownHook=false"));
      factory.setReceiveTimeout(20L);
      return factory;
    }
  }

  static class Orders {
    @JmsListener(id = "orders", destination = "orders")
    @LeaderOnly
    void receive(String text) {}
  }

  private static Lifecycle container(ConfigurableApplicationContext replica) {
    return replica.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("orders");
  }

  private static boolean leads(ConfigurableApplicationContext replica) {
    return replica.getBean(Election.class).isLeader();
  }

  private ConfigurableApplicationContext awaitConsumer() {
    List<ConfigurableApplicationContext> found = new ArrayList<>();
    await(
        "a leader consumes",
        () ->
            found.addAll(
                replicas.stream()
                    .filter(each -> leads(each) && container(each).isRunning())
                    .toList()));
    return found.get(0);
  }

  @Test
  void onADatabase() throws InterruptedException {
    String url = "url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    for (int replica = 0; replica < 2; replica++) {
      replicas.add(
          contexts.start(
              List.of(
                  Contexts.Real.class, LifecycleTest.Database.class, Messaging.class, Orders.class),
              url,
              "election.engine=jdbc"));
    }
    leadershipComesToRest();
  }

  @Test
  @Tag("long")
  void amongMembers(@TempDir Path data) throws IOException, InterruptedException {
    List<String> addresses = MembersTest.addressKeys();
    for (int id = 1; id <= 3; id++) {
      Stream<String> own =
          Stream.of(
              "node.id=" + id,
              "election.data-dir=" + data,
              "election.timeout.min=2s",
              "election.timeout.max=4s");
      replicas.add(
          contexts.start(
              List.of(Contexts.Real.class, Messaging.class, Orders.class),
              Stream.concat(own, addresses.stream()).toArray(String[]::new)));
    }
    leadershipComesToRest();
    replicas.forEach(ConfigurableApplicationContext::close);
  }

  private void leadershipComesToRest() throws InterruptedException {
    for (int stopped = 0; stopped < replicas.size(); stopped++) {
      container(awaitConsumer()).stop();
    }
    CountDownLatch undisturbed = new CountDownLatch(1);
    AtomicInteger runs = new AtomicInteger();
    for (var replica : replicas) {
      replica
          .getBean(Election.class)
          .runAsLeader(
              leadership -> {
                runs.incrementAndGet();
                Thread.sleep(8_000);
                undisturbed.countDown();
              });
    }

    assertThat(undisturbed.await(1, TimeUnit.MINUTES)).as("another task ends").isTrue();
    assertThat(runs).as("before and after the last offer").hasValueLessThanOrEqualTo(2);

    var repaired = replicas.stream().filter(each -> !leads(each)).findFirst().orElseThrow();
    container(repaired).start();
    replicas.stream().filter(StoppedContainersTest::leads).findFirst().orElseThrow().stop();
    await(
        "the repaired replica consumes", () -> leads(repaired) && container(repaired).isRunning());
  }
}
