package org.acme.statements;

import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;

/** A job whose first attempts fail. */
public class Mailer {

  private final List<Object> runs;
  private final int failures;

  public Mailer(@Qualifier("runs") List<Object> runs, @Value("${bank.failures:2}") int failures) {
    this.runs = runs;
    this.failures = failures;
  }

  @Scheduled(fixedDelay = Stories.DAYS_BETWEEN_RUNS, timeUnit = TimeUnit.DAYS)
  @LeaderOnly
  @JobOptions(id = "mail", retries = 20, retryDelay = "${bank.retry-delay:100ms}")
  public void send() {
    runs.add(LeaderCall.current());
    if (LeaderCall.current().attempt() <= failures) {
      connect();
    }
  }

  private static void connect() {
    throw new IllegalStateException("no mail", new IOException("Zürich is down"));
  }
}
