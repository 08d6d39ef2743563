package io.election.client.internal.elections;

import io.election.api.Leader;
import io.election.api.LossReason;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeaderMarks;
import io.election.api.internal.LeadershipView.Glance;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.named.Numbered;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.LeaseSession.Answer;
import io.election.client.lease.LeaseSession.Call;
import io.election.client.lease.RecordBackend;
import io.election.client.lease.internal.KeyRecords;
import io.election.client.partition.HolderList;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps the leases that a client has from a server that is none of ours. */
public final class BackendKeeper extends LeaseKeeper {

  /** So many changes of the trouble are logged at once; after those, one in each interval. */
  private static final int REPORTS_AT_ONCE = 10;

  private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

  private final LeaseBackend backend;
  private final long pollNanos;
  private final boolean hasQuickRecords;
  private final boolean hasQuickKeys;

  /** Guarded by the monitor. */
  private final LeaseSession session;

  private volatile @Nullable String trouble;
  private volatile @Nullable String permanentCause;

  /** An error may break a driver for good, by ending its thread or a class's initialization. */
  private volatile boolean isUnansweredSinceError;

  private @Nullable CompletableFuture<Void> releasedAll;
  private @Nullable String reported;
  private boolean isAnsweredSinceReport;
  private long reportFromNanos = Long.MIN_VALUE;

  /**
   * @param asking runs what blocks until the server answers
   */
  public BackendKeeper(
      LeaseSession session,
      Client client,
      Duration drainTimeout,
      LongSupplier clock,
      LeaseBackend backend,
      Executor asking) {
    super(session, LeaseSession.keysOf(backend), drainTimeout, client, clock, asking);
    this.session = session;
    this.backend = backend;
    this.pollNanos = session.pollNanos();

    backend.onChange(() -> execute(this::look));
    session.onRefusal(this::refused);
    KeyRecords<?> keys = LeaseSession.keysOf(backend);
    this.hasQuickRecords = keys != null && keys.hasMark(KeyRecords.Quick.class);
    if (hasQuickRecords) {
      session.pollFaster(name -> entered(name).filter(election -> !election.isEntered).isPresent());
    }
    this.hasQuickKeys = backend.getClass().isAnnotationPresent(KeyRecords.Quick.class);
  }

  @Override
  boolean handsOverQuickly(String name) {
    return hasQuickRecords || (hasQuickKeys && KeyedNames.isKey(name));
  }

  @Override
  boolean refusalShowsHolder() {
    return backend instanceof RecordBackend;
  }

  private void refused(Set<String> names, long askedNanos) {
    demanded.refused(names, askedNanos);
    followed.refused(names, backend.lastSeen(names), askedNanos);
  }

  @Override
  boolean isInBurst(String name) {
    try (var _ = monitor.enter()) {
      return session.isInBurst(name);
    }
  }

  @Override
  void look(String name) {
    try (var _ = monitor.enter()) {
      session.look(name, clock.getAsLong());
    }
  }

  /** The server says that any name may have changed. */
  private void look() {
    try (var _ = monitor.enter()) {
      session.look();
    }
    partitions.hint();
  }

  @Override
  public long leaseNanos() {
    return session.leaseNanos();
  }

  @Override
  Glance lease(String name, long nowNanos) {
    Grant grant = session.grant(name, nowNanos);
    return grant == null
        ? new Glance(Numbered.NONE, nowNanos, false, nowNanos)
        : new Glance(grant.token(), session.leaseEndNanos(name), true, nowNanos);
  }

  @Override
  Map<String, Optional<Leader>> holdersOf(List<String> names, boolean searches)
      throws LeaseException {
    return names.size() == 1
        ? Map.of(names.get(0), backend.observe(names.get(0)))
        : backend.observeSeveral(names);
  }

  @Override
  public HolderList holders(String prefix) throws LeaseException {
    return new HolderList(backend.holders(prefix), true);
  }

  @Override
  HolderList someHolders(String prefix, int enough) throws LeaseException {
    KeyRecords<?> records = LeaseSession.keysOf(backend);
    if (records != null) {
      return records.holders(prefix, enough);
    }
    Map<String, Leader> holders = backend.holders(prefix, enough);
    return new HolderList(holders, holders.size() < enough);
  }

