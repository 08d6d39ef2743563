package io.election.api;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The named elections of a cluster, a database, etcd or Kubernetes, each with a leader of its own.
 * A name needs no configuration.
 *
 * <p>Use a bounded set of names, except for those of {@link LockNames}. Each other name leaves a
 * row in a database, or a Lease on Kubernetes, which Election never deletes. A Raft cluster limits
 * the names that are in use at one time.
 */
public interface Elections {

  /**
   * Takes part in an election from now on, until {@link #leave} or the end of the application.
   * Asked for the same name again, it gives the same election. The name then has a lasting leader,
   * and {@link #runExclusively} refuses it.
   *
   * <p>{@link Leadership#token} is the fencing token of the name: it rises with each leadership of
   * it, whoever has that.
   *
   * @param name such as {@code billing} or {@code shards/17}
   * @throws IllegalArgumentException if no election can have that name
   * @throws IllegalStateException if the application stops, if the name is {@link Exclusive}, or if
   *     a call of this replica holds or awaits it as a lock
   */
  Election election(String name);

  /**
   * Follows the leader of a name without campaigning, until {@link #leave} or the end of the
   * application. The result knows the {@linkplain Election#leader leader}, or the holder of a lock,
   * and tells its listeners of changes. It shows a leadership only while this replica holds the
   * name for another reason. It never gives way or makes a lock lasting, and its tasks run only if
   * {@link #election} has entered the name. Returns at once.
   *
   * <p>A replica makes at most ten requests a second to follow the leaders of all its names. One
   * request reads up to 1,000 names on a database, and up to 50 on etcd. On Raft it reads up to 50
   * names; beyond about 1 kB of names, it reads only those that are adjacent in sort order. On
   * Kubernetes it reads one name, so a watcher of 1,000 names needs 100 s there. A candidate on a
   * database, etcd or Kubernetes learns the leader from its own campaign, without such requests.
   *
   * @throws IllegalArgumentException if no election can have that name
   */
  Election watch(String name);

  /**
   * Takes part no more, and ends a {@link #watch}. A running lock or a partition of a watched name
   * goes on. If this replica leads, its tasks are interrupted. The next one leads when they and the
   * running calls have ended, or at the drain timeout. Returns at once. It has no effect on a name
   * that is {@link Exclusive}.
   */
  void leave(String name);

  /**
   * Joins the workers that share a group of partitions evenly, until {@link Partitions#close} or
   * the end of the application. Returns at once. Asked for the same name again, it gives the same
   * object. The names that begin with {@code name + "/"} belong to the group: do not enter or leave
   * them yourself.
   *
   * <p>All workers must state the same count. A worker with another count takes no partition until
   * the others have stopped, and says so in the log and in {@link Partitions#status}.
   *
   * @param name such as {@code orders}
   * @param count from 1 to {@link Partitions#MAX_COUNT}
   * @throws IllegalArgumentException if no group can have that name or count, or if the group is
   *     open here with another count
   * @throws IllegalStateException if the application stops
   */
  Partitions partitions(String name, int count);

  /**
   * Tells an observer of each group that is open, and of each that {@link #partitions} opens later,
   * on the thread that opens it. It is meant for metrics and health checks.
   *
   * @return ends it
   */
  Registration observePartitions(Consumer<? super Partitions> observer);

  /**
   * Runs one firing of a job on the calling thread, unless any replica has claimed this due time or
   * a later one, or still runs an earlier one. Each replica calls it from its own timer, with the
   * same due time. The first to claim the firing runs it, so no election is entered.
   *
   * <p>If the replica of an earlier run has crashed, the call waits until the ttl of that run has
   * passed. An exception of the task is recorded and passed on.
   *
   * @param id names the job among all applications that share the store
   * @return whether the task ran; false, with a warning, if the store does not answer
   * @throws IllegalArgumentException if the id is blank, or the year is not from 1970 to 9999
   * @throws IllegalStateException if there is no job store
   */
  boolean runOnce(String id, Instant due, Runnable task);

  /**
   * Tells a listener of each {@link JobRunEvent} of this replica from now on. It hears of {@link
   * #runOnce}, and in a framework of all jobs of the application. A stop waits for the listener, at
   * most until the drain timeout has passed.
   *
   * @return ends the subscription
   * @throws UnsupportedOperationException if an application's own implementation lacks this method
   * @since 3.0
   */
  default Registration subscribeToJobs(Consumer<? super JobRunEvent> listener) {
    throw new UnsupportedOperationException(
        getClass().getName() + " sends no events of jobs; let it implement subscribeToJobs");
  }

