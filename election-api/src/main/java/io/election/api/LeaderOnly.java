package io.election.api;

import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a bean only on the replica that leads an election. The lease is checked at each
 * call, and for a {@code Mono}, {@code Flux} or {@code Uni} at each subscription. On a class it
 * stands for all business methods.
 *
 * <ul>
 *   <li>A scheduled method is a job: each firing runs on one replica. See {@link JobOptions}. A
 *       direct call waits briefly while the job runs, and then throws {@link LockBusyException}.
 *   <li>In Spring Boot, a JMS, RabbitMQ or Kafka listener consumes only on the leader. Other
 *       consumers that would lose a skipped message are refused. See {@link ReceivesBroadcast}.
 * </ul>
 *
 * <p>A follower skips a call or throws, as {@link #onFollower} says. A method must return {@code
 * void} or a {@code CompletionStage<Void>}, unless it has {@link OnFollower#THROW}. Quarkus also
 * takes a {@code Uni<Void>}, Jakarta EE a {@code CompletableFuture<Void>}, and Spring Boot that
 * future, a {@code Mono<Void>} or a {@code Flux<Void>}. Other results are refused when the
 * application is built or started. In Spring Boot, a scheduled method may return a value; a direct
 * call of it then throws on a follower. No job or {@link Fenced} method may return a result whose
 * work begins after the call, such as a {@code Stream}.
 *
 * <p>The lease is checked before the transaction of a {@code @Transactional} method begins. A call
 * that returns a {@code Mono}, {@code Flux} or {@code Uni} lasts until that result ends, but the
 * steps of a {@code Multi} or a {@code Stream} are not guarded. Without its Quarkus extension,
 * {@code election-quarkus} only warns if a method with {@link OnFollower#SKIP} has a result that
 * cannot be skipped.
 *
 * <p>A call that returns a future lasts until the future completes or is cancelled. A cancelled
 * {@code Mono} or {@code Flux} counts as running for {@code election.cancelled-call-time}. With
 * Spring's {@code @Async}, the lease is checked when the executor runs the method, and the call
 * lasts until the method returns. In Quarkus, a guarded method whose {@code Uni} is chained into a
 * job's {@code Uni} is a part of that run.
 *
 * <p>A Kotlin {@code suspend} function in Spring Boot is guarded like a {@code Mono}. Get {@link
 * LeaderCall#current} before the function first suspends. If the function calls a blocking guarded
 * method later, wrap that call in the {@code run} method of that {@code LeaderCall}.
 *
 * <p>For three seconds after a replica enters an election, a blocking call waits until a leader is
 * known. A call on the thread that starts the application does not wait, so even the only replica
 * may skip it. Use {@link Election#runAsLeader(LeaderTask)} for work at the start.
 *
 * <p>A call inside another call of the same election shares its lease. It is never skipped, and
 * throws {@link NotLeaderException} once that lease has ended, unless a listener is handling a
 * message. Inside a listener, a job in code or an {@link Exclusive} method, a call of another
 * election throws instead of being skipped.
 *
 * <p>A call goes on when its leadership ends, so long work should ask {@link LeaderCall#mayWork},
 * and its writes should be {@link Fenced}. A hand-over waits for running calls, for up to {@code
 * election.drain-timeout}. A call's thread is interrupted, or its future or publisher is cancelled,
 * if an operator abandons its run, or if it outlasts the drain of a stop. {@link
 * LeaderCall#interruptOnLoss} asks for an interrupt at any loss of the lease.
 */
@Documented
@Inherited
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface LeaderOnly {

  /**
   * The named election that has to be led, such as {@code billing}; empty for the default election,
   * which is that of the application or of its Raft members.
   *
   * <p>Expressions such as <code>report-${region}</code> and <code>${region:eu}</code> are expanded
   * from the configuration when the application starts; <code>$${</code> stands for a literal
   * <code>${</code>.
   */
  @Nonbinding
  String value() default "";

  /**
   * What a call does where this replica does not lead. A method that only your own code calls must
   * state it: {@link OnFollower#THROW} if a request, a listener or a job calls it, and {@link
   * OnFollower#SKIP} if each replica makes the call.
   */
  @Nonbinding
  OnFollower onFollower() default OnFollower.UNSTATED;

  /** What a call does where this node does not lead. */
  enum OnFollower {
    /**
     * Nothing; the method returns, with a completed future or an empty publisher if it has one. On
     * demand, a call still throws if it gets no decision, as when the server is down.
     */
    SKIP,
    /**
     * Fails with {@link NotLeaderException}. An {@code @Async} method with a result fails its
     * future, and an asynchronous observer fails the stage of {@code fireAsync}. The framework only
     * logs the exception of a transactional event listener in any phase but before the commit, and
     * that of a {@code void} {@code @Async} method that no request or message has called.
     */
    THROW,
    /**
     * The default. It acts like {@link #THROW} while an HTTP request is dispatched, or a listener
     * handles a message that no other replica gets. Otherwise it acts like {@link #SKIP}. The build
     * or the start refuses it, except on a scheduled or timeout method, a message consumer, and an
     * event listener or observer that can throw to the event's publisher.
     *
     * <p>A request or a message is recognized on the thread that handles it, and also in these
     * places:
     *
     * <ul>
     *   <li>in an {@code @Async} method that is itself {@code @LeaderOnly}, which throws to its
     *       caller before it changes threads;
     *   <li>in a {@code Callable} of Spring MVC, and in a {@code @LeaderOnly} {@code Mono} or
     *       {@code Flux} of WebFlux;
     *   <li>in Quarkus, on any thread that has the request's scope, such as that of a {@code
     *       ManagedExecutor}, until the request ends.
     * </ul>
     *
     * <p>On any other thread, a follower skips the call. It also skips a call from start-up code,
     * even if a request or a message has caused that code to run, as with a servlet's {@code init}
     * or the initialization of a lazy singleton. Each skip reads the stack, which takes about 0.2
     * ms, so write {@link #SKIP} on a listener that is called very often.
     *
     * @since 3.0
     */
    UNSTATED
  }
}
