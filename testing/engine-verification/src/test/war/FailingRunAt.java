package org.acme;

import java.nio.file.Path;
import java.nio.file.Files;
import io.election.api.LeaderOnly;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.concurrent.Schedule;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;

/** Throws while its Payara's folder has the file {@code fail}. */
@ApplicationScoped
public class FailingRunAt {

  @Inject FailingRunAt self;

  void start(@Observes Startup event) {
    self.run();
  }

  @Asynchronous(runAt = @Schedule(cron = "*/2 * * * * *"))
  @LeaderOnly
  public void run() {
    System.out.println("runAt job ran");
    if (Files.exists(Path.of(System.getProperty("com.sun.aas.instanceRoot"), "fail"))) {
      throw new IllegalStateException("the job fails");
    }
  }
}
