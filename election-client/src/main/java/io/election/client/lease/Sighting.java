package io.election.client.lease;

import io.election.api.Leader;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.internal.ClearedHolder;
import io.election.client.lease.internal.Reservations;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client's knowledge of one name, as it was when the client first saw the present version.
 *
 * @param record null if there is none
 * @param token the highest that was ever seen
 * @param grantTtl the ttl with which that token was first seen; an edit cannot shorten it
 * @param doubt the time in which a former holder may still lead, whatever the record says
 * @param isRenewedBelow whether a holder renews a lower token than the highest
 */
record Sighting(
    String version,
    @Nullable LeaseRecord record,
    long token,
    Duration grantTtl,
    Moment since,
    Wait doubt,
    boolean isRenewedBelow) {

  /** Stands for the version of a record that was just written. No server gives it. */
  static final String WRITTEN_HERE = "written here";

  /**
   * The arrival of an answer.
   *
   * @param order rises with each answer
   * @param outages how many had ended
   */
  record Moment(long nanos, long order, long outages) {}

  /** A span of the client's clock. Its length may exceed the range of nanoseconds. */
  record Wait(long sinceNanos, Duration length) {
    boolean isOver(long nowNanos) {
      return length.isZero() || Duration.ofNanos(nowNanos - sinceNanos).compareTo(length) >= 0;
    }
  }

  static Sighting first(@Nullable Stored stored, Moment now) {
    Wait none = new Wait(now.nanos(), Duration.ZERO);
    if (stored == null) {
      return new Sighting(LeaseRecords.NO_VERSION, null, 0, Duration.ZERO, now, none, false);
    }
    LeaseRecord record = stored.record();
    return new Sighting(stored.version(), record, record.token(), record.ttl(), now, none, false);
  }

  boolean shows(@Nullable Stored stored) {
    return stored == null
        ? record == null
        : version.equals(stored.version()) && stored.record().equals(record);
  }

  /** Returns the knowledge after the record has changed. */
  Sighting then(@Nullable Stored stored, Moment now) {
    Sighting next = first(stored, now);
    boolean isInDoubt = next.hasLost(token) || isEditedTo(next);
    return new Sighting(
        next.version,
        next.record,
        Math.max(token, next.token),
        next.token > token ? next.grantTtl : grantTtl,
        now,
        isInDoubt ? new Wait(now.nanos(), grantTtl) : doubt,
        next.hasLost(token) && next.isHeld() && Objects.equals(record, next.record));
  }

  /** G4, G10: whether the record was deleted, or restored from a backup. */
  boolean hasLost(long highestToken) {
    return (record == null ? 0 : record.token()) < highestToken;
  }

  /** G9: whether the holder has changed in a way that is neither a grant nor a release. */
  boolean isEditedTo(Sighting next) {
    if (record == null
        || next.record == null
        || !isHeld()
        || Objects.equals(record.holder(), next.record.holder())) {
      return false;
    }
    // A release detaches a record from its session, and so restores its ttl.
    boolean isRelease =
        next.record.holder() == null
            && (Reservations.isIn(next.record.wanted())
                || !next.record.ttl().equals(SessionId.storedTtl(record.ttl())));
    return version.equals(next.version) || (next.record.token() == record.token() && !isRelease);
  }

  boolean isHeld() {
    return record != null && record.holder() != null && !ClearedHolder.is(record.holder());
  }

  /** Q1: a holder whose record has not changed for its ttl counts as absent. */
  Optional<Leader> holder(long nowNanos) {
    if (record == null || !isHeld() || isOlderThan(ttl(), nowNanos)) {
      return Optional.empty();
    }
    Owner holder = Objects.requireNonNull(record.holder());
    return Optional.of(new Leader(holder.name(), holder.address(), record.token(), Instant.now()));
  }

  /** The time for which the record has to stay unchanged before a take-over (rule G3). */
  Duration ttl() {
    return record != null && isHeld() && record.ttl().compareTo(grantTtl) > 0
        ? record.ttl()
        : grantTtl;
  }

  boolean isOlderThan(Duration time, long nowNanos) {
    return new Wait(since.nanos(), time).isOver(nowNanos);
  }
}
