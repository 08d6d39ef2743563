package io.election.client.internal.elections;

import io.election.api.Leader;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeadershipView.Glance;
import io.election.api.internal.NameSelection;
import io.election.api.lease.LeaseException;
import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.Browse;
import io.election.api.named.NamedResponse;
import io.election.api.named.Numbered;
import io.election.client.named.ClientSession;
import io.election.client.named.ClientSession.Sent;
import io.election.client.partition.HolderList;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's session with a cluster alive: hands its requests to the line and its answers to
 * the session.
 */
public final class SessionKeeper extends LeaseKeeper {

  private final Line line;
  private final long ttlNanos;
  private volatile long leaseNanos;
  private volatile Consumer<? super String> refusalListener = reason -> {};
  private volatile Predicate<Throwable> isLoginRefused = failure -> false;
  private volatile @Nullable String trouble;

  /** The answer to a repeated attach is no news (rule N29). */
  private long loggedIncarnation;

  private long grantedUntilNanos = Long.MIN_VALUE;

  /** Guarded by the monitor. */
  private final ClientSession session;

  /** How a request gets to whoever leads the cluster. */
  public interface Line {

    /**
     * Blocks until there is an answer.
     *
     * @throws IOException if nobody has understood it
     * @throws ForbiddenNameException if this client may not lead one of the names in it
     */
    NamedResponse ask(NamedRequest request) throws IOException, ForbiddenNameException;

    /** Who leads this name, if that can be found out. Blocks, too. */
    Optional<Leader> leaderOf(String name);

    /** Releases idle threads and connections, after the last request. */
    default void close() {}
  }

  /**
   * @param ttlNanos what is asked for, until the leader says what a lease is worth
   * @param asking runs what blocks until a node answers
   */
  public SessionKeeper(
      ClientSession session,
      Client client,
      long ttlNanos,
      Duration drainTimeout,
      LongSupplier clock,
      Line line,
      Executor asking) {
    super(session, null, drainTimeout, client, clock, asking);
    this.session = session;
    this.ttlNanos = ttlNanos;
    this.leaseNanos = ttlNanos;
    this.line = line;
  }

  /** See {@code ElectionClient.Builder#onRefusal}. To be called once. */
  public void onRefusal(Predicate<Throwable> isLoginRefused, Consumer<? super String> listener) {
    this.isLoginRefused = isLoginRefused;
    refusalListener = listener;
  }

  /** See {@code ElectionClient#trouble}. For any thread. */
  @Override
  public Optional<String> trouble() {
    return Optional.ofNullable(trouble);
  }

  @Override
  public long leaseNanos() {
    return leaseNanos;
  }

  @Override
  Glance lease(String name, long nowNanos) {
    Hold hold = session.hold(name, nowNanos);
    return hold == null
        ? new Glance(Numbered.NONE, nowNanos, false, nowNanos)
        : new Glance(hold.token(), session.leaseEndNanos(name), true, nowNanos);
  }

  @Override
  Map<String, Optional<Leader>> holdersOf(List<String> names, boolean searches)
      throws LeaseException {
    String first = names.get(0);
    if (!searches) {
      Optional<Leader> leader = line.leaderOf(first);
      return leader.isPresent() ? Map.of(first, leader) : Map.of();
    }
    Browse selection = NameSelection.request(names);
    NamedResponse.Elections answer = browse(selection);
    Map<String, Optional<Leader>> holders = HolderList.selected(selection, answer, Instant.now());
    // Few long names fit into a selection, and some must be asked alone. A page adds more.
    int answered = Math.max(1, Math.min(names.size(), answer.elections().size()));
    String last = names.get(answered - 1);
    List<String> later =
        names.stream().skip(answered).filter(name -> name.compareTo(last) > 0).sorted().toList();
    if (answered < NameSelection.MOST && !later.isEmpty() && !holders.isEmpty()) {
      Browse next = HolderList.pageAfter(last, later);
      holders.putAll(HolderList.among(later, next, browse(next), Instant.now()));
    }
    return holders;
  }

  @Override
  public HolderList holders(String prefix) throws LeaseException {
    List<NamedResponse.Elections> pages = new ArrayList<>();
    Optional<Browse> next = Optional.of(HolderList.firstPage(prefix));
    while (next.isPresent()) {
      NamedResponse.Elections page = browse(next.get());
      pages.add(page);
      next = HolderList.nextPage(next.get(), page);
    }
    return HolderList.of(pages, Instant.now());
  }

  @Override
  HolderList someHolders(String prefix, int enough) throws LeaseException {
    NamedResponse.Elections page = browse(new Browse(prefix, "", enough));
    HolderList list = HolderList.of(List.of(page), Instant.now());
    return new HolderList(list.holders(), list.isComplete() && page.elections().size() < enough);
  }

  private NamedResponse.Elections browse(Browse request) throws LeaseException {
    try {
      NamedResponse response = line.ask(request);
      if (response instanceof NamedResponse.Refused refused) {
        throw new LeaseException(refused.detail(), null);
      }
      return (NamedResponse.Elections) response;
    } catch (IOException | ForbiddenNameException failure) {
      throw new LeaseException(String.valueOf(failure.getMessage()), failure);
    }
  }

