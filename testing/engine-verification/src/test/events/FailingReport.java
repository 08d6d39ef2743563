package org.acme;

import io.election.api.JobOptions;
import io.election.api.JobRunEvent;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.acme.journal.Work;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Each run fails, and the listener is slow. The run that finds the file {@code hang} hangs. */
@Component
class FailingReport {

  @Scheduled(cron = Work.CRON)
  @LeaderOnly
  @JobOptions(catchUp = "none")
  public void send() throws IOException, InterruptedException {
    String due = LeaderCall.current().due().orElseThrow().toString();
    System.out.println("BEGINS " + due);
    if (Files.deleteIfExists(Path.of(System.getProperty("hang")))) {
      System.out.println("HANGS " + due);
      Thread.sleep(Long.MAX_VALUE);
    }
    Thread.sleep(500);
    System.out.println("THROWS " + due);
    throw new IllegalStateException("no stock");
  }

  @EventListener
  void hear(JobRunEvent event) throws InterruptedException {
    Thread.sleep(1_200);
    System.out.println("HEARD " + event.getClass().getSimpleName() + " " + event.due());
  }
}
