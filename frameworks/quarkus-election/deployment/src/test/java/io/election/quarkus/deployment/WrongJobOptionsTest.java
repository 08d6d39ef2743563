package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Singleton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WrongJobOptionsTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClass(Job.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .assertException(
              refusal ->
                  assertThat(refusal.getMessage().lines())
                      .satisfiesExactlyInAnyOrder(
                          line ->
                              assertThat(line).contains("Job#run cannot be used: catchUp = 'soon'"),
                          line ->
                              assertThat(line).contains("Job#proceeds", "cannot have a timeout"),
                          line -> assertThat(line).contains("Job#other cannot be used: retries")));

  @Singleton
  static class Job {
    @Scheduled(every = "1h")
    @LeaderOnly
    @JobOptions(catchUp = "soon")
    void run() {}

    @Scheduled(every = "1h")
    @LeaderOnly
    @JobOptions(retries = -1)
    void other() {}

    @Scheduled(every = "1h", concurrentExecution = Scheduled.ConcurrentExecution.PROCEED)
    @LeaderOnly
    @JobOptions(timeout = "1h")
    void proceeds() {}
  }

  @Test
  void doesNotStart() {
    fail("it started");
  }
}