  @Override
  long grantedUntilNanos() {
    return grantedUntilNanos;
  }

  @Override
  long pollNanos() {
    return 0;
  }

  @Override
  boolean handsOverQuickly(String name) {
    return KeyedNames.isKey(name);
  }

  @Override
  Level levelOfLeaderships() {
    // The cluster's leader records them.
    return Level.DEBUG;
  }

  @Override
  long exchange(boolean isSilent) {
    Sent request;
    long wakeUp;
    try (var _ = monitor.enter()) {
      request = isSilent ? null : session.next(clock.getAsLong());
      wakeUp = isSilent ? Long.MAX_VALUE : session.wakeUpAtNanos();
    }
    if (request != null) {
      ask(request);
    }
    return wakeUp;
  }

  private void ask(Sent sent) {
    request(() -> outcome(sent), noThread -> failed(sent, noThread));
  }

  @Override
  void forgetRequests() {
    session.forgetRequests();
  }

  /** Whatever happens, the session has to hear of it, or it would wait for ever. */
  private Runnable outcome(Sent sent) {
    try {
      NamedResponse response = line.ask(sent.request());
      return () -> answered(sent, response);
    } catch (ForbiddenNameException forbidden) {
      return () -> forbidden(sent, forbidden);
    } catch (LinkageError unloadable) {
      return () -> cannotLoad(sent, unloadable);
    } catch (IOException | RuntimeException | Error failure) {
      return () -> failed(sent, failure);
    }
  }

  /** S6: the keeper logs the error, and its repair lets the leases end. */
  private void cannotLoad(Sent sent, LinkageError failure) {
    try (var _ = monitor.enter()) {
      session.failed(sent, clock.getAsLong());
    }
    trouble = "a class cannot be loaded (" + failure + "); restart this process with intact jars";
    throw failure;
  }

  private void forbidden(Sent sent, ForbiddenNameException forbidden) {
    String name = forbidden.name();
    String reason = String.valueOf(forbidden.getMessage());
    if (KeyedNames.isKey(name)) {
      reason += "; add " + KeyedNames.PREFIX + KeyedNames.lockOf(name) + "=* to its names";
    }
    try (var _ = monitor.enter()) {
      session.forbidden(sent, name, reason, clock.getAsLong());
    }
    refusalListener.accept(refusal(name, reason));
  }

  private void failed(Sent sent, Throwable failure) {
    // First, because a listener may throw.
    try (var _ = monitor.enter()) {
      session.failed(sent, clock.getAsLong());
    }
    String cause = String.valueOf(failure.getMessage());
    trouble = cause;
    if (isLoginRefused.test(failure)) {
      refusalListener.accept(cause);
    }
    hasTrouble(cause);
  }

  /** The allowance for clock drift takes a twentieth by default; more than that is a limit. */
  private void warnIfShortened(long grantedMillis) {
    long expectedMillis = leaseNanos / 1_000_000;
    if (grantedMillis < expectedMillis * 9 / 10) {
      warn(
          "the cluster grants a lease of "
              + grantedMillis
              + " ms instead of "
              + expectedMillis
              + " ms; election.named.max-ttl and election.max-clock-drift on the nodes limit it");
    }
  }

  /** N13: the log explains why this client is granted nothing yet. */
  static String describe(NamedResponse.Attached attached) {
    String line = "attached to the leader of term " + Numbered.term(attached.incarnation());
    return attached.inheritingMillis() == 0
        ? line
        : line
            + "; no name is granted for "
            + attached.inheritingMillis()
            + " ms, until the leases of earlier terms have expired";
  }

  private void answered(Sent sent, NamedResponse response) {
    trouble =
        response instanceof NamedResponse.Refused refused
                && refused.reason() == NamedResponse.Reason.NOT_LEADING
            ? refused.detail()
            : null;
    switch (response) {
      case NamedResponse.Attached attached when attached.incarnation() != loggedIncarnation -> {
        loggedIncarnation = attached.incarnation();
        warnIfShortened(attached.leaseMillis());
        leaseNanos = Math.min(attached.leaseMillis() * 1_000_000, ttlNanos);
        hasNoTrouble();
        if (attached.inheritingMillis() > 0) {
          report(Level.INFO, describe(attached));
        } else {
          say(Level.INFO, describe(attached));
        }
        if (attached.leaseMillis() > ttlNanos / 1_000_000) {
          say(Level.INFO, "its lease is " + attached.leaseMillis() + " ms, to outlast a fail-over");
        }
      }
      case NamedResponse.KeptAlive _ -> hasNoTrouble();
      case NamedResponse.Refused refused -> say(Level.DEBUG, refused.detail());
      case NamedResponse.Attached _,
          NamedResponse.Candidature _,
          NamedResponse.Ended _,
          NamedResponse.Election _,
          NamedResponse.Elections _ -> {}
    }
    try (var _ = monitor.enter()) {
      session.answered(sent, response, clock.getAsLong());
    }
    advance();
    if (!(response instanceof NamedResponse.Refused)) {
      grantedUntilNanos = Math.max(grantedUntilNanos, sent.sentAtNanos());
    }
  }
}
