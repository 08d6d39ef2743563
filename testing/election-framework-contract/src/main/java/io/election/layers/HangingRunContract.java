package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static io.election.layers.JobWork.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderCall;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Rules J9 and J11 to J13, in an application of the {@link JobContract}. It waits for four ttls, so
 * it stands apart from the tests that can have a long one.
 */
public final class HangingRunContract {

  private HangingRunContract() {}

  /**
   * Checks that a hanging run outlasts an outage, is reported, and has no run beside it.
   *
   * @param overdueJobs returns that detail of the health check; empty if it has none
   */
  public static void check(JobBackend backend, JobWork work, Supplier<String> overdueJobs)
      throws Exception {
    CompletableFuture<LeaderCall> begun = new CompletableFuture<>();
    CompletableFuture<Void> end = new CompletableFuture<>();
    work.inNextRun(
        () -> {
          begun.complete(LeaderCall.current());
          end.join();
        });
    try {
      LeaderCall run = begun.get();
      work.runs(SECOND).clear();

      backend.cut(true);
      await(() -> !run.mayWork());
      backend.cut(false);
      await(run::mayWork);
      await(() -> overdueJobs.get().contains("#" + SECOND));

      assertThat(work.runs(SECOND)).isEmpty();
    } finally {
      backend.cut(false);
      end.complete(null);
    }
    await(() -> !work.runs(SECOND).isEmpty());
    await(() -> !overdueJobs.get().contains("#" + SECOND));
  }
}
