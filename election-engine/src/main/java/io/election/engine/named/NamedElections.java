package io.election.engine.named;

import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Numbered;
import io.election.engine.Mandate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The named elections of a cluster, as a function from inputs and time to effects (rule S1). The
 * leader decides them alone and in memory: nothing is replicated and nothing written, for when it
 * dies the holders tell its successor (rules N12 to N15).
 *
 * <p>Where to find a rule: who may decide (N1, N18, N25) here; sessions (N3, N6, N22, N23) in
 * {@link SessionRule}, what they say (N7, N10) in {@link OperationRule}, who leads next (N11, N13,
 * N19) in {@link GrantRule}, holders of an earlier leader (N12 to N16) in {@link InheritanceRule}
 * and (N26, N27) {@link GracePeriod}, what one leader tells the next (N17) in {@link Shipment},
 * {@link Table} and (N24) {@link Deadlines}, pages of events (N21) in {@link Session}, the longest
 * lease (N4) in {@link TtlRule}; limits (N20) where what they limit grows. What a client has to
 * keep to is the client's own.
 *
 * <p>Not safe for use by several threads: the one that feeds the election feeds this too, with the
 * same time.
 */
public final class NamedElections {

  private static final NamedResponse NOT_LEADING =
      new NamedResponse.Refused(
          Reason.NOT_LEADING, "this node does not lead the cluster; ask the one that does", 0, 0);

  private final NamedSettings settings;
  private @Nullable Office office;

  /** What the heir is told, once this node hands over. */
  private @Nullable Shipment shipment;

  /** N18: nothing more is decided in this term and before. */
  private long closedTerm;

  /** N25: the sessions of the closed term, kept until the next leader is known. */
  private @Nullable Office paused;

  public NamedElections(NamedSettings settings) {
    this.settings = settings;
  }

  /**
   * Takes one input in.
   *
   * @param nowNanos the time of this step, by the clock of the election
   * @param mandate as what this node leads; null if it does not
   * @return what is to be done, in this order
   */
  public List<NamedEffect> step(long nowNanos, @Nullable Mandate mandate, NamedInput input) {
    List<NamedEffect> effects = new ArrayList<>();
    Office present = officeAt(nowNanos, mandate, input, effects);
    switch (input) {
      case NamedInput.TableWanted wish -> ship(present, wish, effects);
      case NamedInput.OtherLeaderKnown _ -> paused = null;
      case NamedInput.Asked asked when present != null -> {
        present.hear(asked);
        effects.addAll(present.finishStep());
      }
      case NamedInput.Asked asked ->
          effects.add(new NamedEffect.Answer(asked.exchange(), NOT_LEADING));
      case NamedInput.MemberAdded _ -> {
        if (present != null) {
          present.endPolls();
          effects.addAll(present.finishStep());
        }
      }
      case NamedInput.TableInherited _, NamedInput.WakeUp _ -> {
        if (present != null) {
          present.act();
          effects.addAll(present.finishStep());
        }
      }
    }
    return effects;
  }

  /** N1: who may decide at this instant; null if this node may not. */
  private @Nullable Office officeAt(
      long nowNanos, @Nullable Mandate mandate, NamedInput input, List<NamedEffect> effects) {
    Mandate valid = mandate != null && nowNanos < mandate.untilNanos() ? mandate : null;
    if (office != null && (valid == null || valid.term() != office.reign.term)) {
      close(office, effects);
    }
    if (valid == null) {
      shipment = null;
      return null;
    }
    if (valid.term() <= closedTerm || valid.term() >= Numbered.FIRST_TERM_BEYOND) {
      return null;
    }
    Office present = office == null ? open(valid, input, effects) : office;
    present.reign.advanceTo(nowNanos, valid);
    if (!(input instanceof NamedInput.Asked)) {
      try {
        // Who hands over at once has to know all that it passes on.
        present.reign.readTable(
            input instanceof NamedInput.TableWanted
                ? Long.MAX_VALUE
                : settings.limits().namesAStep());
      } catch (IllegalArgumentException unreadable) {
        // Nothing was decided yet, so it can begin again as after a crash.
        effects.add(dropped(unreadable));
        present.close(NOT_LEADING);
        effects.addAll(present.reign.takeEffects());
        present = new Office(settings, valid, null);
        present.reign.advanceTo(nowNanos, valid);
      }
    }
    if (office != present && present.reign.inherits()) {
      effects.add(new NamedEffect.GrantsDelayed(present.reign.inheritsForMillis()));
    }
    office = present;
    return present;
  }

