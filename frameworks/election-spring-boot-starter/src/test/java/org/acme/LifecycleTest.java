package org.acme;

import static org.acme.Contexts.PATIENCE;
import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipAcquired;
import io.election.framework.internal.elections.ElectionHealth;
import io.election.test.FakeElection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The choice of the mode, the start and the stop, on a real table. */
class LifecycleTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  static class Database {
    @Bean
    DataSource dataSource(@Value("${url}") String url) {
      return new DriverManagerDataSource(url);
    }
  }

  private ConfigurableApplicationContext replica(Class<?> bean, String... keys) {
    return contexts.start(
        List.of(Contexts.Real.class, Database.class, bean),
        Stream.concat(
                Stream.of("url=" + url, "election.engine=jdbc", "spring.application.name=orders"),
                Stream.of(keys))
            .toArray(String[]::new));
  }

  private boolean isHeld(String name) {
    return !new JdbcTemplate(new DriverManagerDataSource(url))
        .queryForList("select name from election_lease where name = ? and holder is not null", name)
        .isEmpty();
  }

  private static Election leading(ConfigurableApplicationContext context) throws Exception {
    Election election = context.getBean(Election.class);
    assertThat(election.awaitLeadership(PATIENCE)).isPresent();
    return election;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a=b | nothing decides which replica leads",
        "election.drain-timeot=1s | did you mean election.drain-timeout",
        "election.drainTimeout=soon | election.drain-timeout='soon' cannot be used",
        "election.client.ttl=${unset} | election.client.ttl cannot be used",
        "election.engine=consul | is not an engine on the class path; there are jdbc, raft",
        "election.engine=jdbc | needs a DataSource",
        "election.etcd.endpoints=http://127.0.0.1:1 | write election.engine=etcd",
        "election.members[1]=127.0.0.1:1 | node.id is missing"
      })
  void startIsRefused(String key, String reason) {
    assertThat(contexts.refusal(List.of(Contexts.Real.class), key)).contains(reason);
  }

  @Test
  void databaseOfOneProcessIsNoDefault() {
    assertThat(contexts.refusal(List.of(Contexts.Real.class, Database.class), "url=" + url))
        .contains("every replica would lead");
  }

  @ParameterizedTest
  @CsvSource({
    "election.jdbc.create-table=maybe",
    "election.jdbc.datasource=other",
    "election.campaign=no"
  })
  void keyOfTheTableFailsTheStart(String key) {
    assertThat(
            contexts.refusal(
                List.of(Contexts.Real.class, Database.class),
                "url=" + url,
                "election.engine=jdbc",
                key))
        .startsWith(key.substring(0, key.indexOf('=')));
  }

  record BlockingListener(Election election) {
    @EventListener(ContextRefreshedEvent.class)
    void holdUpTheStart() {
      await("the replica leads", election::isLeader);
    }
  }

  @Test
  void listenerThatHoldsUpTheStartGetsItsLeader() {
    replica(BlockingListener.class);

    assertThat(isHeld("orders")).isTrue();
  }

  @Test
  void databaseThatRefusesConnectionsDoesNotFailTheStart() {
    ConfigurableApplicationContext context =
        contexts.start(
            List.of(Contexts.Real.class, Database.class), "url=jdbc:h2:mem:absent;IFEXISTS=TRUE");

    ElectionMonitor monitor = context.getBean(ElectionMonitor.class);
    await("the failure is reported", () -> monitor.status().impediment() != null);
    assertThat(monitor.status().isLeader()).isFalse();
  }

  @Test
  void ownElectionNeedsNoMode() {
    ConfigurableApplicationContext context =
        contexts.start(List.of(Contexts.Real.class, FakeElection.class));

    assertThat(context.getBean(Election.class)).isInstanceOf(FakeElection.class);
  }

  static class Tasks {
    final List<String> log = new CopyOnWriteArrayList<>();

    Tasks(Election election, Elections elections) {
      assertThat(election.isLeader()).isFalse();
      assertThatThrownBy(() -> election.awaitLeadership(Duration.ofSeconds(1)))
          .hasMessageContaining("would wait in vain");
      assertThatThrownBy(() -> election.awaitLeader(Duration.ofSeconds(1)))
          .hasMessageStartingWith("awaitLeader must not block");
      election.whenLeader().thenRun(() -> log.add("stage"));
      elections.election("named").runAsLeader(leadership -> log.add("task " + leadership.term()));
    }

    @EventListener
    void acquired(LeadershipAcquired event) {
      log.add("event " + event.term());
    }
  }

  @Test
  void beansKeepTheirElectionsOverAStopAndAStart() throws Exception {
    ConfigurableApplicationContext context = replica(Tasks.class);
    List<String> log = context.getBean(Tasks.class).log;
    Election election = leading(context);
    await("all hear of the first leadership", () -> log.size() == 3);

    context.stop();
    assertThat(election.isLeader()).isFalse();
    assertThat(isHeld("orders") || isHeld("named")).isFalse();
    context.start();

    await("all hear of the second leadership", () -> log.size() == 5);
    assertThat(log).containsExactlyInAnyOrder("stage", "task 1", "event 1", "task 2", "event 2");
    assertThat(context.getBean(ElectionMonitor.class).status().term()).isEqualTo(2);
  }

  static class Latches {
    final CountDownLatch begun = new CountDownLatch(1);
    final CountDownLatch mayEnd = new CountDownLatch(1);

    void pass() throws InterruptedException {
      begun.countDown();
      mayEnd.await();
    }
  }

  static class SlowWork {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void work(Latches latches) throws InterruptedException {
      latches.pass();
    }
  }

  private static CompletableFuture<Boolean> isInterrupted(SlowWork bean, Latches latches) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            bean.work(latches);
            return false;
          } catch (InterruptedException interrupted) {
            return true;
          }
        },
        task -> new Thread(task).start());
  }

  private void awaitRenewals(String name) {
    JdbcTemplate table = new JdbcTemplate(new DriverManagerDataSource(url));
    String query = "select beat from election_lease where name = ?";
    long before = table.queryForObject(query, Long.class, name);
    await(
        "the lease is renewed or released",
        () -> !isHeld(name) || table.queryForObject(query, Long.class, name) > before);
    assertThat(isHeld(name)).as("the lease is held").isTrue();
  }

  @Test
  void stopKeepsTheLeaseUntilTheCallHasEnded() throws Exception {
    ConfigurableApplicationContext first = replica(SlowWork.class);
    Election election = leading(first);
    ConfigurableApplicationContext second = replica(SlowWork.class);
    Latches latches = new Latches();
    CompletableFuture<Boolean> call = isInterrupted(first.getBean(SlowWork.class), latches);
    latches.begun.await();

    Thread closing = new Thread(first::close);
    closing.start();
    await("the leadership ends", () -> !election.isLeader());
    awaitRenewals("orders");
    assertThat(second.getBean(Election.class).isLeader()).isFalse();
    latches.mayEnd.countDown();

    leading(second);
    assertThat(call.get()).isFalse();
    closing.join();
  }

  @Test
  void stopInterruptsACallThatOutlastsTheDrain() throws Exception {
    ConfigurableApplicationContext context = replica(SlowWork.class, "election.drain-timeout=1ms");
    leading(context);
    Latches latches = new Latches();
    CompletableFuture<Boolean> call = isInterrupted(context.getBean(SlowWork.class), latches);
    latches.begun.await();

    context.close();

    assertThat(call).succeedsWithin(PATIENCE).isEqualTo(true);
  }

  static class ReactiveWork {
    @LeaderOnly(onFollower = OnFollower.THROW)
    Mono<String> one(Mono<String> work) {
      return work;
    }

    @LeaderOnly(onFollower = OnFollower.THROW)
    Flux<String> many(Flux<String> work) {
      return work;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void cancelledWorkKeepsTheLeaseForTheDrainTimeout(boolean isMono) throws Exception {
    ConfigurableApplicationContext context =
        replica(ReactiveWork.class, "election.drain-timeout=700ms");
    leading(context);
    ReactiveWork bean = context.getBean(ReactiveWork.class);
    AtomicBoolean isCancelled = new AtomicBoolean();
    Mono<String> work = Mono.<String>never().doOnCancel(() -> isCancelled.set(true));
    Disposable subscription =
        Flux.from(isMono ? bean.one(work) : bean.many(work.flux())).subscribe();
    long cancelledNanos = System.nanoTime();

    subscription.dispose();
    assertThat(isCancelled).isTrue();
    context.stop();

    // A lower bound, which no load can break.
    assertThat(Duration.ofNanos(System.nanoTime() - cancelledNanos))
        .isGreaterThan(Duration.ofMillis(600));
  }

  @Test
  void innerReactiveCallProceedsDuringADrain() throws Exception {
    ConfigurableApplicationContext context =
        replica(ReactiveWork.class, "election.drain-timeout=2m");
    leading(context);
    ReactiveWork bean = context.getBean(ReactiveWork.class);
    Election election = context.getBean(Election.class);
    CompletableFuture<String> first = new CompletableFuture<>();
    var result = bean.one(Mono.fromFuture(first).then(bean.one(Mono.just("second")))).toFuture();

    CompletableFuture<Void> stop = CompletableFuture.runAsync(context::stop);
    await("the drain begins", () -> !election.isLeader());
    first.complete("first");

    assertThat(result).succeedsWithin(PATIENCE).isEqualTo("second");
    assertThat(stop).succeedsWithin(PATIENCE);
  }

  @Test
  void reactiveWorkThatHasEndedHoldsNoStop() throws Exception {
    ConfigurableApplicationContext context =
        replica(ReactiveWork.class, "election.drain-timeout=2m");
    leading(context);
    ReactiveWork bean = context.getBean(ReactiveWork.class);

    // take() cancels its source at the value.
    assertThat(bean.one(Mono.just("a").hide()).flux().take(1).blockLast()).isEqualTo("a");
    assertThat(bean.many(Flux.just("a", "b")).blockLast()).isEqualTo("b");

    assertThat(CompletableFuture.runAsync(context::stop)).succeedsWithin(PATIENCE);
  }

  @Test
  void healthOfAClientShowsThatNoNodeAnswers() throws Exception {
    // A port that is bound and does not listen refuses connections, and no other test can take it.
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      ElectionMonitor monitor =
          contexts
              .start(
                  List.of(Contexts.Real.class),
                  "election.client.urls=http://127.0.0.1:" + closed.getLocalPort())
              .getBean(ElectionMonitor.class);

      await(
          "the health names a cause",
          () -> ElectionHealth.of(monitor).details().containsKey("kind"));

      assertThat(ElectionHealth.of(monitor).isUp()).isTrue();
      assertThat(ElectionHealth.of(monitor).details()).containsEntry("kind", "ENGINE");
      assertThat(monitor.status().impediment().detail())
          .contains("127.0.0.1:" + closed.getLocalPort());
    }
  }

  /** Stands for the scheduler, which waits for its jobs in this phase. */
  static class SlowScheduler extends Latches implements SmartLifecycle {
    private volatile boolean isRunning;

    @Override
    public int getPhase() {
      return Integer.MAX_VALUE / 2;
    }

    @Override
    public void start() {
      isRunning = true;
    }

    @Override
    public void stop() {
      isRunning = false;
      try {
        pass();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public boolean isRunning() {
      return isRunning;
    }
  }

  @Test
  void leaseIsReleasedOnlyAfterTheScheduler() throws Exception {
    ConfigurableApplicationContext context = replica(SlowScheduler.class);
    Election election = leading(context);
    SlowScheduler scheduler = context.getBean(SlowScheduler.class);
    Thread closing = new Thread(context::close);

    closing.start();
    try {
      scheduler.begun.await();
      await("the leadership ends", () -> !election.isLeader());
      awaitRenewals("orders");
    } finally {
      scheduler.mayEnd.countDown();
    }
    closing.join();

    assertThat(isHeld("orders")).isFalse();
  }

  @EnableScheduling
  static class Cron {
    private final CompletableFuture<Long> ran = new CompletableFuture<>();

    @Scheduled(cron = "* * * * * *")
    @LeaderOnly
    void fire() {
      ran.complete(System.nanoTime());
    }

    long awaitRun() {
      return ran.join();
    }
  }

  /** Rule J2. */
  @Test
  void stopRightAfterACronRunKeepsTheLease() throws Exception {
    ConfigurableApplicationContext context =
        replica(Cron.class, "election.schedule.max-clock-skew=3s", "election.schedule.store=none");
    long ranNanos = context.getBean(Cron.class).awaitRun();

    context.close();

    // A lower bound, which no load can break. The hold begins a moment before the run.
    assertThat(Duration.ofNanos(System.nanoTime() - ranNanos)).isGreaterThan(Duration.ofSeconds(1));
  }

  @Test
  void itemsOfAListAreReadInOrderAndAGapIsRefused() {
    List<Class<?>> beans = List.of(Contexts.Real.class);
    assertThatThrownBy(
            () ->
                contexts.start(
                    beans, "election.client.urls[1]=${other:b}", "election.client.urls[0]=a"))
        .hasStackTraceContaining("election.client.urls='a,b' cannot be used");
    assertThat(contexts.refusal(beans, "election.client.urls[0]=a", "election.client.urls[2]=b"))
        .startsWith("unknown key election.client.urls[2]");
  }
}
