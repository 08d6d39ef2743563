package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.test.FakeElection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.adapter.FilteringMessageListenerAdapter;

/** Spring Kafka's real containers, on Kafka's {@code MockConsumer} instead of a broker. */
@ExtendWith(OutputCaptureExtension.class)
class KafkaListenersTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

  /** One partition with five records. */
  @EnableKafka
  static class Topic {
    final List<MockConsumer<String, String>> consumers = new CopyOnWriteArrayList<>();
    final List<String> handled = new CopyOnWriteArrayList<>();
    volatile Runnable beforeRecord = () -> {};
    volatile Runnable afterRecord = () -> {};
    volatile long committedOffset;

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
        @Value("${factory:client.id=shop}") String setting,
        @Value("${twice:false}") boolean stopsTwice) {
      String[] parts = setting.split("=", 2);
      var factory =
          new ConcurrentKafkaListenerContainerFactory<String, String>() {
            @Override
            protected ConcurrentMessageListenerContainer<String, String> createContainerInstance(
                KafkaListenerEndpoint endpoint) {
              return new SlowToStop(getConsumerFactory(), stopsTwice);
            }
          };
      factory.setRecordInterceptor(
          (record, consumer) -> {
            beforeRecord.run();
            return record;
          });
      factory.setConsumerFactory(
          new DefaultKafkaConsumerFactory<String, String>(Map.of(parts[0], parts[1])) {
            @Override
            protected Consumer<String, String> createRawConsumer(Map<String, Object> settings) {
              return open();
            }
          });
      return factory;
    }

    @SuppressWarnings("deprecation") // Kafka 3 has no other constructor.
    private Consumer<String, String> open() {
      var consumer =
          new MockConsumer<String, String>(
              org.apache.kafka.clients.consumer.OffsetResetStrategy.EARLIEST) {
            @Override
            @SuppressWarnings("UnsynchronizedOverridesSynchronized") // A stop needs the lock.
            public ConsumerRecords<String, String> poll(Duration timeout) {
              LockSupport.parkNanos(5_000_000);
              return super.poll(timeout);
            }

            @Override
            public synchronized void commitSync(
                Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
              offsets.values().forEach(next -> committedOffset = next.offset());
            }
          };
      consumer.updateBeginningOffsets(Map.of(PARTITION, committedOffset));
      consumer.schedulePollTask(
          () -> {
            consumer.rebalance(List.of(PARTITION));
            for (long offset = committedOffset; offset < 5; offset++) {
              consumer.addRecord(
                  new ConsumerRecord<>("orders", 0, offset, "", String.valueOf(offset)));
            }
          });
      consumers.add(consumer);
      return consumer;
    }

    void handle(String text) {
      handled.add(text);
      afterRecord.run();
    }
  }

  /**
   * Any such container reports its stop before it tells its consumers, and this one long before.
   */
  private static final class SlowToStop extends ConcurrentMessageListenerContainer<String, String> {
    private final boolean stopsTwice;

    SlowToStop(ConsumerFactory<? super String, ? super String> consumers, boolean stopsTwice) {
      super(consumers, new ContainerProperties("orders"));
      this.stopsTwice = stopsTwice;
    }

    @Override
    public void stop(Runnable callback) {
      if (stopsTwice) {
        super.stop(() -> {});
      }
      super.stop(callback);
    }

    @Override
    protected void setRunning(boolean isRunning) {
      super.setRunning(isRunning);
      long since = System.nanoTime();
      await("a moment has passed", () -> isRunning || System.nanoTime() - since > 100_000_000);
    }
  }

  static class OnMethod {
    @Autowired Topic topic;

    @KafkaListener(
        id = "orders",
        topics = "orders",
        groupId = "${group:shop}",
        properties = "${listener:}")
    @LeaderOnly
    void receive(String text) {
      topic.handle(text);
    }
  }

  @KafkaListener(id = "orders", topics = "orders")
  static class OnClass {
    @Autowired Topic topic;

    @KafkaHandler
    @LeaderOnly
    void receive(String text) {
      topic.handle(text);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {OnMethod.class, OnClass.class})
  void formerLeaderCommitsOnlyItsCurrentRecord(Class<?> listener, CapturedOutput output) {
    var context = contexts.start(with(listener));
    Topic topic = context.getBean(Topic.class);
    FakeElection election = context.getBean(FakeElection.class);
    assertThat(isRunning(context)).isFalse();

    topic.afterRecord = () -> await("the lease is lost", () -> !election.isLeader());
    election.grant();
    await("a record is taken", () -> !topic.handled.isEmpty());
    election.revoke();
    await("the consumer has left", topic.consumers.get(0)::closed);
    assertThat(topic.handled).containsExactly("0");
    assertThat(topic.committedOffset).isOne();

    topic.afterRecord = () -> {};
    election.grant();
    await("all are committed", () -> topic.committedOffset == 5);
    assertThat(topic.handled).containsExactly("0", "1", "2", "3", "4");
    assertThat(logged(output, "cannot hand over")).isEmpty();
    assertThat(logged(output, "internals")).isEmpty();
  }

  @Test
  void currentRecordIsHandledIfAnotherStopComesFirst() {
    var context = contexts.start(with(OnMethod.class), "twice=true");
    Topic topic = context.getBean(Topic.class);
    FakeElection election = context.getBean(FakeElection.class);
    AtomicBoolean isTaken = new AtomicBoolean();
    AtomicBoolean hasStopped = new AtomicBoolean();
    topic.beforeRecord =
        () -> {
          isTaken.set(true);
          await("both stops have returned", hasStopped::get);
        };
    election.grant();
    await("a record is taken", isTaken::get);

    election.revoke();
    hasStopped.set(true);

    await("the consumer has left", topic.consumers.get(0)::closed);
    assertThat(topic.committedOffset).isOne();
    assertThat(topic.handled).containsExactly("0");
  }

  @Test
  void containerThatWasStoppedTwiceDoesNotClaimTheCallsOfOthersForGood() {
    var context = contexts.start(with(OnMethod.class), "twice=true", "election.drain-timeout=1s");
    Topic topic = context.getBean(Topic.class);
    FakeElection election = context.getBean(FakeElection.class);
    election.grant();
    await("a record is handled", () -> !topic.handled.isEmpty());
    election.revoke();
    await("the consumer has left", topic.consumers.get(0)::closed);
    OnMethod listener = context.getBean(OnMethod.class);
    MessageListener<String, String> forwarding = record -> listener.receive(record.value());
    var other = new FilteringMessageListenerAdapter<>(forwarding, record -> false);

    await(
        "the follower skips the call",
        () -> {
          topic.handled.clear();
          other.onMessage(new ConsumerRecord<>("other", 0, 0, "", "x"));
          return topic.handled.isEmpty();
        });
  }

  @ParameterizedTest
  @CsvSource({"shop-${random.uuid}, true", "shop-6f1c1c0e-7c4b-4f0b-9a53-0d6a3c1b2e4f, false"})
  void onlyRandomGroupIsBroadcast(String group, boolean isBroadcast) {
    assertThat(isRunning(contexts.start(with(OnMethod.class), "group=" + group)))
        .isEqualTo(isBroadcast);
  }

  @ParameterizedTest
  @ValueSource(strings = {"factory", "listener"})
  void automaticCommitIsRefused(String place) {
    assertThat(contexts.refusal(with(OnMethod.class), place + "=enable.auto.commit=true"))
        .contains("turn off enable.auto.commit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"factory", "listener"})
  void staticMemberGetsWarning(String place, CapturedOutput output) {
    contexts.start(with(OnMethod.class), place + "=group.instance.id=pod-1");

    assertThat(logged(output, "cannot hand over"))
        .singleElement()
        .asString()
        .contains("OnMethod", "group.instance.id");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void followerThrowsForARecordButNotForAnIdleEvent(boolean isBatch) {
    var context = contexts.start(with(Attempts.class));
    Attempts attempts = context.getBean(Attempts.class);
    MessageListener<String, String> single = _ -> attempts.publish("record");
    BatchMessageListener<String, String> batch = _ -> attempts.publish("record");
    var container =
        context
            .getBean(Topic.class)
            .kafkaListenerContainerFactory("client.id=late", false)
            .createContainer("orders");
    container.getContainerProperties().setGroupId("shop");
    container.getContainerProperties().setIdleEventInterval(1L);
    container.setupMessageListener(isBatch ? batch : single);
    container.setApplicationEventPublisher(
        event -> attempts.publish(event.getClass().getSimpleName()));
    container.start();
    try {
      assertThat(attempts.of("record")).isEqualTo(Attempts.Outcome.REFUSED);
      assertThat(attempts.of("ListenerContainerIdleEvent")).isEqualTo(Attempts.Outcome.RETURNED);
    } finally {
      container.stop();
    }
  }

  private static List<Class<?>> with(Class<?> listener) {
    return List.of(Contexts.Fake.class, Topic.class, listener);
  }

  private static boolean isRunning(ConfigurableApplicationContext context) {
    return context
        .getBean(KafkaListenerEndpointRegistry.class)
        .getListenerContainer("orders")
        .isRunning();
  }
}
