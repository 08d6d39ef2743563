package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderScheduler;
import io.election.api.admin.ElectionAdmin;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The meters of many jobs in code. */
@ExtendWith(OutputCaptureExtension.class)
class JobMetersTest {

  private static final Duration DAY = Duration.ofDays(1);
  private static final String SUMMED = "election.schedule.meters=summed";

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  private ConfigurableApplicationContext replica(Class<?> bean, String meters, String store) {
    return contexts.start(
        List.of(JobsInCodeTest.Shop.class, bean),
        "url=" + url,
        "election.engine=jdbc",
        "spring.application.name=shop",
        "election.schedule.max-clock-skew=1ms",
        "election.schedule.meters=" + meters,
        "election.schedule.store=" + store);
  }

  private static List<String> tags(ApplicationContext replica) {
    return replica.getBean(MeterRegistry.class).getMeters().stream()
        .flatMap(meter -> Stream.ofNullable(meter.getId().getTag("method")))
        .distinct()
        .toList();
  }

  private static double sum(ApplicationContext replica, String name) {
    return replica
        .getBean(MeterRegistry.class)
        .get("election.schedule." + name)
        .tag("method", "LeaderScheduler")
        .meter()
        .measure()
        .iterator()
        .next()
        .getValue();
  }

  @Test
  void summedMetersCountAllJobsInCodeAndOutlastThem() {
    ApplicationContext replica = replica(JobsInCodeTest.Login.class, "summed", "auto");
    LeaderScheduler scheduler = replica.getBean(LeaderScheduler.class);
    scheduler.job("a").fixedDelay(DAY).schedule(JobMetersTest::fail);
    scheduler.job("b").fixedDelay(DAY).schedule(JobMetersTest::fail);
    scheduler.job("c").fixedDelay(DAY).schedule(() -> {});

    await("all have run", () -> sum(replica, "duration") == 3 && sum(replica, "failed") == 2);
    await("one has succeeded", () -> sum(replica, "last.success") > 0);
    replica.getBean(ElectionAdmin.class).pause("shop/a");
    replica.getBean(ElectionAdmin.class).pause("shop/c");
    await("two are paused", () -> sum(replica, "paused") == 2);
    new JdbcTemplate(new DriverManagerDataSource(url))
        .update(
            "update election_job set outcome = 'DAMAGED', version = version + 1 where name in ('shop/a', 'shop/b')");
    await("two cannot run", () -> sum(replica, "overdue") == 2);
    assertThat(tags(replica))
        .containsExactlyInAnyOrder(
            "LeaderScheduler", JobsInCodeTest.Login.class.getName() + "#logIn");

    scheduler.ids().forEach(scheduler::cancel);

    assertThat(sum(replica, "paused") + sum(replica, "overdue")).isZero();
    assertThat(sum(replica, "failed")).isEqualTo(2);
    scheduler.job("b").fixedDelay(DAY).schedule(() -> {});
  }

  @EnableScheduling
  @Import(Contexts.Real.class)
  static class Child {}

  @Test
  void sumIncludesTheJobsOfAChildContext() {
    ConfigurableApplicationContext parent = replica(SchedulingTest.Pool.class, "summed", "auto");
    try (ConfigurableApplicationContext child =
        new SpringApplicationBuilder(Child.class)
            .parent(parent)
            .web(WebApplicationType.NONE)
            .run()) {
      parent.getBean(LeaderScheduler.class).job("a").fixedDelay(DAY).schedule(JobMetersTest::fail);
      child.getBean(LeaderScheduler.class).job("b").fixedDelay(DAY).schedule(JobMetersTest::fail);

      await("both failures count", () -> sum(parent, "failed") == 2);
    }
  }

  @ParameterizedTest
  @CsvSource({"'', 1002, 1", "each, 1002, 0", "summed, 1, 0"})
  void manyJobsWarnOnceUnlessTheKeyIsSet(
      String value, int tags, int warnings, CapturedOutput output) {
    ApplicationContext replica = replica(SchedulingTest.Pool.class, value, "none");

    schedule(replica, 0, 1_000);
    assertThat(logged(output, SUMMED)).isEmpty();
    schedule(replica, 1_000, 1_002);

    assertThat(logged(output, SUMMED)).hasSize(warnings);
    assertThat(tags(replica)).hasSize(tags);
  }

  private static void schedule(ApplicationContext replica, int from, int to) {
    LeaderScheduler scheduler = replica.getBean(LeaderScheduler.class);
    IntStream.range(from, to)
        .forEach(tenant -> scheduler.job("bill-" + tenant).cron("@yearly").schedule(() -> {}));
  }

  @Test
  void unknownValueIsRefused() {
    assertThat(
            contexts.refusal(
                List.of(Contexts.Fake.class, JobsInCodeTest.Early.class),
                "election.schedule.meters=none"))
        .contains("write each or summed");
  }

  private static void fail() {
    throw new IllegalStateException("the job fails");
  }
}
