package io.election.engine.named;

import io.election.api.named.NamedResponse;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The memory that a leader's names and sessions take, and whether more of them fit (rule N20).
 *
 * <p>The sizes include the copies that a hand-over makes, and an unread event for each name. So a
 * leader admits twice the memory that it may use, but then ships no table. A third share is for
 * holders: they keep their names under a new leader, even if wishes of others arrive first.
 */
final class Footprint {

  /** A session without its texts. */
  static final int SESSION_BYTES = 1_200;

  /** A name that a session leads or wants, with one event about it, without its text. */
  private static final int NAME_BYTES = 640;

  /** A letter of a text, as {@link WordWriter} writes it. */
  private static final int LETTER_BYTES = 8;

  /** The collections of a session do not shrink: this part of its largest size stays taken. */
  private static final int KEPT_PART = 32;

  private final long limit;
  private long bytes;

  Footprint(long limit) {
    this.limit = limit;
  }

  static long ofName(String name) {
    return NAME_BYTES + ofText(name);
  }

  private static long ofText(String text) {
    return (long) LETTER_BYTES * WordWriter.length(text);
  }

  /** Counts a session from now on, with all that it has and gets. */
  void open(Session session) {
    Share share = session.share;
    share.own =
        SESSION_BYTES
            + ofText(session.principal)
            + ofText(session.client.name())
            + ofText(session.client.address())
            + ofText(session.instance);
    share.footprint = this;
    share.update();
  }

  boolean hasRoom(long more) {
    return (bytes + more) / 2 <= limit;
  }

  boolean hasRoomForHolders(long more) {
    return (bytes + more) / 3 <= limit;
  }

  /** The allowance of an eighth is for revoked names and the last session. */
  boolean hasRoomToShip() {
    return bytes - bytes / 8 <= limit;
  }

  double usage() {
    return (double) bytes / 2 / limit;
  }

  NamedResponse refusal() {
    return new NamedResponse.Refused(
        NamedResponse.Reason.LIMIT,
        String.format(
            Locale.ROOT,
            "names and sessions would take more than %d KiB, the limit for the leader's heap; give"
                + " the nodes a larger heap (-Xmx)",
            limit / 1024 * 2),
        0,
        0);
  }

  /** The part of one session. */
  static final class Share {

    private @Nullable Footprint footprint;
    private long own;
    private long names;
    private long events;
    private long largest;
    private long counted;

    void addName(String name) {
      names += ofName(name);
      update();
    }

    void removeName(String name) {
      names -= ofName(name);
      update();
    }

    void addEvent(String name) {
      events += ofName(name);
      update();
    }

    void removeEvent(String name) {
      events -= ofName(name);
      update();
    }

    /** The session is gone. Closing twice does no harm. */
    void close() {
      if (footprint != null) {
        footprint.bytes -= counted;
        footprint = null;
      }
    }

    private void update() {
      if (footprint != null) {
        largest = Math.max(largest, Math.max(names, events));
        long now = own + Math.max(Math.max(names, events), largest / KEPT_PART);
        footprint.bytes += now - counted;
        counted = now;
      }
    }
  }
}
