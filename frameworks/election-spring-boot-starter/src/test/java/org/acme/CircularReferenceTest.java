package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** In a circular reference, Spring's post-processors get a bean without its proxy. */
class CircularReferenceTest {

  private static final String ALLOWED = "spring.main.allow-circular-references=true";

  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableScheduling
  static class Job {
    @Autowired Job self;

    @Scheduled(fixedRate = 1)
    @LeaderOnly
    void work() {}
  }

  /** Stands for the annotations of Kafka, RabbitMQ and JMS. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface QueueListener {}

  static class Receiver {
    @Autowired Receiver self;

    @QueueListener
    @LeaderOnly
    void work() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {Job.class, Receiver.class})
  void methodThatWouldBeCalledPastTheProxyIsRefused(Class<?> bean) {
    assertThat(contexts.refusal(List.of(Contexts.Fake.class, bean), ALLOWED))
        .contains(".work() ", "circular reference");
  }

  static class Service {
    @Autowired Service self;

    @EventListener(String.class)
    @LeaderOnly(onFollower = LeaderOnly.OnFollower.THROW)
    void work() {}
  }

  @Test
  void otherMethodsAreGuarded() {
    var context = contexts.start(List.of(Contexts.Fake.class, Service.class), ALLOWED);

    assertThatExceptionOfType(NotLeaderException.class)
        .isThrownBy(context.getBean(Service.class)::work);
    assertThatExceptionOfType(NotLeaderException.class)
        .isThrownBy(() -> context.publishEvent("event"));
  }
}
