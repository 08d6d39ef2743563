package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.ReceivesBroadcast;
import io.election.api.admin.ElectionAdmin;
import io.election.framework.internal.elections.ElectionHealth;
import io.election.test.FakeElection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** A listener's container follows the leadership, and no message is lost. */
class MessageListenersTest extends ListenerTestBase {

  @Retention(RetentionPolicy.RUNTIME)
  @JmsListener(destination = "${queue}")
  @LeaderOnly(onFollower = OnFollower.THROW)
  @interface OnOrder {}

  static class Composed {
    @Autowired Ledger ledger;

    @OnOrder
    void receive(String text) {
      ledger.write(text);
    }
  }

  @LeaderOnly
  static class Repeated {
    @Autowired Ledger ledger;

    @JmsListener(destination = "${queue}-other")
    @JmsListener(destination = "${queue}")
    void receive(String text) {
      ledger.write(text);
    }
  }

  static class InOwnContainer extends Implementing {
    @Bean
    static DefaultMessageListenerContainer own(
        MessageListener listener, @Value("${queue}") String queue) {
      return containerOf(listener, queue);
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Annotated.class,
        Composed.class,
        Repeated.class,
        InOwnContainer.class,
        Adapted.class
      })
  void backlogWaitsForEachLeadership(Class<?> listener) {
    send(0, 20);
    var context = start(listener);
    FakeElection election = context.getBean(FakeElection.class);
    assertThat(subscribers()).isZero();

    election.grant();
    awaitHandled(context, 0, 20);
    election.revoke();
    await("the consumer has left", () -> subscribers() == 0);
    send(20, 40);
    election.grant();

    awaitHandled(context, 0, 40);
    assertThat(election.failures()).isEmpty();
  }

  @Test
  void messageTakenBeforeLossOfLeaseIsHandledAndPrefetchedOnesGoToSuccessor() {
    send(0, 10);
    var old = start(Annotated.class);
    FakeElection election = old.getBean(FakeElection.class);
    seen(old).gate = gate;
    election.grant(7);
    await("a message is taken", () -> !seen(old).received.isEmpty());

    // The listeners hear of the loss before the task is interrupted.
    election.subscribe(
        event -> {
          if (!election.isLeader()) {
            old.getBean(Annotated.class).receive("a direct call");
            gate.complete(null);
            awaitHandled(old, 0, 1);
          }
        });
    election.revoke();
    var next = start(Annotated.class);
    next.getBean(FakeElection.class).grant();

    assertThat(seen(old).handled).containsExactly("0");
    assertThat(seen(old).tokens).containsExactly(7L);
    awaitHandled(next, 1, 10);
  }

  @Test
  void stopHandsOverAfterCurrentMessage() throws Exception {
    List<Class<?>> beans = beans(Contexts.Real.class, Annotated.class);
    String[] keys = {"queue=" + queue, "election.engine=jdbc", "election.client.ttl=20s"};
    var old = contexts.start(beans, keys);
    Seen ofOld = seen(old);
    Election election = old.getBean(Election.class);
    ofOld.gate = gate;
    send(0, 10);
    await("a message is taken", () -> !ofOld.received.isEmpty());

    Thread closing = new Thread(old::close);
    closing.start();
    await("the drain begins", () -> !election.isLeader());
    var next = contexts.start(beans, keys);
    await("a leader is known", () -> next.getBean(Election.class).leader().isPresent());
    assertThat(next.getBean(Election.class).isLeader()).isFalse();
    gate.complete(null);
    closing.join();

    assertThat(ofOld.handled).containsExactly("0");
    awaitHandled(next, 1, 10);
  }

  /** At a shutdown, Spring's stop of the container can come just before that of Election. */
  static class StoppedTwice extends Implementing {
    @Bean
    static DefaultMessageListenerContainer own(
        MessageListener listener, Seen seen, @Value("${queue}") String queue) {
      var container =
          new DefaultMessageListenerContainer() {
            @Override
            protected void doInvokeListener(MessageListener invoked, Message message)
                throws JMSException {
              seen.received.add(text(message));
              seen.gate.join();
              super.doInvokeListener(invoked, message);
            }

            @Override
            public void stop(Runnable callback) {
              super.stop(() -> {});
              super.stop(callback);
            }
          };
      container.setConnectionFactory(CONNECTIONS);
      container.setDestinationName(queue);
      container.setupMessageListener(listener);
      return container;
    }
  }

