package io.election.api;

import io.election.api.LeaderTask.OnFailure;
import io.election.api.internal.wait.LeaderWait;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * One election, seen from this replica. The methods call the replica a node, and mean the same on
 * every engine.
 *
 * <p>Every method may be called by any thread at any time, from before the first election until
 * after the node has stopped. All but {@link #awaitLeader} and {@link #awaitLeadership} answer from
 * memory and never block.
 */
public interface Election {

  /**
   * Whether this node leads <em>at this instant</em>: its lease is compared with the clock at each
   * call (rule L2), so that at no instant two nodes answer true (rule L5). Within a term it is true
   * for one stretch of time, on every thread: who was told no is not told yes again (rule D12).
   *
   * <p>The answer can be outlived: a thread that is paused right after it acts late. Work that must
   * never be done twice carries {@link Leadership#term()} with it, and what it acts upon refuses a
   * lower term than it has seen.
   *
   * @return true if this node holds a valid lease now and may begin work. It is false during a
   *     drain, when running work asks {@link LeaderCall#mayWork} instead
   */
  boolean isLeader();

  /**
   * This node's leadership, if it leads at this instant.
   *
   * @return the leadership with its fencing token, or empty exactly when {@link #isLeader()} is
   *     false
   */
  Optional<Leadership> leadership();

  /**
   * The leader that this node knows. Only {@link #isLeader} decides whether this node may act: do
   * not compare ids. For up to a ttl, a replica that has restarted after a crash can see its own id
   * here, and a new follower a holder that died long ago.
   *
   * <p>After the first call or {@link #subscribe}, a follower keeps this up to date in the
   * background, and usually knows a new leader within 1.5 s. So the first call may find none;
   * {@link #awaitLeader} waits for it. The follower forgets a leader that the server has not
   * confirmed for a ttl, or for 3 s if that is longer. The leader may have crashed meanwhile, so it
   * must check {@link #isLeader} itself.
   *
   * <p>A bean that observes {@link LeaderChanged} also makes its replica follow the leader, and
   * {@link Elections#leave} ends that. Metrics, health checks and {@link NotLeaderException#leader}
   * do not make it follow, so a client of a Raft cluster may show an earlier leader there.
   *
   * @return the known leader of the current term, or empty while none is known
   */
  Optional<Leader> leader();

  /**
   * Waits until {@link #leader} knows a leader, which may be this node. The default polls that
   * method, and notices neither a stop nor a thread that must not wait, so a wrapper should pass
   * the call on.
   *
   * @param timeout the longest wait; zero or less only looks
   * @return the leader, or empty if none became known before the timeout or the stop of this node.
   *     That does not prove that nobody leads: the server may be out of reach
   * @throws InterruptedException if the thread is interrupted while it waits
   * @throws IllegalStateException if the thread must not wait, as in {@link #awaitLeadership}
   * @since 0.8.0
   */
  default Optional<Leader> awaitLeader(Duration timeout) throws InterruptedException {
    return LeaderWait.await(this::leader, timeout, () -> false);
  }

  /**
   * Waits until this node leads.
   *
   * @param timeout the longest wait; zero or less only looks
   * @return the leadership, or empty if this node did not lead within the timeout or has stopped
   * @throws InterruptedException if the thread is interrupted while it waits
   * @throws IllegalStateException if the thread must not wait: it runs an event loop, or starts the
   *     application, which no other member reaches before that has ended
   */
  Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException;

  /**
   * The same without a thread that waits.
   *
   * @return completes with the leadership when this node leads, at once if it does now; is
   *     cancelled when this node stops. It completes on the thread that tells events; what hangs on
   *     it must not block. Cancelling it takes the wish back.
   */
  CompletionStage<Leadership> whenLeader();

  /**
   * Runs a task whenever this node leads, on a thread of its own. It is started when this node is
   * elected, at once if it leads now, and interrupted <em>before</em> the lease ends: when it has
   * not been renewed for so long that only a quarter of it is left, and when leadership is handed
   * over, which waits for the task to end, though not for ever (rule H1). A lease that is renewed
   * after that starts it again, once it has ended. If it returns by itself it is not started again
   * before the next leadership.
   *
   * @param task what the leader does
   * @param onFailure what happens if it throws
   * @return ends it
   */
  Registration runAsLeader(LeaderTask task, OnFailure onFailure);

  /** The same with {@link OnFailure#RETRY}. */
  default Registration runAsLeader(LeaderTask task) {
    return runAsLeader(task, OnFailure.RETRY);
  }

  /**
   * Tells a listener every change, in order, on one thread for all listeners, which is not the
   * thread that runs the election. First it is told the present state: a {@link LeaderChanged}, and
   * if this node leads its {@link LeadershipAcquired}. A listener that throws is logged and counted
   * and hears the next event all the same; one that hangs holds up the others, is logged and
   * counted, and never stops an election. After the node has stopped nobody is told anything.
   *
   * <p>A follower hears each change of {@link #leader}. It can miss a leadership that lasts less
   * than about a second.
   *
   * @param listener hears the changes; what it throws goes no further
   * @return ends it
   */
  Registration subscribe(Consumer<? super ElectionEvent> listener);

  /**
   * Lets another replica lead, and stays a candidate with the same tasks and listeners. It returns
   * at once, also in a task or a listener, and does nothing on a follower or a lock.
   *
   * <p>The leader drains, and releases the name. It then rests for two of the followers' polls, and
   * at least a second, and leads again if no other replica has taken over. In the members' own
   * election, it hands over as {@link ElectionControl#resign} does: without a rest, and not at all
   * if no other member can lead.
   *
   * <p>On etcd and Kubernetes, the rest lasts two fifths of the leader's ttl, and at least a
   * second. A follower with a much longer ttl can miss it.
   */
  void yieldLeadership();
}
