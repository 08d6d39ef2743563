package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.api.NotLeaderException;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.SimpleTransactionStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tests {@code @LeaderOnly} on each kind of method. */
class AdviceTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private ConfigurableApplicationContext context;
  private FakeElection election;
  private List<String> log;

  static class Log {
    final List<String> lines = new CopyOnWriteArrayList<>();
  }

  private <T> T start(Class<T> bean, String... keys) {
    context = contexts.start(List.of(Contexts.Fake.class, Log.class, bean), keys);
    election = context.getBean(FakeElection.class);
    log = context.getBean(Log.class).lines;
    return context.getBean(bean);
  }

  static class Work {
    private final List<String> log;

    Work(Log log) {
      this.log = log.lines;
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void plain() {
      log.add("plain");
    }

    @LeaderOnly(onFollower = OnFollower.THROW)
    int value() {
      return 42;
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    CompletableFuture<Void> future() {
      log.add("future");
      return CompletableFuture.completedFuture(null);
    }

    @LeaderOnly(onFollower = OnFollower.THROW)
    CompletableFuture<String> futureValue() {
      return CompletableFuture.completedFuture("value");
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    Mono<Void> mono() {
      return Mono.fromRunnable(() -> log.add("mono"));
    }

    @LeaderOnly(onFollower = OnFollower.THROW)
    Flux<Integer> flux() {
      return Flux.just(1, 2);
    }

    @LeaderOnly(value = "report-${region:eu}", onFollower = OnFollower.SKIP)
    void named() {
      log.add("named");
    }

    @EventListener
    void acquired(LeadershipAcquired event) {
      log.add("acquired " + event.term());
    }

    @EventListener
    void lost(LeadershipLost event) {
      log.add("lost " + event.term());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a=b", "spring.aop.auto=false", "spring.main.lazy-initialization=true"})
  void followerSkipsOrFailsAndLeaderRuns(String key) {
    Work work = start(Work.class, key);
    election.leaderIs(2);

    work.plain();
    assertThat(work.future()).isCompleted();
    assertThat(work.futureValue()).isCompletedExceptionally();
    assertThatThrownBy(work::value)
        .isInstanceOf(NotLeaderException.class)
        .hasMessageContaining("Work.value() is for the leader only")
        .hasMessageContaining("node 2");
    assertThat(log).isEmpty();

    election.grant(7);
    work.plain();
    work.future().join();
    assertThat(work.value()).isEqualTo(42);
    assertThat(work.futureValue()).isCompletedWithValue("value");
    election.revoke();
    assertThat(log).containsExactly("acquired 7", "plain", "future", "lost 7");
  }

  @Test
  void eachSubscriptionChecksTheLease() {
    Work work = start(Work.class);
    Mono<Void> mono = work.mono();
    Flux<Integer> flux = work.flux();

    mono.block();
    assertThatThrownBy(flux::blockLast).isInstanceOf(NotLeaderException.class);
    election.grant(1);
    mono.block();
    mono.block();
    assertThat(flux.collectList().block()).containsExactly(1, 2);
    election.revoke();
    mono.block();

    assertThat(log).containsExactly("acquired 1", "mono", "mono", "lost 1");
  }

  @Test
  void nameIsExpandedFromTheEnvironment() {
    Work work = start(Work.class, "region=us");
    FakeElections elections = context.getBean(FakeElections.class);

    elections.election("report-eu").grant();
    work.named();
    assertThat(log).isEmpty();

    elections.election("report-us").grant();
    work.named();
    assertThat(log).containsExactly("named");
  }

  interface Sweeper {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void sweep();
  }

  static class Sweeping implements Sweeper {
    private final Log log;

    Sweeping(Log log) {
      this.log = log;
    }

    @Override
    public void sweep() {
      log.lines.add("sweep");
    }
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class WholeClass extends Sweeping {
    WholeClass(Log log) {
      super(log);
    }

    void again() {
      sweep();
    }

    @Override
    public String toString() {
      return "is no business method";
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void annotationOfAnInterfaceCounts(boolean proxiesClasses) {
    context =
        contexts.start(
            List.of(Contexts.Fake.class, Log.class, Sweeping.class),
            "spring.aop.auto=" + proxiesClasses);

    context.getBean(Sweeper.class).sweep();
    context.getBean(FakeElection.class).grant();
    context.getBean(Sweeper.class).sweep();

    assertThat(context.getBean(Log.class).lines).containsExactly("sweep");
  }

  @Test
  void annotationOfAClassCoversItsBusinessMethods() {
    WholeClass work = start(WholeClass.class);

    work.again();
    assertThat(work).hasToString("is no business method");
    election.grant();
    work.again();

    assertThat(log).containsExactly("sweep");
  }

  static class Queue implements Executor {
    final List<Runnable> tasks = new ArrayList<>();

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }
  }

  @EnableAsync
  static class AsyncSetUp {
    @Bean
    Queue taskExecutor() {
      return new Queue();
    }
  }

  @Import(AsyncSetUp.class)
  static class Later {
    private final Log log;

    Later(Log log) {
      this.log = log;
    }

    @Async
    @LeaderOnly(onFollower = OnFollower.SKIP)
    Future<Void> work(String line) {
      log.lines.add(line);
      return CompletableFuture.completedFuture(null);
    }
  }

  @Test
  void asyncMethodIsCheckedWhenItRuns() {
    Later later = start(Later.class);
    List<Runnable> queued = context.getBean(Queue.class).tasks;

    election.grant();
    Future<Void> late = later.work("called by the leader");
    election.revoke();
    queued.remove(0).run();
    Future<Void> early = later.work("run by the leader");
    election.grant();
    queued.remove(0).run();

    assertThat(late).isDone();
    assertThat(early).isDone();
    assertThat(log).containsExactly("run by the leader");
  }

  @EnableTransactionManagement(order = 0)
  static class Transactions implements PlatformTransactionManager {
    private final Log log;

    Transactions(Log log) {
      this.log = log;
    }

    @Override
    public TransactionStatus getTransaction(TransactionDefinition definition) {
      log.lines.add("begin");
      return new SimpleTransactionStatus();
    }

    @Override
    public void commit(TransactionStatus status) {
      log.lines.add("commit");
    }

    @Override
    public void rollback(TransactionStatus status) {}
  }

  @Import(Transactions.class)
  static class Writer {
    @Transactional
    @LeaderOnly(onFollower = OnFollower.SKIP)
    public void write() {}
  }

  @Test
  void skippedCallBeginsNoTransaction() {
    Writer writer = start(Writer.class);

    writer.write();
    election.grant();
    writer.write();

    assertThat(log).containsExactly("begin", "commit");
  }
}
