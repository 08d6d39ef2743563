package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LockBusyException;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.QuietElection;
import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a call does not run. This class alone decides whether such a call is skipped,
 * returns false or throws (rule O6).
 *
 * @param message names no host and no process, since an application may show it to a visitor
 * @param isBusy whether the wait for other work is over. Only then may a lock's call be skipped
 */
public record CallDenial(String message, @Nullable Leader holder, Reason reason, boolean isBusy) {
  static final String HERE = " runs on this replica";

  /** Causes may form a circle. */
  private static final int MOST_CAUSES = 32;

  /** Returns a denial that must not be taken for a skip. */
  static CallDenial of(String description, String cause, Reason reason) {
    return new CallDenial(description + " does not run: " + cause, null, reason, false);
  }

  static CallDenial busy(String description, String cause, @Nullable Leader holder) {
    return new CallDenial(description + " does not run: " + cause, holder, Reason.BUSY, true);
  }

  /** Returns why a call has not got its lock. */
  public static Optional<CallDenial> of(GuardedCall call) {
    return call.lease instanceof CallLease.None none
        ? Optional.of(none.denial())
        : Optional.empty();
  }

  /**
   * Returns the denial of a method whose replica does not lead.
   *
   * @param name that of the election; empty for the default election
   * @param absence why the application does not campaign; null if it does
   */
  public static CallDenial ofFollower(GuardedCall call, String name, @Nullable Reason absence) {
    Election election = Objects.requireNonNull(call.election);
    Leader leader = QuietElection.lastSeenLeader(election).orElse(null);
    if (call.lease instanceof ClaimedRun run) {
      // Its replica may well lead.
      String ended = call.description + " does not run: " + run.describeLoss();
      return new CallDenial(ended, leader, Reason.LEASE_LOST, false);
    }
    String message =
        String.format(
            Locale.ROOT,
            "%s is for the leader%s only: this %s does not lead, %s",
            call.description,
            name.isEmpty() ? "" : " of " + name,
            name.isEmpty() ? "node" : "application",
            leader != null
                ? inWords(leader, name)
                : absence == Reason.STOPPING
                    ? "since it is stopping"
                    : "and knows nobody who does");
    return new CallDenial(message, leader, reasonOfFollower(call, leader, absence), false);
  }

  private static Reason reasonOfFollower(
      GuardedCall call, @Nullable Leader leader, @Nullable Reason absence) {
    if (call.isInner()) {
      return Reason.LEASE_LOST;
    } else if (absence != null) {
      return absence;
    }
    // An election that has not started, or a fake one, has no server that could fail.
    return leader == null && call.awaitedBy != null ? Reason.OUTAGE : Reason.FOLLOWER;
  }

  /** A member has a number. Another replica's name is usually its host and its process id. */
  private static String inWords(Leader leader, String name) {
    boolean isMember = name.isEmpty() && leader.id().chars().allMatch(Character::isDigit);
    return (isMember ? "node " + leader.id() : "another replica")
        + " does, in term "
        + leader.term();
  }

  /** Returns the end of a line in the log, which may name the holder, as a message must not. */
  public static String naming(@Nullable Leader holder) {
    return holder == null ? "" : " (the holder is " + holder.id() + ")";
  }

  /**
   * Returns whether a method that allows skips may skip this call. For a lock, it logs each skip.
   */
  public static boolean skips(GuardedCall call) {
    CallDenial denial = of(call).orElse(null);
    if (isPartOfWork(call) || (denial != null && !denial.isBusy)) {
      return false;
    } else if (denial != null) {
      QueuedLogger.create().log(Level.WARNING, denial.warning());
    }
    return true;
  }

  /** Returns false for an exclusive task whose name is busy, even inside other work, or throws. */
  static boolean answerToTask(GuardedCall call) {
    CallDenial denial =
        of(call)
            .orElseGet(
                () ->
                    of(
                        call.description,
                        "the call around it has lost its lease",
                        Reason.LEASE_LOST));
    if (denial.isBusy) {
      return false;
    }
    throw denial.failure();
  }

  /** J13: work that has begun must not take a skip for a result. */
  private static boolean isPartOfWork(GuardedCall call) {
    return call.lease instanceof ClaimedRun
        || call.isInner()
        || (call.lease instanceof CallLease.None none && none.hasCaller())
        || CallNesting.findInThisThread(CallDenial::needsInnerCalls).isPresent();
  }

  /** Work under a lock runs on any replica, so that need not lead the election of an inner call. */
  private static boolean needsInnerCalls(GuardedCall call) {
    return call.lease instanceof CallLease.OfDelivery
        || call.forbidsInnerSkips
        || (call.election != null && NameLock.onDemand(call.election) != null);
  }

  /** Returns the refusal among the causes of a failure, since each transaction manager wraps it. */
  public static @Nullable NotLeaderException refusalIn(@Nullable Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++, cause = cause.getCause()) {
      if (cause instanceof NotLeaderException refusal) {
        return refusal;
      }
    }
    return null;
  }

  /** Returns the exception for the caller. */
  public NotLeaderException failure() {
    return reason == Reason.BUSY
        ? new LockBusyException(message, holder)
        : new NotLeaderException(message, holder, reason);
  }

  private String warning() {
    return message.endsWith(HERE)
        ? message
            + "; if the call is a part of that work, pass it through LeaderCall.run or include"
        : message + naming(holder);
  }
}
