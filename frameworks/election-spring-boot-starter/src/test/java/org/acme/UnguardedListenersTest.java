package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.ReceivesBroadcast;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.acme.RefusedListenersTest.SqsListener;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.scheduling.annotation.Scheduled;

/** A listener on every replica must not call a method that a follower skips. */
class UnguardedListenersTest extends ListenerTestBase {

  private static final Pattern REFUSED = Pattern.compile("(\\w+)\\(\\) would lose its messages");

  @LeaderOnly(onFollower = OnFollower.SKIP)
  @Retention(RetentionPolicy.RUNTIME)
  @interface MayBeSkipped {}

  record Sale(String item) {}

  record Visit(String item) {}

  static class Ledger {
    @EventListener
    @LeaderOnly
    void write(String text) {}

    @EventListener
    @LeaderOnly
    void book(Sale sale) {}

    void write(int overloaded) {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void optional() {}

    @MayBeSkipped
    void optionalByOwnAnnotation() {}

    @LeaderOnly(onFollower = OnFollower.THROW)
    void throwing() {}

    @Exclusive("ledger")
    void locked() {}
  }

  interface Store<T> {
    void keep(T entry);
  }

  @Lazy
  @LeaderOnly
  static class Archive implements Store<String>, Runnable {
    @Override
    @EventListener
    public void keep(String entry) {}

    @Override
    @Scheduled(fixedRate = 1000)
    public void run() {}
  }

  static class Office {
    @Autowired Ledger ledger;
    @Autowired ApplicationEventPublisher events;

    @Autowired Election election;

    void fileOnLeader(String text) {
      if (election.isLeader()) {
        ledger.write(text);
      }
    }

    @Exclusive("office")
    void fileUnderLock(String text) {
      ledger.write(text);
    }

    void show(String item) {
      events.publishEvent(new Visit(item));
    }
  }

  static class Wrong implements MessageListener {
    @Autowired Ledger ledger;
    @Autowired @Lazy Store<String> store;

    @Bean
    static DefaultMessageListenerContainer own(Wrong bean, @Value("${queue}") String queue) {
      var container = new DefaultMessageListenerContainer();
      container.setConnectionFactory(CONNECTIONS);
      container.setDestinationName(queue);
      // The adapter would prefer the listener interface.
      container.setMessageListener(new MessageListenerAdapter(new Delegate(bean.ledger)));
      return container;
    }

    @JmsListener(destination = "${queue}")
    void direct(String text) {
      ledger.write(text);
    }

    @JmsListener(destination = "${queue}")
    void throughOwnMethod(String text) {
      write(text);
    }

    private void write(String text) {
      Stream.of(text).forEach(each -> ledger.write(each.strip()));
    }

    @SqsListener
    void byReference(List<String> texts) {
      texts.forEach(ledger::write);
    }

    @Override
    public void onMessage(Message message) {
      store.keep("entry");
    }
  }

  public record Delegate(Ledger ledger) {
    public void handleMessage(String text) {
      ledger.write(text);
    }
  }

  static class Right {
    @Autowired Ledger ledger;
    @Autowired Office office;
    Runnable other = () -> {};

    @Bean
    static DefaultJmsListenerContainerFactory ownTopics() {
      var factory = new DefaultJmsListenerContainerFactory();
      factory.setConnectionFactory(CONNECTIONS);
      factory.setReceiveTimeout(20L);
      factory.setPubSubDomain(true);
      return factory;
    }

    @JmsListener(destination = "${queue}")
    void skipsNothingUnasked(String text) {
      ledger.write(1);
      ledger.optional();
      ledger.optionalByOwnAnnotation();
      ledger.throwing();
      ledger.locked();
      other.run();
      office.fileUnderLock(text);
      office.fileOnLeader(text);
    }

    @SqsListener
    void publishesAnotherEvent(Sale sale) {
      office.show(sale.item());
    }

    @JmsListener(destination = "${queue}")
    @LeaderOnly
    void guarded(String text) {
      ledger.write(text);
    }

    @JmsListener(destination = "${queue}", containerFactory = "ownTopics")
    void ofTopic(String text) {
      ledger.write(text);
    }

    @SqsListener
    @ReceivesBroadcast
    void declared(String text) {
      ledger.write(text);
    }

    void noListener(String text) {
      ledger.write(text);
    }
  }

  @Test
  void eachListenerThatCallsASkippingMethodIsNamed() {
    String refusal = contexts.refusal(with(Wrong.class), "queue=" + queue);

    assertThat(REFUSED.matcher(refusal).results().map(found -> found.group(1)))
        .containsExactlyInAnyOrder(
            "direct", "throughOwnMethod", "byReference", "onMessage", "handleMessage");
    assertThat(refusal)
        .contains(
            "Ledger.write()",
            "Archive.keep()",
            "on write(), replace",
            "onFollower = THROW",
            "onFollower = SKIP");
  }

  @Test
  void broadcastsAndWrittenAnswersStart() {
    assertThat(contexts.start(with(Right.class), "queue=" + queue).isRunning()).isTrue();
  }

  private List<Class<?>> with(Class<?> listener) {
    List<Class<?>> all = new ArrayList<>(beans(Contexts.Fake.class, listener));
    all.addAll(List.of(Ledger.class, Archive.class, Office.class));
    return all;
  }
}
