package org.springframework.samples.clinic;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import io.election.spring.test.AutoConfigureFakeElection;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** This application is in a package of Spring, as PetClinic is. */
class SampleApplicationTest {

  @AutoConfigureFakeElection
  static class Clinic {}

  static class Reminders {
    @LeaderOnly(onFollower = LeaderOnly.OnFollower.THROW)
    void send() {}
  }

  @Test
  void followerDoesNotRunTheMethod() {
    try (var context = new AnnotationConfigApplicationContext(Clinic.class, Reminders.class)) {
      assertThatExceptionOfType(NotLeaderException.class)
          .isThrownBy(context.getBean(Reminders.class)::send);
    }
  }
}
