package io.election.client.lease;

import io.election.api.lease.Grant;
import io.election.api.lease.Owner;
import io.election.api.named.ElectionName;
import io.election.client.lease.internal.Reservations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Who leads one election, as a server keeps it that only stores it.
 *
 * @param name of the election
 * @param holder who leads; null if nobody does
 * @param token the fencing token of the latest leadership; 0 if there was none
 * @param ttl the holder's: how long the others wait while nothing is written
 * @param wanted the {@linkplain Owner#name name} of who is to lead; empty if it does not matter
 */
public record LeaseRecord(
    String name, @Nullable Owner holder, long token, Duration ttl, String wanted) {

  /**
   * @throws IllegalArgumentException if no election can have that name
   */
  public LeaseRecord {
    ElectionName.check(name);
  }

  static LeaseRecord unused(String name) {
    return new LeaseRecord(name, null, 0, Duration.ZERO, "");
  }

  LeaseRecord raisedTo(long floor) {
    return new LeaseRecord(name, holder, Math.max(token, floor), ttl, wanted);
  }

  /** The record of a grant while no transfer is asked for. */
  static LeaseRecord of(Grant grant) {
    return new LeaseRecord(grant.name(), grant.owner(), grant.token(), grant.ttl(), "");
  }

  /** G9: undoes an edit that has shortened the ttl. */
  LeaseRecord withTtlOfAtLeast(Duration least) {
    return ttl.compareTo(least) < 0 ? new LeaseRecord(name, holder, token, least, wanted) : this;
  }

  boolean isHeldBy(Grant grant) {
    return token == grant.token() && grant.owner().equals(holder);
  }

  boolean isWantedBy(@Nullable Owner owner) {
    String target = Reservations.target(wanted);
    return target.isEmpty() || owner != null && target.equals(owner.name());
  }

  LeaseRecord released() {
    return new LeaseRecord(name, null, token, ttl, wanted);
  }

  /**
   * A transfer to the holder would reserve the name after its release, so it counts only if it
   * replaces another transfer.
   */
  LeaseRecord wantedBy(String candidate) {
    boolean leadsAlready = wanted.isEmpty() && holder != null && holder.name().equals(candidate);
    return leadsAlready ? this : new LeaseRecord(name, holder, token, ttl, candidate);
  }
}
