package io.election.quarkus.runtime;

import io.quarkus.scheduler.spi.JobInstrumenter;
import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;

/** Gives the scheduler's spans to runs that the scheduler does not begin. */
final class JobSpans {

  private record Run(String getSpanName, Supplier<CompletionStage<Void>> work)
      implements JobInstrumenter.JobInstrumentationContext {
    @Override
    public CompletionStage<Void> executeJob() {
      return work.get();
    }
  }

  private JobSpans() {}

  /** Returns the scheduler's instrumenter, if it traces. */
  static Optional<JobInstrumenter> instrumenter(Config config, Instance<JobInstrumenter> beans) {
    return config
        .getOptionalValue("quarkus.scheduler.tracing.enabled", Boolean.class)
        .filter(traces -> traces && beans.isResolvable())
        .map(traces -> beans.get());
  }

  /** Begins work in a span that lasts until its result ends, if the scheduler traces. */
  static CompletionStage<Void> begin(
      Optional<JobInstrumenter> tracing, String name, Supplier<CompletionStage<Void>> work) {
    return tracing.isPresent() ? tracing.get().instrument(new Run(name, work)) : work.get();
  }

  /** Runs the work on this thread in a span, and throws what it throws. */
  static void run(JobInstrumenter tracing, String name, Runnable work) {
    try {
      tracing
          .instrument(new Run(name, () -> CompletableFuture.runAsync(work, Runnable::run)))
          .toCompletableFuture()
          .join();
    } catch (CompletionException wrapped) {
      throw wrapped.getCause() instanceof RuntimeException failure ? failure : wrapped;
    }
  }
}
