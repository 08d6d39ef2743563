package io.election.api.named;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the leader answers to a {@link NamedRequest}, or a node that does not lead. */
public sealed interface NamedResponse {

  /**
   * A session lives.
   *
   * @param incarnation which life this is; {@link Numbered#term} tells the leader's term
   * @param leaseMillis what an answered request is worth to the client, counted from the moment
   *     before it was sent (rule N2)
   * @param inheritingMillis how long nothing is granted yet, since an earlier leader's holders may
   *     come (rule N13); 0 if nobody is waited for
   * @param claims what became of the operations that came with the attach; null if none came
   * @param extensionMillis each name that the client still holds when this answer arrives is valid
   *     for at least so long, counted from before the attach was sent (rule N26); 0 for no
   *     extension
   */
  record Attached(
      long incarnation,
      long leaseMillis,
      long inheritingMillis,
      @Nullable KeptAlive claims,
      long extensionMillis)
      implements NamedResponse {

    /** An answer that extends no lease. */
    public Attached(
        long incarnation, long leaseMillis, long inheritingMillis, @Nullable KeptAlive claims) {
      this(incarnation, leaseMillis, inheritingMillis, claims, 0);
    }

    /** The answer to an attach without operations. */
    public Attached(long incarnation, long leaseMillis, long inheritingMillis) {
      this(incarnation, leaseMillis, inheritingMillis, null);
    }
  }

  /**
   * The session and all that it leads are renewed.
   *
   * @param applied the number of the last operation that was applied; what comes after it is to be
   *     sent again
   * @param firstEvent the number of the first of {@code events}
   * @param events what was not acknowledged yet, in order; perhaps not all, but always each {@link
   *     SessionEvent.Lost} of a name that is being taken away (rule N21)
   */
  record KeptAlive(long applied, long firstEvent, List<SessionEvent> events)
      implements NamedResponse {}

  /**
   * How a script's candidacy stands.
   *
   * @param term the leader's term
   * @param held what it leads; null if it waits
   * @param leaseMillis how long it leads, counted from the moment before it asked (rule N2); 0 if
   *     it waits
   * @param position how many come before it; 0 if it leads
   * @param holder who leads the name; null if nobody does yet
   */
  record Candidature(
      long term, @Nullable Hold held, long leaseMillis, int position, @Nullable Client holder)
      implements NamedResponse {}

  /** What became of {@link NamedRequest.Detach} or {@link NamedRequest.Resignation}: it is over. */
  record Ended() implements NamedResponse {}

  /**
   * One named election.
   *
   * @param name its name
   * @param state whether somebody leads it
   * @param holder who does; null if nobody is known to
   * @param token by which grant; {@link Numbered#NONE} if nobody is known to
   * @param heldForMillis since when, seen from now
   * @param waiting how many others want it
   */
  record Election(
      String name,
      State state,
      @Nullable Client holder,
      long token,
      long heldForMillis,
      int waiting)
      implements NamedResponse {

    /** Whether somebody leads it. */
    public enum State {
      /** Somebody does. */
      HELD,
      /** Nobody does. */
      FREE,
      /** An earlier leader may have granted it, and its holder may still come (rule N13). */
      UNKNOWN
    }
  }

  /**
   * Some of the named elections.
   *
   * @param elections those that were asked for, in the order of their characters
   * @param names how many there are in the whole cluster
   * @param inheritingMillis how long others may still be missing, since only who led them before
   *     knows of them (rule N13); 0 if none is
   */
  record Elections(List<Election> elections, int names, long inheritingMillis)
      implements NamedResponse {}

  /**
   * Nothing was done.
   *
   * @param reason why
   * @param detail the same in one line for people
   * @param term with {@link Reason#WRONG_TERM} the leader's term; else 0
   * @param retryMillis when to ask again; 0 if that does not depend on time
   */
  record Refused(Reason reason, String detail, long term, long retryMillis)
      implements NamedResponse {}

  /** Why nothing was done. */
  enum Reason {
    /** Another node leads: ask there. If nobody is known to lead, the status is 503. */
    NOT_LEADING(421),
    /** Holders of an earlier leader are waited for, and this is none (rule N13). */
    INHERITING(503),
    /** The session, or this incarnation of it, is over: attach again (rule N6). */
    SESSION_ENDED(409),
    /** What is held is told to the leader of another term (rule N14): repeat, addressed to it. */
    WRONG_TERM(409),
    /** Another live instance goes by this id. */
    ID_IN_USE(409),
    /** A limit is reached; the detail names it (rule N20). */
    LIMIT(429);

    private final int status;

    Reason(int status) {
      this.status = status;
    }

    /** The HTTP status that says it. */
    public int status() {
      return status;
    }
  }
}
