package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.election.api.Elections;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderScheduler;
import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.JobHistoryEvent;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Scope;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.spi.JobInstrumenter;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;

/** A run has the same job, due time and attempt in its span, its MDC and its history. */
class TracedRunsTest {

  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(RecordedJobsTest.Backend.class, Jobs.class, Spans.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.application.name", "orders")
          .overrideConfigKey("quarkus.scheduler.tracing.enabled", "true")
          .overrideConfigKey("%test.election.engine", "recording")
          .overrideConfigKey("election.schedule.max-clock-skew", "1ms");

  @Inject Jobs jobs;
  @Inject Spans spans;
  @Inject ElectionAdmin admin;
  @Inject Elections elections;
  @Inject LeaderScheduler scheduler;

  /** Stands for the instrumenter of the OpenTelemetry extension. */
  @Singleton
  static class Spans implements JobInstrumenter {
    final Map<Object, Map<Object, Object>> byJob = new ConcurrentHashMap<>();
    final Set<String> retriesToBreak = ConcurrentHashMap.newKeySet();

    @Override
    public CompletionStage<Void> instrument(JobInstrumentationContext job) {
      if (job.getSpanName().equals("mismatched") && retriesToBreak.remove("mismatched")) {
        throw new NoSuchMethodError("of the tracer");
      }
      Map<Object, Object> attributes = new ConcurrentHashMap<>();
      try (Scope current = span(attributes).makeCurrent()) {
        return job.executeJob()
            .whenComplete(
                (nothing, failure) ->
                    byJob.put(attributes.getOrDefault("election.job", ""), attributes));
      }
    }

    private static Span span(Map<Object, Object> attributes) {
      SpanContext context =
          SpanContext.create(
              TRACE, "00f067aa0ba902b7", TraceFlags.getSampled(), TraceState.getDefault());
      InvocationHandler calls =
          (proxy, method, arguments) -> {
            if (method.getName().equals("setAttribute")) {
              attributes.put(arguments[0], arguments[1]);
              return proxy;
            }
            return method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : context;
          };
      return (Span)
          Proxy.newProxyInstance(Span.class.getClassLoader(), new Class<?>[] {Span.class}, calls);
    }
  }

  @Singleton
  static class Jobs {
    final Map<String, Map<String, String>> logged = new ConcurrentHashMap<>();

    final List<Integer> attempts = new CopyOnWriteArrayList<>();

    @Inject Vertx vertx;
    @Inject Spans spans;

    @Scheduled(cron = "0 0 0 29 2 ?", identity = "mismatched")
    @LeaderOnly
    @JobOptions(id = "mismatched", retries = 2, retryDelay = "10ms")
    void mismatched() {
      attempts.add(LeaderCall.current().attempt());
      if (attempts.size() == 1) {
        spans.retriesToBreak.add("mismatched");
        throw new IllegalStateException("not yet");
      }
    }

    void fail(String job) {
      logged.put(job, MDC.getCopyOfContextMap());
      throw new IllegalStateException(job);
    }

    @Scheduled(every = "24h")
    @LeaderOnly
    @JobOptions(id = "blocking")
    void blocking() {
      fail("blocking");
    }

    @Scheduled(every = "24h")
    @LeaderOnly
    @JobOptions(id = "later")
    Uni<Void> later() {
      return Uni.createFrom()
          .<Void>emitter(step -> vertx.setTimer(1, timer -> step.complete(null)))
          .invoke(() -> fail("later"));
    }
  }

  @Test
  void annotatedJobsAndJobsInCodeAreNamedAlike() {
    scheduler.job("code").fixedDelay(Duration.ofDays(1)).schedule(() -> jobs.fail("code"));

    for (String job : new String[] {"blocking", "later", "code"}) {
      String id = "orders/" + job;
      await().atMost(PATIENCE).until(() -> spans.byJob.containsKey(id));
      await().atMost(PATIENCE).until(() -> !admin.history(id).events().isEmpty());
      JobHistoryEvent run = admin.history(id).events().get(0);
      Map<String, String> identity =
          Map.of(
              "election.job",
              id,
              "election.due",
              String.valueOf(run.due()),
              "election.attempt",
              "1");

      assertThat(jobs.logged.get(job)).containsAllEntriesOf(identity);
      assertThat(spans.byJob.get(id)).isEqualTo(identity);
      assertThat(run.detail())
          .startsWith("java.lang.IllegalStateException: " + job + "; at TracedRunsTest$Jobs.fail(")
          .endsWith("; trace " + TRACE);
    }
  }

  /** Rule J5. */
  @Test
  void errorBeforeTheMethodFailsTheAttempt() {
    String id = "orders/mismatched";
    await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> admin.runNow(id));

    await().atMost(PATIENCE).until(() -> jobs.attempts.size() == 2);

    assertThat(jobs.attempts).containsExactly(1, 3);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(admin.history(id).events())
                    .anyMatch(run -> run.detail().contains("NoSuchMethodError: of the tracer")));
  }

  @Test
  void threadGetsItsMdcBackAndAnIncludedThreadSharesTheMarks() {
    await().atMost(PATIENCE).until(() -> jobs.logged.containsKey("blocking"));
    ExecutorService pool = Executors.newSingleThreadExecutor();
    // In Quarkus, a thread that began during the run would inherit its MDC.
    pool.execute(() -> {});
    Map<String, String> before = Map.of("election.job", "outer", "user", "alice");
    before.forEach(MDC::put);
    try {
      Runnable task =
          () -> {
            assertThat(MDC.get("election.job")).isEqualTo("once");
            assertThat(MDC.get("user")).isEqualTo("alice");
            LeaderCall call = LeaderCall.current();
            CompletableFuture.runAsync(
                    () -> {
                      call.run(() -> assertThat(MDC.get("election.job")).isEqualTo("once"));
                      assertThat(MDC.get("election.job")).isNull();
                    },
                    pool)
                .join();
          };

      assertThat(elections.runOnce("once", Instant.now(), task)).isTrue();

      assertThat(MDC.getCopyOfContextMap()).isEqualTo(before);
    } finally {
      MDC.clear();
      pool.shutdown();
    }
  }
}
