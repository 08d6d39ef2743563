package io.election.spring;

import static org.acme.Contexts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BackgroundStartTest {

  private final CompletableFuture<String> thread = new CompletableFuture<>();

  private void open() {
    thread.complete(Thread.currentThread().getName());
  }

  @Test
  void opensWhenTheApplicationHasStarted() throws InterruptedException {
    BackgroundStart start = new BackgroundStart(Duration.ofDays(1));

    start.schedule(this::open);
    Thread.sleep(100);
    assertThat(thread).isNotDone();
    start.stopWaiting();

    assertThat(thread).succeedsWithin(PATIENCE).isEqualTo("election-start");
  }

  @Test
  void opensIfTheStartIsNeverReported() {
    new BackgroundStart(Duration.ofMillis(1)).schedule(this::open);

    assertThat(thread).succeedsWithin(PATIENCE);
  }
}
