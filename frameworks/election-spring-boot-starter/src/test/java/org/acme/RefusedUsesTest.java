package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.ApplicationObjectSupport;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.annotation.AliasFor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Each use that would run on every replica, or on none, fails the start and names the method. */
@SuppressWarnings("UnusedMethod")
class RefusedUsesTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  static class Private {
    @LeaderOnly
    private void work() {}
  }

  static class Static {
    @LeaderOnly
    static void work() {}
  }

  static class Final {
    @LeaderOnly
    final void work() {}
  }

  static final class FinalClass {
    @LeaderOnly
    void work() {}
  }

  @Lazy
  static class LazyFinal extends Final {}

  @LeaderOnly
  static class PrivateJob {
    @Scheduled(fixedRate = 1)
    private void work() {}
  }

  static class Value {
    @LeaderOnly
    Mono<String> work() {
      return Mono.empty();
    }
  }

  static class PlainFuture {
    @LeaderOnly(onFollower = OnFollower.THROW)
    Future<String> work() {
      return new CompletableFuture<>();
    }
  }

  static class OtherPublisher {
    @LeaderOnly(onFollower = OnFollower.THROW)
    Publisher<String> work() {
      return Mono.empty();
    }
  }

  static class Callback implements InitializingBean {
    @LeaderOnly
    @Override
    public void afterPropertiesSet() {}
  }

  static class Plain {
    @LeaderOnly(onFollower = OnFollower.THROW)
    void work() {}
  }

  static class InitMethod {
    @Bean(initMethod = "work")
    Plain plain() {
      return new Plain();
    }
  }

  static class Runner implements CommandLineRunner {
    @LeaderOnly
    @Override
    public void run(String... arguments) {}
  }

  static class Ready {
    @LeaderOnly
    @EventListener(ApplicationReadyEvent.class)
    void work() {}
  }

  static class EarlyProcessor implements BeanPostProcessor, PriorityOrdered {
    EarlyProcessor(Plain unused) {}

    @Override
    public int getOrder() {
      return 0;
    }
  }

  static class TooEarly {
    @Bean
    static Plain plain() {
      return new Plain();
    }

    @Bean
    static EarlyProcessor early(Plain plain) {
      return new EarlyProcessor(plain);
    }
  }

  static class SelfCall extends Plain {
    void tick() {
      helper();
    }

    private void helper() {
      work();
    }
  }

  static class SelfCallInLambda {
    void tick(List<String> names) {
      names.forEach(name -> work(name.strip(), 3));
    }

    @LeaderOnly
    void work(String name, long count) {}
  }

  static class SelfCallOfOtherElection extends Plain {
    @LeaderOnly("other")
    Mono<Void> tick() {
      return Mono.fromRunnable(this::work);
    }
  }

  interface Template {
    default void tick() {
      work();
    }

    void work();
  }

  static class SelfCallInInterface implements Template {
    @LeaderOnly
    @Override
    public void work() {}
  }

  static class ThroughSuper extends SelfCall {
    @Override
    void tick() {
      super.tick();
    }
  }

  static class ThroughSuperOfInterface extends SelfCallInInterface implements Template {
    @Override
    public void tick() {
      super.tick();
    }
  }

  static class Generic<T> {
    @LeaderOnly(onFollower = OnFollower.THROW)
    void work(T item) {}
  }

  static class GenericThroughSuper extends Generic<String> {
    void tick() {
      super.work("");
    }

    @Override
    void work(String item) {}
  }

  /** Its private method has the name of one in the superclass. */
  static class SamePrivateName extends SelfCall {
    private void helper() {}
  }

  static class Hidden extends Plain {
    public void tick() {
      work();
    }
  }

  /** The compiler overrides {@code tick} here, to make it public. */
  public static class Visible extends Hidden {}

  static class TemplateOfLibrary extends ApplicationObjectSupport {
    @LeaderOnly
    @Override
    protected void initApplicationContext() {}
  }

  static class ComputedArguments {
    private long count;

    void tick(int[] sizes, double share, Object any) {
      work(
          (sizes[0]++ + (long) (share * 2)) << 1,
          count++ > 3 && any instanceof String ? -share : sizes.length,
          switch (sizes[1]) {
            case 1 -> "one";
            default -> new AtomicLong(count + 2);
          },
          new long[2][3]);
    }

    @LeaderOnly
    void work(long number, double share, Object... more) {}
  }

  static class InnerClass extends Plain {
    TimerTask tick() {
      return new TimerTask() {
        @Override
        public void run() {
          work();
        }
      };
    }
  }

  static class MissingKey {
    @LeaderOnly("report-${region}")
    void work() {}
  }

  static class StreamingJob {
    @Scheduled(fixedRate = 1000)
    @LeaderOnly
    Stream<String> work() {
      return Stream.empty();
    }
  }

  @RestController
  static class Endpoint {
    @PostMapping("/work")
    @LeaderOnly
    void work() {}
  }

  @Lazy
  static class LazyEndpoint extends Endpoint {}

  @LeaderOnly
  static class HelperBesideJob {
    @Scheduled(fixedRate = 1000)
    void tick() {}

    void work() {}
  }

  static Stream<Arguments> uses() {
    return Stream.of(
        arguments(StreamingJob.class, "StreamingJob.work()", "do the work inside the method"),
        arguments(Endpoint.class, "Endpoint.work()", "onFollower = THROW"),
        arguments(LazyEndpoint.class, "LazyEndpoint.work()", "onFollower = THROW"),
        arguments(HelperBesideJob.class, "HelperBesideJob.work()", "onFollower = THROW"),
        arguments(Private.class, "Private.work()", "remove private"),
        arguments(Static.class, "Static.work()", "remove static"),
        arguments(Final.class, "Final.work()", "remove final"),
        arguments(FinalClass.class, "FinalClass.work()", "its class is final"),
        arguments(LazyFinal.class, "LazyFinal.work()", "remove final"),
        arguments(PrivateJob.class, "PrivateJob.work()", "remove private"),
        arguments(Value.class, "Value.work()", "Mono<Void> or Flux<Void>"),
        arguments(PlainFuture.class, "PlainFuture.work()", "is not checked against the lease"),
        arguments(OtherPublisher.class, "OtherPublisher.work()", "is not checked"),
        arguments(Callback.class, "Callback.afterPropertiesSet()", "past the proxy"),
        arguments(InitMethod.class, "Plain.work()", "past the proxy"),
        arguments(Runner.class, "Runner.run()", "rarely leads then"),
        arguments(Ready.class, "Ready.work()", "rarely leads then"),
        arguments(TooEarly.class, "Plain.work()", "the bean 'plain' has no proxy"),
        arguments(SelfCall.class, "SelfCall.work()", "tick() calls it on the same object"),
        arguments(SelfCallInLambda.class, "SelfCallInLambda.work()", "tick() calls it"),
        arguments(SelfCallOfOtherElection.class, "OtherElection.work()", "tick() calls it"),
        arguments(SelfCallInInterface.class, "SelfCallInInterface.work()", "tick() calls it"),
        arguments(ThroughSuper.class, "ThroughSuper.work()", "tick() calls it"),
        arguments(ThroughSuperOfInterface.class, "OfInterface.work()", "tick() calls it"),
        arguments(GenericThroughSuper.class, "GenericThroughSuper.work()", "tick() calls it"),
        arguments(SamePrivateName.class, "SamePrivateName.work()", "tick() calls it"),
        arguments(Visible.class, "Visible.work()", "tick() calls it"),
        arguments(TemplateOfLibrary.class, "Library.initApplicationContext()", "calls it"),
        arguments(ComputedArguments.class, "ComputedArguments.work()", "tick() calls it"),
        arguments(InnerClass.class, "InnerClass.work()", "tick() calls it"),
        arguments(MissingKey.class, "MissingKey.work()", "region is not set"));
  }

  @ParameterizedTest
  @MethodSource("uses")
  void useIsRefused(Class<?> bean, String method, String reason) {
    assertThat(contexts.refusal(List.of(Contexts.Fake.class, bean)))
        .contains(method + " ", reason)
        .hasLineCount(1);
  }

  static class ThroughItsProxy {
    @Lazy @Autowired ThroughItsProxy self;

    void tick(boolean isOdd) {
      self.work(this);
      (isOdd ? self : self.self).work(this);
      self.work(new Object[] {this, isOdd ? this : 1L << hashCode()});
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void guarded() {
      work(this);
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void work(Object caller) {}
  }

  static class GuardedOverride extends SelfCall {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Override
    void tick() {
      super.tick();
    }
  }

  static class ReplacedCaller extends SelfCall {
    @Override
    void tick() {}
  }

  static class GenericOverride extends Generic<String> {
    @Override
    void work(String item) {
      super.work(item.strip());
    }
  }

  @Scheduled(fixedRate = 1000)
  @Retention(RetentionPolicy.RUNTIME)
  @interface EachSecond {}

  interface Sweeper {
    @EachSecond
    void sweep();
  }

  static class CalledBySpring implements Sweeper, ApplicationListener<PayloadApplicationEvent<?>> {
    @Override
    @LeaderOnly
    public void sweep() {}

    @Override
    @LeaderOnly
    public void onApplicationEvent(PayloadApplicationEvent<?> event) {}

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    @LeaderOnly
    void beforeCommit(String event) {}

    @InPhase(phase = TransactionPhase.BEFORE_COMMIT)
    @LeaderOnly
    void composed(String event) {}

    @TransactionalEventListener
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void afterCommit(String event) {}
  }

  @TransactionalEventListener
  @Retention(RetentionPolicy.RUNTIME)
  @interface InPhase {
    @AliasFor(annotation = TransactionalEventListener.class)
    TransactionPhase phase() default TransactionPhase.AFTER_COMMIT;
  }

  static class TooLate {
    @TransactionalEventListener
    @LeaderOnly
    void committed(String event) {}

    @InPhase
    @LeaderOnly
    void composed(String event) {}
  }

  @Test
  void listenerAfterTheCommitMustStateItsAnswer() {
    assertThat(contexts.refusal(List.of(Contexts.Fake.class, TooLate.class)))
        .contains("committed()", "composed()", "@Exclusive if any replica", "onFollower = SKIP");
  }

  @Test
  void methodsThatSpringCallsNeedNoAnswer() {
    assertThat(contexts.start(List.of(Contexts.Fake.class, CalledBySpring.class)).isRunning())
        .isTrue();
  }

  static class Two {
    @LeaderOnly
    private void first() {}

    @LeaderOnly
    static void second() {}
  }

  @Test
  void failedStartListsEachRefusedMethodInALineOfItsOwn() {
    String reason =
        contexts.refusal(List.of(Contexts.Fake.class, Two.class, SelfCall.class, MissingKey.class));

    assertThat(reason.lines())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("Two.first()", "private"),
            line -> assertThat(line).contains("Two.second()", "static"),
            line ->
                assertThat(line)
                    .contains(
                        "SelfCall.work()",
                        "move the method to another bean, or annotate the caller unless"),
            line -> assertThat(line).contains("MissingKey.work()", "is not set"));
  }

  @Test
  void callsThatAreGuardedAreAccepted() {
    List<Class<?>> beans =
        List.of(
            Contexts.Fake.class,
            ThroughItsProxy.class,
            GuardedOverride.class,
            ReplacedCaller.class,
            GenericOverride.class);

    assertThat(contexts.start(beans).isRunning()).isTrue();
  }
}