  @Override
  long pollNanos() {
    return pollNanos;
  }

  @Override
  LeaderMarks marks() {
    return LeaderMarks.of(backend);
  }

  @Override
  String seenVersion(String name) {
    return backend instanceof RecordBackend records ? records.seenVersion(name) : "";
  }

  @Override
  Optional<Leader> seenHolder(String name) {
    return backend instanceof RecordBackend records ? records.seenHolder(name) : Optional.empty();
  }

  @Override
  Level levelOfLeaderships() {
    return Level.INFO;
  }

  /** The current cause for which any name is not acquired, renewed or released. For any thread. */
  @Override
  public Optional<String> trouble() {
    return Optional.ofNullable(trouble);
  }

  /** Whether the current trouble is one that waiting does not end. For any thread. */
  public boolean hasPermanentFault() {
    String cause = permanentCause;
    String current = trouble;
    return current != null && (isUnansweredSinceError || current.equals(cause));
  }

  @Override
  void logLoss(String name, LossReason reason) {
    if (reason == LossReason.LOST_MAJORITY) {
      say(
          Level.WARNING,
          "no longer leads "
              + ElectionName.shown(name)
              + " (its lease expired: "
              + trouble().orElse("this process was paused, or the server dropped the lease")
              + ")");
    } else {
      super.logLoss(name, reason);
    }
  }

  /** Completes when nothing is left that has to be given back. On the keeper's thread. */
  public CompletableFuture<Void> releasedAll() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    releasedAll = released;
    return released;
  }

  @Override
  long exchange(boolean isSilent) {
    List<Call> calls;
    long wakeUp;
    Optional<String> cause;
    try (var _ = monitor.enter()) {
      long now = clock.getAsLong();
      calls = session.next(now);
      wakeUp = session.wakeUpAtNanos();
      cause = session.trouble(now);
      if (releasedAll != null && session.hasReleasedAll()) {
        releasedAll.complete(null);
      }
    }
    calls.forEach(this::make);
    return Math.min(wakeUp, report(cause.or(backend::trouble)));
  }

  /**
   * Logs a change of the trouble, at a limited rate: on a lossy network another name fails in each
   * call, and a server's message may differ each time.
   *
   * @return when a change that was held back can be logged
   */
  private long report(Optional<String> cause) {
    String current = cause.orElse(null);
    trouble = current;
    // A failure also disappears when its name is left, as in a shutdown.
    if (Objects.equals(current, reported) || (current == null && !isAnsweredSinceReport)) {
      return Long.MAX_VALUE;
    }
    long now = clock.getAsLong();
    if (now < reportFromNanos) {
      return reportFromNanos;
    }
    reportFromNanos =
        Math.max(reportFromNanos, now - (REPORTS_AT_ONCE - 1) * REPORT_INTERVAL_NANOS)
            + REPORT_INTERVAL_NANOS;
    reported = current;
    isAnsweredSinceReport = false;
    cause.ifPresentOrElse(this::hasTrouble, this::hasNoTrouble);
    return Long.MAX_VALUE;
  }

  private void make(Call call) {
    request(() -> outcome(call), noThread -> failed(call, noThread));
  }

  @Override
  void forgetRequests() {
    isUnansweredSinceError = true;
    session.forgetCalls();
  }

  /** Whatever happens, the session has to hear of it, or it would wait for ever. */
  private Runnable outcome(Call call) {
    try {
      Answer answer = call.make(backend);
      return () -> answered(answer);
    } catch (LeaseException | RuntimeException | Error failure) {
      return () -> failed(call, failure);
    }
  }

  private void failed(Call call, Throwable failure) {
    String cause = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    if (failure instanceof LeaseException refusal && refusal.isPermanent()) {
      permanentCause = cause;
    } else if (failure instanceof Error) {
      isUnansweredSinceError = true;
    }
    try (var _ = monitor.enter()) {
      call.failed(clock.getAsLong(), cause);
    }
  }

  private void answered(Answer answer) {
    try (var _ = monitor.enter()) {
      answer.tell(clock.getAsLong());
    }
    isUnansweredSinceError = false;
    isAnsweredSinceReport = true;
  }
}
