package io.election.quarkus.deployment;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Exclusive;
import io.election.api.Exclusive.OnBusy;
import io.election.api.LockKey;
import io.election.api.lease.JobRecord;
import io.election.layers.JobBackend;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Scheduled methods that are no jobs call locked methods (rule J27), on Quartz with {@code
 * -Dquartz=true}.
 */
@Timeout(120)
class CronTimersTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(root -> root.addClasses(JobBackend.class, Mail.class, Timers.class))
          .setForcedDependencies(
              Boolean.getBoolean("quartz")
                  ? List.of(Dependency.of("io.quarkus", "quarkus-quartz", Version.getVersion()))
                  : List.of())
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.application.name", "shop")
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .setLogRecordPredicate(
              line -> String.valueOf(line.getMessage()).contains("Mail.send() is called by"))
          .assertLogRecords(lines -> assertThat(lines).isEmpty());

  @Inject JobBackend backend;
  @Inject Mail mail;

  @Singleton
  static class Mail {
    private final Map<String, List<Instant>> calls = new ConcurrentHashMap<>();

    List<Instant> calls(String method) {
      return calls.computeIfAbsent(method, _ -> new CopyOnWriteArrayList<>());
    }

    @Exclusive(value = "mail", onBusy = OnBusy.SKIP)
    void send(Instant due) {
      calls("send").add(due);
    }

    @Exclusive(value = "poll", onBusy = OnBusy.SKIP)
    void poll(Instant due) {
      calls("poll").add(due);
    }

    @Exclusive(value = "account", onBusy = OnBusy.SKIP)
    void settle(@LockKey long account, Instant due) {
      calls("settle").add(due);
    }

    @Exclusive("buffer")
    void flush(Instant due) {
      calls("flush").add(due);
    }
  }

  @Singleton
  static class Timers {
    @Inject Mail mail;

    @Scheduled(cron = "* * * * * ?")
    void cron(ScheduledExecution firing) {
      mail.send(firing.getScheduledFireTime());
      mail.settle(42, firing.getScheduledFireTime());
      mail.flush(firing.getScheduledFireTime());
    }

    @Scheduled(every = "1s", identity = "interval")
    void interval(ScheduledExecution firing) {
      mail.poll(firing.getScheduledFireTime());
    }
  }

  @Test
  void onlyTheSkippableCallOfACronTimerYieldsToTheClaimOfAnotherReplica() {
    String timer = Timers.class.getName() + "#cron";
    String id = "timer shop/" + timer + "/1 calls " + Mail.class.getName() + "#send under mail";
    await(() -> !mail.calls("send").isEmpty());
    await(() -> backend.record(id).claim() != null);
    assertThat(backend.record(id).claim().due()).isAfterOrEqualTo(mail.calls("send").getFirst());

    Instant ahead = Instant.now().plusSeconds(3600);
    backend.edit(
        id, record -> record.withRun(new JobRecord.Claim(ahead, null, 1, "other", 1, ahead), null));
    Instant taken = Instant.now();
    for (String method : List.of("settle", "flush", "poll")) {
      await(() -> mail.calls(method).stream().anyMatch(taken::isBefore));
    }

    assertThat(mail.calls("send")).noneMatch(taken::isBefore);
    assertThat(backend.writes("timer shop/" + Timers.class.getName() + "#interval")).isZero();
  }
}
