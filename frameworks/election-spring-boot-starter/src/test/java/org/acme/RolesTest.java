package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.api.LeadershipAcquired;
import io.election.api.Partitions;
import io.election.api.admin.ElectionAdmin;
import io.election.framework.internal.elections.ElectionHealth;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.quartz.QuartzJobBean;
import org.springframework.test.util.ReflectionTestUtils;

/** One application in the roles web and worker, on a real table. */
class RolesTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  static class Runs {
    final Set<String> jobs = ConcurrentHashMap.newKeySet();
  }

  static class Jobs {
    @Autowired Runs runs;

    @Scheduled(cron = "${cron:* * * * * *}")
    @LeaderOnly
    void invoices() {
      runs.jobs.add("invoices");
    }

    @Scheduled(cron = "${cron:* * * * * *}")
    @LeaderOnly("reports")
    void reports() {
      runs.jobs.add("reports");
    }
  }

  @Profile("!unscheduled")
  @EnableScheduling
  static class Scheduling {}

  static class Shop {
    @Bean
    ApplicationListener<?> unrelatedListener() {
      return event -> {};
    }

    @Bean
    @Profile("!web")
    Jobs jobs() {
      return new Jobs();
    }

    @Bean
    @Profile("worker")
    BooleanSupplier leads(Election election) {
      return () -> election.isLeader();
    }
  }

  private ConfigurableApplicationContext replica(Class<?> bean, String name, String... keys) {
    return contexts.start(
        List.of(
            Contexts.Real.class, LifecycleTest.Database.class, Runs.class, Scheduling.class, bean),
        Stream.concat(
                Stream.of(
                    "url=" + url,
                    "election.engine=jdbc",
                    "spring.application.name=shop",
                    "election.schedule.max-clock-skew=1ms",
                    "election.client.name=" + name),
                Stream.of(keys))
            .toArray(String[]::new));
  }

  private static Map<String, Object> health(ConfigurableApplicationContext replica) {
    Object jobs = replica.getBean("electionScheduledJobs");
    ElectionHealth health =
        ReflectionTestUtils.invokeMethod(jobs, "health", replica.getBean(ElectionMonitor.class));
    assertThat(health.isUp()).isTrue();
    return health.details();
  }

  private ConfigurableApplicationContext workerThatRunsBothJobs(String name) {
    ConfigurableApplicationContext worker = replica(Shop.class, name, "a=b");
    await("both jobs run", () -> worker.getBean(Runs.class).jobs.size() == 2);
    return worker;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spring.profiles.active=web",
        "spring.profiles.active=unscheduled",
        "cron=-",
        "election.campaign=never"
      })
  void jobsRunIfTheIdleReplicaStartsFirst(String key) {
    ConfigurableApplicationContext web = replica(Shop.class, "web", key);
    assertThat(health(web)).containsEntry("role", "follower");

    workerThatRunsBothJobs("worker");

    await("the idle replica shows the leader", () -> "worker".equals(health(web).get("leader")));
    assertThat(web.getBean(Runs.class).jobs).isEmpty();
  }

  @Test
  void migrationContainerLeavesOwedFiringsToTheReplicas() {
    String yearly = "cron=0 0 0 1 1 *";
    String id = "shop/" + Jobs.class.getName() + "#invoices";
    ConfigurableApplicationContext old = replica(Shop.class, "old", yearly);
    JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
    await("the job is stored", () -> isStored(old, id));
    old.close();
    assertThat(
            database.update(
                "UPDATE election_job SET run_requested = TRUE, version = version + 1 WHERE name = ?",
                id))
        .isOne();

    ConfigurableApplicationContext migration =
        replica(Shop.class, "migration", yearly, "election.campaign=never");
    Runs ofMigration = migration.getBean(Runs.class);
    await("it knows the job", () -> isStored(migration, id));
    ConfigurableApplicationContext worker = replica(Shop.class, "new", yearly);

    await("the firing runs", () -> worker.getBean(Runs.class).jobs.contains("invoices"));
    assertThat(ofMigration.jobs).isEmpty();
  }

  private static boolean isStored(ConfigurableApplicationContext replica, String id) {
    return replica.getBean(ElectionAdmin.class).overview().jobs().stream()
        .anyMatch(job -> job.id().equals(id) && job.record() != null);
  }

  @Test
  void idleReplicaDoesNotSucceedAWorker() {
    ConfigurableApplicationContext first = workerThatRunsBothJobs("first");
    ConfigurableApplicationContext web = replica(Shop.class, "web", "spring.profiles.active=web");
    await("it shows the leader", () -> "first".equals(health(web).get("leader")));

    first.close();

    await("it shows no leader", () -> !health(web).containsKey("leader"));
    workerThatRunsBothJobs("second");
  }

  static class NoJobs {}

  @Test
  void keyKeepsAJobApartFromItsNamesakeInTheDefaultElection() {
    ConfigurableApplicationContext home = replica(NoJobs.class, "home", "a=b");
    sync(home, home.getBean(LeaderScheduler.class).job("sync"));
    home.getBean(ElectionAdmin.class).pause("shop/sync");

    ConfigurableApplicationContext eu =
        replica(NoJobs.class, "eu", "election.schedule.share-former-records=false");
    sync(eu, eu.getBean(LeaderScheduler.class).job("sync").election("eu"));

    assertThat(eu.getBean(ElectionAdmin.class).job("eu/sync").orElseThrow().record().paused())
        .isFalse();
  }

  private static void sync(ConfigurableApplicationContext replica, LeaderScheduler.Builder job) {
    Set<String> runs = replica.getBean(Runs.class).jobs;
    job.cron("* * * * * *").schedule(() -> runs.add("sync"));
    await("the job runs", () -> runs.contains("sync"));
  }

  record Injects(Election election) {}

  record InjectsProxy(@Lazy Election election) {}

  record InjectsProvider(ObjectProvider<ElectionMonitor> monitor) {}

  @Lazy
  static class LazyBean {
    @Autowired Election election;
  }

  static class Listens {
    @EventListener(LeadershipAcquired.class)
    void acquired() {}
  }

  static class FiltersEvents {
    boolean hasLed;

    @EventListener
    void any(Object event) {
      hasLed |= event instanceof LeadershipAcquired;
    }
  }

  static class RegistersListener {
    RegistersListener(ConfigurableApplicationContext context) {
      context.addApplicationListener(
          ApplicationListener.forPayload((LeadershipAcquired event) -> {}));
    }
  }

  static class ListensByLambda {
    @Bean
    ApplicationListener<PayloadApplicationEvent<LeadershipAcquired>> listener() {
      return event -> {};
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Injects.class,
        InjectsProxy.class,
        InjectsProvider.class,
        LazyBean.class,
        Listens.class,
        ListensByLambda.class,
        FiltersEvents.class,
        RegistersListener.class,
        LifecycleTest.SlowWork.class
      })
  void otherUsesCampaignBeforeTheirFirstCall(Class<?> bean) {
    awaitLeading(replica(bean, "only", "a=b"));
  }

  private static void awaitLeading(ConfigurableApplicationContext replica) {
    await("it leads", () -> "leader".equals(health(replica).get("role")));
  }

  @Test
  void unforeseenCallBeginsTheCampaign() {
    ConfigurableApplicationContext replica = replica(Runs.class, "only", "a=b");
    await("it leads", replica.getBean(Election.class)::isLeader);
  }

  @Test
  void directCallOnALongIdleReplicaWaitsForItsCampaign() throws InterruptedException {
    Duration wait = Duration.ofSeconds(3);
    ConfigurableApplicationContext replica =
        replica(Shop.class, "only", "spring.profiles.active=unscheduled");
    Thread.sleep(wait.toMillis());

    long endNanos = System.nanoTime() + wait.toNanos();
    replica.getBean(Jobs.class).invoices();

    assertThat(
            replica.getBean(Runs.class).jobs.contains("invoices")
                || System.nanoTime() - endNanos >= 0)
        .as("the call ran, or a stall used up its wait")
        .isTrue();
  }

  @Test
  void keyLetsAnIdleReplicaCampaign() {
    awaitLeading(replica(Runs.class, "only", "election.campaign=always"));
  }

  @Test
  void replicaThatIsKeptOutTakesNoPartitionAndEndsItsWaits() {
    ConfigurableApplicationContext web = replica(Injects.class, "web", "election.campaign=never");
    CompletableFuture<?> wait = web.getBean(Election.class).whenLeader().toCompletableFuture();
    Partitions ofWeb = web.getBean(Elections.class).partitions("orders", 2);
    Partitions ofWorker =
        replica(Runs.class, "worker", "a=b").getBean(Elections.class).partitions("orders", 2);

    await("the worker has all", () -> ofWorker.mine().size() == 2);
    assertThat(ofWeb.mine()).isEmpty();
    web.close();
    await("the wait ends", wait::isCompletedExceptionally);
  }

  static class Quartz {
    @Bean
    JobDetail detail(@Value("${job}") Class<? extends Job> job) {
      return JobBuilder.newJob(job).build();
    }
  }

  static class PlainJob implements Job {
    @Override
    @LeaderOnly
    public void execute(JobExecutionContext firing) {}
  }

  static class TemplateJob extends QuartzJobBean {
    @Override
    @LeaderOnly
    protected void executeInternal(JobExecutionContext firing) {}
  }

  @Test
  void quartzJobCountsAndIsCheckedBeforeItsFirstFiring() {
    awaitLeading(replica(Quartz.class, "only", "job=" + PlainJob.class.getName()));

    assertThatThrownBy(() -> replica(Quartz.class, "other", "job=" + TemplateJob.class.getName()))
        .hasMessageContainingAll("executeInternal()", "move the method to another bean");
  }

  static class Expression {
    @LeaderOnly(value = "#{region}", onFollower = OnFollower.SKIP)
    void work() {}
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void expressionThatIsNotExpandedIsReported(CapturedOutput output) {
    replica(Expression.class, "only", "a=b");

    await("the warning", () -> output.getAll().contains("'#{region}' is taken literally"));
  }

  static class OtherService {
    @Scheduled(cron = "0 0 0 1 1 *")
    @LeaderOnly("reports")
    void yearly() {}
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void jobThatTheLeaderLacksIsReportedBeforeItIsDue(CapturedOutput output) {
    workerThatRunsBothJobs("worker");
    replica(OtherService.class, "other", "election.client.ttl=1s");

    await(
        "the warning", () -> output.getAll().contains("until a replica that has it leads reports"));
  }
}