  /**
   * Runs a task on the calling thread while this replica holds a name, and then releases the name.
   * No other such task of the name runs meanwhile, here or elsewhere, as long as the lease holds;
   * the task checks that with {@link LeaderCall#current}. A call inside the task passes if it has
   * the same name. An exception of the task is passed on. The task is interrupted if it outlasts
   * the drain of a stop or of an operator's release.
   *
   * <p>If the name is taken, the call waits for up to twice the ttl, or five minutes inside a job.
   * It also waits while a cancelled call on this replica keeps the name. In a framework, {@code
   * election.call-wait} sets another wait. A name that another replica has {@linkplain #election
   * entered} stays with its leader.
   *
   * <p>Begin a transaction inside the task. A managed one around the call keeps the name until it
   * ends. In Spring Boot and Quarkus, the call throws {@link IllegalStateException} if that
   * transaction has used a table at repeatable read, the default of MySQL and MariaDB. A reactive
   * transaction does not keep the name.
   *
   * <p>For a lock for each key, take the name from {@link LockNames#of}, or for several keys from
   * {@link LockNames#each}. A name such as {@code "order-" + id} would leave a row or a Lease for
   * each key on a database or Kubernetes. All calls of one lock need the same number of parts in
   * their key, unless they use {@link LockNames#former}.
   *
   * @return false if other work or another replica's lasting leader holds the name, so that the
   *     task has not run; also inside another call
   * @throws NotLeaderException if there is no decision four seconds after the wait, as when the
   *     server fails; if the waiting thread is interrupted; if a call of this name around it has
   *     lost its lease; if a stopping application grants no more locks; or if {@code
   *     election.campaign=never} or {@code election.resign-when-unhealthy} keeps this replica out
   * @throws IllegalArgumentException if no election can have that name
   * @throws IllegalStateException if this replica has {@linkplain #election entered} the name or
   *     takes its lock with another number of parts, on an event loop, or early in the
   *     application's start, before its web server and listeners start
   */
  boolean runExclusively(String name, Runnable task);

  /**
   * The same as {@link #runExclusively(String, Runnable)} with a wait of the caller's choice. A
   * server that does not answer makes it throw no sooner than usual.
   *
   * @param wait zero refuses a busy name at once
   * @throws IllegalArgumentException also if the wait is negative
   */
  boolean runExclusively(String name, Duration wait, Runnable task);

  /**
   * Runs a task as {@link #runExclusively(String, Runnable)} does, on the calling thread and with
   * the same wait and exceptions, and returns its result.
   *
   * <p>If the result is a {@link java.util.concurrent.CompletionStage}, the lock is held until that
   * has ended, and the caller gets a copy. A stream is collected under the lock, and closed.
   *
   * <p>It calls that method, so a wrapper need not implement this one. A checked exception passes
   * through the wrapper as the cause of an unchecked one, so that its transaction rolls back.
   *
   * @return the task's result, which may be null
   * @throws E if the task throws it
   * @throws IllegalStateException also after the task has run, if its result would work later in
   *     another way, as a {@code Mono}, a {@code Callable}, an unfinished plain {@code Future} or a
   *     {@code ResponseEntity} with a stream does
   * @throws LockBusyException if other work holds the name
   * @throws NotLeaderException whenever {@code runExclusively} throws it
   */
  default <T extends @Nullable Object, E extends Exception> T callExclusively(
      String name, ExclusiveTask<T, E> task) throws E {
    return new TaskOutcome<>(task).get(name, body -> runExclusively(name, body));
  }

  /**
   * The same as {@link #callExclusively(String, ExclusiveTask)} with a wait of the caller's choice;
   * see {@link #runExclusively(String, Duration, Runnable)}.
   *
   * @param wait zero refuses a busy name at once
   * @throws IllegalArgumentException also if the wait is negative
   */
  default <T extends @Nullable Object, E extends Exception> T callExclusively(
      String name, Duration wait, ExclusiveTask<T, E> task) throws E {
    return new TaskOutcome<>(task).get(name, body -> runExclusively(name, wait, body));
  }
}