  @Test
  void currentMessageIsHandledIfAnotherStopComesFirst() {
    send(0, 1);
    var context = start(StoppedTwice.class);
    FakeElection election = context.getBean(FakeElection.class);
    seen(context).gate = gate;
    election.grant();
    await("a message is taken", () -> !seen(context).received.isEmpty());

    election.revoke();
    gate.complete(null);

    await("the consumer has left", () -> subscribers() == 0);
    assertThat(seen(context).handled).containsExactly("0");
  }

  @Test
  void containerThatApplicationStartsOnFollowerLosesNothing() {
    send(0, 10);
    var context = start(Annotated.class, "auto=false");
    FakeElection election = context.getBean(FakeElection.class);
    election.grant();
    election.revoke();
    assertThat(seen(context).received).isEmpty();

    container(context).start();
    await("it is stopped", () -> !container(context).isRunning() && subscribers() == 0);
    assertThat(seen(context).handled).isSubsetOf("0");

    election.grant();
    awaitHandled(context, 0, 10);
  }

  static class Forwarding {
    @Autowired Annotated guarded;
    @Autowired Seen seen;

    @JmsListener(destination = "${queue}-copies")
    @ReceivesBroadcast
    void receive(String text) {
      guarded.receive(text);
      seen.received.add("forwarded");
    }
  }

  @Test
  void followerSkipsCallFromAnotherContainer() {
    List<Class<?>> all = new ArrayList<>(beans(Contexts.Fake.class, Annotated.class));
    all.add(Forwarding.class);
    var context = contexts.start(all, "queue=" + queue);

    new JmsTemplate(CONNECTIONS).convertAndSend(queue + "-copies", "0");

    await("the call has ended", () -> seen(context).received.contains("forwarded"));
    assertThat(seen(context).handled).isEmpty();
  }

  @Test
  void leaderWhoseContainerHasStoppedHandsOver() {
    List<Class<?>> beans = beans(Contexts.Real.class, Annotated.class);
    String[] keys = {"queue=" + queue, "election.engine=jdbc", "election.client.ttl=10s"};
    var old = contexts.start(beans, keys);
    send(0, 1);
    awaitHandled(old, 0, 1);
    var next = contexts.start(beans, keys);

    container(old).stop();
    await("the other one leads", next.getBean(Election.class)::isLeader);
    send(1, 3);

    awaitHandled(next, 1, 3);

    ElectionAdmin admin = old.getBean(ElectionAdmin.class);
    assertThat(admin.overview().problems())
        .singleElement()
        .asString()
        .endsWith("receive() has stopped");
    assertThat(ElectionHealth.of(old.getBean(ElectionMonitor.class)).details())
        .containsKey("stoppedWork");
    container(old).start();
    await("the problem is gone", () -> admin.overview().problems().isEmpty());
  }

  @Test
  void followerUnsubscribesWithoutWaitingForMessage() {
    var context = start(Annotated.class, "auto=false");

    container(context).start();

    await("it is stopped", () -> !container(context).isRunning() && subscribers() == 0);
  }

  static class FencedService {
    @Bean
    static JdbcTransactionManager manager(DataSource database) {
      return new JdbcTransactionManager(database);
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced(innerTransactions = true)
    void write() {}
  }

  static class OnlyListening {
    @Autowired Seen seen;

    @JmsListener(id = "orders", destination = "${queue}")
    @LeaderOnly
    void receive(String text) {
      seen.handled.add(text);
    }
  }

  @Test
  void replicaCampaignsOnlyOnceItsContainerIsStarted() {
    List<Class<?>> beans =
        List.of(
            Contexts.Real.class,
            Messaging.class,
            Seen.class,
            OnlyListening.class,
            FencedService.class);
    var idle = contexts.start(beans, "queue=" + queue, "election.engine=jdbc", "auto=false");
    var worker = contexts.start(beans, "queue=" + queue, "election.engine=jdbc");
    send(0, 3);
    awaitHandled(worker, 0, 3);
    worker.close();

    send(3, 6);
    container(idle).start();
    awaitHandled(idle, 3, 6);
  }

  @Test
  void restartedContextConsumesOnlyAsLeader() {
    var context = start(Annotated.class);
    context.stop();
    context.start();
    assertThat(container(context).isRunning()).isFalse();

    send(0, 3);
    context.getBean(FakeElection.class).grant();
    awaitHandled(context, 0, 3);
  }
}