  /** N17: a table that is not complete counts for nothing. */
  private Office open(Mandate mandate, NamedInput input, List<NamedEffect> effects) {
    shipment = null;
    Office own = paused;
    paused = null;
    if (own != null && own.reign.directlyPrecedes(mandate)) {
      own.resume(mandate.term());
      return own;
    }
    if (input instanceof NamedInput.TableInherited table) {
      try {
        return new Office(settings, mandate, Table.read(table.parts()));
      } catch (IllegalArgumentException unreadable) {
        effects.add(dropped(unreadable));
      }
    }
    return new Office(settings, mandate, null);
  }

  private static NamedEffect dropped(IllegalArgumentException cause) {
    return new NamedEffect.TableDropped(String.valueOf(cause.getMessage()));
  }

  /** N18: for good, as far as this term goes. */
  private void close(Office closed, List<NamedEffect> effects) {
    closed.close(NOT_LEADING);
    effects.addAll(closed.reign.takeEffects());
    closedTerm = closed.reign.term;
    paused = closed;
    office = null;
  }

  /** N17: when the last word is written, nothing is decided any more. */
  private void ship(
      @Nullable Office present, NamedInput.TableWanted wish, List<NamedEffect> effects) {
    if (present != null && wish.isFirst()) {
      // N20: without a table, the heir waits for the holders as after a crash.
      shipment = present.reign.footprint.hasRoomToShip() ? new Shipment(present.reign) : null;
      if (shipment == null) {
        effects.add(
            new NamedEffect.Warning(
                "the heap is too small to hand over all names, so holders must reassert them; raise -Xmx"));
      }
    }
    NamedEffect part =
        shipment == null
            ? new NamedEffect.TableWritten("", true)
            : shipment.next(wish.workHasStopped());
    if (present != null && shipment != null && shipment.isClosed()) {
      close(present, effects);
    }
    effects.add(part);
  }

  /**
   * Whether it is to be stepped when the election was. A cluster that does not use named elections
   * is spared that.
   */
  public boolean isConcernedBy(@Nullable Mandate mandate) {
    return shipment != null
        || office != null && office.isBusy()
        || mandate != null && mandate.inheritedLeaseCapMillis() > 0;
  }

  /** The longest lease that a client can get. */
  public long longestTtlMillis() {
    return settings.longestTtl().toMillis();
  }

  /** How many clients take part; 0 where this node does not decide. */
  public int sessions() {
    return office == null ? 0 : office.reign.sessions.size();
  }

  /** How many names somebody leads or wants; 0 where this node does not decide. */
  public int names() {
    return office == null ? 0 : office.reign.elections.size();
  }

  /** How many holders have tickets of an earlier shared secret. It looks at every session. */
  public int holdersOfEarlierSecrets() {
    return office == null
        ? 0
        : office.reign.tickets.countOfEarlierSecrets(office.reign.sessions.values());
  }

  /** The shortest ttl of a holder; the longest time if there is none. It looks at every session. */
  public long shortestTtlNanos() {
    return office == null
        ? Long.MAX_VALUE
        : office.reign.sessions.values().stream()
            .filter(session -> !session.leads.isEmpty())
            .mapToLong(session -> session.ttlNanos)
            .min()
            .orElse(Long.MAX_VALUE);
  }

  /** The used share of the memory for names and sessions; 0 where this node does not decide. */
  public double memoryUsage() {
    return office == null ? 0 : office.reign.footprint.usage();
  }

  /** N13: until when nothing is granted; the earliest time where this node does not decide. */
  public long inheritsUntilNanos() {
    return office == null ? Long.MIN_VALUE : office.reign.grace.endNanos();
  }

  /** When it is to be stepped, whatever arrives until then. */
  public long wakeUpAtNanos() {
    return office == null ? Long.MAX_VALUE : office.nextNanos();
  }
}
