package io.election.member.internal.loop;

import io.election.api.Configuration;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.named.ElectionName;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.Refusal;
import io.election.engine.Effect;
import io.election.engine.named.NamedEffect;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the operator reads: one line a change, a repeated cause once (rule E2). Used by the loop's
 * thread alone, but for {@link #refused}, {@link #refusedBy} and {@link #unanswered}, which any may
 * call.
 */
final class ElectionLog {

  /** What strangers say of themselves is in the message: there is no end to that. */
  private static final int MOST_REFUSALS_TOLD = 100;

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  private final Logger log;
  private final int nodeId;
  private final Addresses addresses;
  private final Set<String> toldRefusals = ConcurrentHashMap.newKeySet();
  private @Nullable Impediment impediment;

  ElectionLog(int nodeId, Addresses addresses, Logger log) {
    this.log = log;
    this.nodeId = nodeId;
    this.addresses = addresses;
  }

  void leaderKnown(Effect.LeaderKnown change) {
    Integer leader = change.leaderId();
    if (leader == null) {
      info(
          String.format(
              Locale.ROOT, "nobody leads in term %d: %s", change.term(), change.reason()));
    } else if (leader == nodeId) {
      info(
          String.format(
              Locale.ROOT, "this node leads in term %d: %s", change.term(), change.reason()));
    } else {
      info(
          String.format(
              Locale.ROOT,
              "node %d at %s leads in term %d: %s",
              leader,
              addresses.of(leader).address(),
              change.term(),
              change.reason()));
    }
  }

  void voteDecided(Effect.VoteDecided vote) {
    log.log(
        Level.DEBUG,
        () ->
            prefixed(
                String.format(
                    Locale.ROOT,
                    "%s its %s to %s in term %d (%s): %s",
                    vote.reason().grants() ? "grants" : "denies",
                    vote.preVote() ? "pre-vote" : "vote",
                    vote.candidate() == nodeId ? "itself" : "node " + vote.candidate(),
                    vote.term(),
                    vote.reason(),
                    vote.reason().inWords())));
  }

  void membersKnown(Configuration configuration) {
    StringJoiner ids = new StringJoiner(", ");
    StringJoiner kinds = new StringJoiner(", ", " (", ")").setEmptyValue("");
    for (Member member : configuration.members()) {
      ids.add(String.valueOf(member.id()));
      if (member.kind() != Member.Kind.VOTER) {
        kinds.add("node " + member.id() + " is a " + member.kind().name().toLowerCase(Locale.ROOT));
      }
    }
    info(
        "the members are "
            + ids
            + kinds
            + (configuration.settled() ? "" : ", once a majority has that on disk"));
  }

  /** What keeps this node from taking part, and that it does so no more: once each. */
  void impediment(@Nullable Impediment now) {
    if (now != null && (impediment == null || now.kind() != impediment.kind())) {
      log.log(levelOf(now.kind()), prefixed(now.inWords()));
    } else if (now == null && impediment != null) {
      info(impediment.kind().whenOver());
    }
    impediment = now;
  }

  /** E2: an error is what a person must mend. */
  private static Level levelOf(Impediment.Kind kind) {
    return switch (kind) {
      case LEARNING, NOT_FOUNDED -> Level.INFO;
      case NO_MEMBER, OTHER_DIRECTORY, NO_STABLE_LEADER -> Level.WARNING;
      case TOLD_TO_STOP, STORE, STALL, OTHER_MEMBERS, NO_MAJORITY, ENGINE, SUPERSEDED ->
          Level.ERROR;
    };
  }

  /** This node refused somebody. */
  void refused(Refusal refusal) {
    if (refusal.reason() != Refusal.Reason.UNAVAILABLE) {
      once("refused a message: " + refusal.detail());
    }
  }

  /** Somebody refused this node. */
  void refusedBy(Member peer, Refusal refusal) {
    if (refusal.reason() != Refusal.Reason.UNAVAILABLE) {
      once(
          String.format(
              Locale.ROOT,
              "node %d at %s refuses this node: %s",
              peer.id(),
              peer.address(),
              refusal.detail()));
    }
  }

  /** N16: no honest client does that. */
  void conflict(NamedEffect.Conflict conflict) {
    log.log(
        Level.ERROR,
        prefixed(
            String.format(
                Locale.ROOT,
                "two clients claim '%s'; the one with token %d keeps it, and the one with token %d must stop. Check how they count their leases",
                ElectionName.shown(conflict.name()),
                conflict.kept(),
                conflict.lost())));
  }

  void grantsDelayed(long millis) {
    info(
        "no name is granted for " + millis + " ms, until the leases of earlier terms have expired");
  }

  void namedWarning(String text) {
    log.log(Level.WARNING, prefixed(text));
  }

  void tableDropped(String cause) {
    log.log(
        Level.WARNING,
        prefixed(
            "dropped the last leader's table of named elections, so holders must reassert their names: "
                + cause));
  }

  void unanswered(Member peer, PeerRequest request, Throwable failure) {
    log.log(
        Level.DEBUG,
        () ->
            prefixed(
                String.format(
                    Locale.ROOT,
                    "no answer from node %d to %s: %s",
                    peer.id(),
                    request.getClass().getSimpleName(),
                    failure)));
  }

  void broken(Throwable failure) {
    log.log(
        Level.ERROR,
        prefixed(
            "the election has stopped because of an internal error; this node neither votes nor leads until"
                + " it is restarted"),
        failure);
  }

  private void once(String message) {
    if (toldRefusals.size() < MOST_REFUSALS_TOLD && toldRefusals.add(message)) {
      log.log(Level.WARNING, prefixed(message));
    }
  }

  private void info(String message) {
    log.log(Level.INFO, prefixed(message));
  }

  private String prefixed(String message) {
    // A peer's words are in some messages: they stay on their line.
    return "node " + nodeId + ": " + CONTROL.matcher(message).replaceAll(" ");
  }
}
