package io.election.client;

import io.election.api.thread.DaemonThreads;
import io.election.api.transport.Loopback;
import io.election.client.NodeException.Problem;
import io.election.client.finder.LeaderFinder;
import io.election.client.finder.LeaderSearch;
import io.election.client.finder.LeaderSearch.Attempt;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the attempts of a {@link LeaderFinder}'s searches, each on a thread. An attempt that
 * is no longer needed ends by its own timeout. Safe for use by any thread.
 */
final class SearchDriver {

  /** Timeouts keep the number far lower, but a name look-up has none. */
  private static final int MOST_CALLS_AN_ADDRESS = 32;

  private static final long IDLE_SECONDS = 5;

  /** Guarded by itself, like its searches and all that they collect. */
  private final LeaderFinder finder;

  private final Map<URI, Integer> calls = new HashMap<>();
  private @Nullable String clusterId;
  private final Duration patience;
  private final @Nullable NodeAccess listAccess;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          DaemonThreads.factory("election-client-attempt"));

  /** Sends one copy of a request, and blocks until it is answered or has timed out. */
  interface Call<T> {
    Outcome<T> send(Attempt attempt) throws NodeException, InterruptedException;
  }

  /** The end of one attempt. */
  sealed interface Outcome<T> {}

  /**
   * An answer that ends the search.
   *
   * @param isOfLeader false for a refusal that any node would give
   * @param membersVersion changes whenever the list of members does; empty if it is not known
   */
  record Done<T>(T value, boolean isOfLeader, String membersVersion) implements Outcome<T> {

    Done(T value, boolean isOfLeader) {
      this(value, isOfLeader, "");
    }
  }

  /**
   * The node does not lead.
   *
   * @param leader the one that it names; null if it knows none
   */
  record NotLeading<T>(T value, @Nullable URI leader) implements Outcome<T> {}

  /** No answer came that is of use. */
  record Failed<T>(NodeException failure) implements Outcome<T> {}

  /**
   * Creates a driver with a finder of its own.
   *
   * @param listAccess as whom the list of members is read now and then; null if it is not
   */
  SearchDriver(List<URI> given, Duration patience, @Nullable NodeAccess listAccess) {
    this.listAccess = listAccess;
    this.finder = new LeaderFinder(given, patience);
    this.patience = patience;
  }

  /**
   * Blocks until the leader has answered or the search is over.
   *
   * @param waitNanos how long the request allows the leader to hold its answer back
   * @param discard frees an answer that comes when the search has ended
   */
  <T> SearchResult<T> run(long waitNanos, Call<T> call, Consumer<T> discard)
      throws InterruptedException {
    synchronized (finder) {
      return new Run<>(finder.search(waitNanos, System.nanoTime()), call, discard).await();
    }
  }

  /** One search. All but the call itself runs under the finder's lock. */
  private final class Run<T> {

    private final LeaderSearch search;
    private final Call<T> call;
    private final Consumer<T> discard;
    private final Map<URI, Outcome<T>> outcomes = new LinkedHashMap<>();
    private @Nullable T answer;
    private boolean hasEnded;

    private Run(LeaderSearch search, Call<T> call, Consumer<T> discard) {
      this.search = search;
      this.call = call;
      this.discard = discard;
    }

    private SearchResult<T> await() throws InterruptedException {
      try {
        while (answer == null) {
          long now = System.nanoTime();
          Attempt attempt = search.next(now);
          if (attempt != null) {
            begin(attempt);
          } else if (search.isOver(now)) {
            break;
          } else {
            TimeUnit.NANOSECONDS.timedWait(finder, search.wakeUpAtNanos(now) - now);
          }
        }
      } finally {
        hasEnded = true;
      }
      Map<URI, Outcome<T>> ordered = new LinkedHashMap<>();
      finder.given().stream()
          .filter(outcomes::containsKey)
          .forEach(url -> ordered.put(url, outcomes.get(url)));
      ordered.putAll(outcomes);
      return new SearchResult<>(answer, finder.given(), ordered);
    }

    private void begin(Attempt attempt) {
      URI url = attempt.url();
      Failed<T> silence = failed(url, "no answer within " + patience.toMillis() + " ms");
      outcomes.putIfAbsent(url, silence);
      String expectedId = finder.mayBeStranger(url) ? clusterId : null;
      if (!start(url, () -> end(attempt, send(attempt, expectedId)))) {
        end(attempt, silence);
      }
    }

    private Outcome<T> send(Attempt attempt, @Nullable String expectedId) {
      try {
        if (expectedId != null) {
          requireCluster(attempt.url(), expectedId);
        }
        return call.send(attempt);
      } catch (NodeException failure) {
        return new Failed<>(failure);
      } catch (InterruptedException | RuntimeException failure) {
        // Nobody else knows this thread, and it is done.
        return failed(attempt.url(), failure.toString());
      }
    }

    private Failed<T> failed(URI url, String reason) {
      return new Failed<>(new NodeException(url, Problem.NO_ANSWER, reason));
    }

    private void end(Attempt attempt, Outcome<T> outcome) {
      synchronized (finder) {
        if (!hasEnded && answer == null) {
          take(attempt, outcome, System.nanoTime());
          finder.notifyAll();
          return;
        }
      }
      if (outcome instanceof Done<T> late) {
        discard.accept(late.value());
      }
    }

    private void take(Attempt attempt, Outcome<T> outcome, long now) {
      outcomes.put(attempt.url(), outcome);
      if (outcome instanceof Done<T> done) {
        answer = done.value();
        if (done.isOfLeader()) {
          search.answered(attempt, now);
        } else {
          search.end(attempt);
        }
      } else if (outcome instanceof NotLeading<T> other) {
        search.doesNotLead(attempt, other.leader(), now);
      } else {
        search.failed(attempt, now);
      }
      String version = outcome instanceof Done<T> done ? done.membersVersion() : "";
      URI source = finder.takeListSource(version);
      if (source != null && listAccess != null) {
        start(source, () -> readMembers(source, version));
      }
    }
  }

  /**
   * K9: another cluster may have taken a learned address over, and would grant the same names. A
   * node that wants a login for its status also wants one for a session, which is then tried.
   */
  private void requireCluster(URI url, String expectedId) throws NodeException {
    if (listAccess == null) {
      return;
    }
    NodeReply reply = new NodeClient(url, listAccess, patience).ask();
    if (reply instanceof NodeReply.Answered node && !expectedId.equals(node.status().clusterId())) {
      throw new NodeException(url, Problem.NO_ANSWER, "the node belongs to another cluster");
    }
    if (reply instanceof NodeReply.Unanswered silence
        && silence.failure().problem() != Problem.LOGIN_REFUSED) {
      throw silence.failure();
    }
  }

  private void readMembers(URI url, String version) {
    if (listAccess != null
        && new NodeClient(url, listAccess, patience).ask() instanceof NodeReply.Answered answered) {
      synchronized (finder) {
        learn(url, answered.status());
        finder.learnedVersion(version);
      }
    }
  }

  /** Returns false if the address has too many calls already. The caller holds the lock. */
  private boolean start(URI url, Runnable call) {
    if (calls.getOrDefault(url, 0) >= MOST_CALLS_AN_ADDRESS) {
      return false;
    }
    threads.execute(
        () -> {
          try {
            call.run();
          } finally {
            synchronized (finder) {
              calls.computeIfPresent(url, (same, count) -> count == 1 ? null : count - 1);
            }
          }
        });
    calls.merge(url, 1, Integer::sum);
    return true;
  }

  /** K9: takes the members from the status of the node at this address. */
  void learn(URI url, NodeStatus status) {
    List<URI> members =
        status.members().stream()
            .map(NodeStatus.Member::address)
            .filter(Objects::nonNull)
            .flatMap(address -> Survey.urlOfMember(address, url).stream())
            // On this machine, the loopback address of another one may belong to another cluster.
            .filter(member -> isLoopback(url) || !isLoopback(member))
            .toList();
    synchronized (finder) {
      if (clusterId == null || finder.given().contains(url)) {
        clusterId = status.clusterId();
      }
      finder.learn(members);
    }
  }

  private static boolean isLoopback(URI url) {
    return Loopback.isCalled(String.valueOf(url.getHost()));
  }

  /** Makes each thread end as soon as its attempt has. */
  void keepNoIdleThreads() {
    threads.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
  }

  /** See {@link LeaderFinder#given}. */
  List<URI> given() {
    return finder.given();
  }

  /** See {@link LeaderFinder#likelyLeader}. */
  URI likelyLeader() {
    synchronized (finder) {
      return finder.likelyLeader();
    }
  }

  /** See {@link LeaderFinder#mayBeBalancer}. */
  boolean mayBeBalancer(URI url) {
    synchronized (finder) {
      return finder.mayBeBalancer(url);
    }
  }
}
