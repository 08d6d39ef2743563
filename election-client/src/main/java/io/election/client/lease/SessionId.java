package io.election.client.lease;

import io.election.api.lease.Owner;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One session of a process, and its format in records (rule G15). A process has one session record,
 * whose token is the number of its present session. A name is attached to a session by a suffix of
 * its holder's instance.
 */
record SessionId(String instance, long number) {

  /** A process begins a new session, and so rewrites its names, after this many ttls. */
  static final int LIFE_IN_TTLS = 12;

  /**
   * G17: earlier versions know no sessions, and wait for the ttl in the record. It covers the life
   * of a session on a clock of half the speed, and the last lease. This factor is a stored format.
   */
  private static final int TTL_FACTOR = 25;

  private static final String NAME_PREFIX = "election-session-";
  private static final String SEPARATOR = "#session-";
  private static final Pattern INSTANCE = Pattern.compile("[\\w-]{1,64}");
  private static final Pattern ATTACHED =
      Pattern.compile("(" + INSTANCE.pattern() + ")" + SEPARATOR + "(\\d{1,18})");

  /** Marks the end, so that an operator who clears all holders does not end a session. */
  private static final String ENDED = "(ended)";

  static boolean isPossibleFor(Owner owner) {
    return INSTANCE.matcher(owner.instance()).matches();
  }

  static String recordName(String instance) {
    return NAME_PREFIX + instance;
  }

  String recordName() {
    return recordName(instance);
  }

  /** The session to which this record is attached. */
  static Optional<SessionId> of(LeaseRecord record) {
    Owner holder = record.holder();
    if (holder == null || !holder.instance().contains(SEPARATOR)) {
      return Optional.empty();
    }
    Matcher parts = ATTACHED.matcher(holder.instance());
    return parts.matches()
        ? Optional.of(new SessionId(parts.group(1), Long.parseLong(parts.group(2))))
        : Optional.empty();
  }

  static Duration storedTtl(Duration ttl) {
    return ttl.multipliedBy(TTL_FACTOR);
  }

  LeaseRecord attach(LeaseRecord plain) {
    return with(plain, instance + SEPARATOR + number, storedTtl(plain.ttl()));
  }

  LeaseRecord detach(LeaseRecord attached) {
    return with(attached, instance, Duration.ofMillis(attached.ttl().toMillis() / TTL_FACTOR));
  }

  private static LeaseRecord with(LeaseRecord record, String instance, Duration ttl) {
    Owner holder = Objects.requireNonNull(record.holder());
    return new LeaseRecord(
        record.name(),
        new Owner(holder.name(), holder.address(), instance),
        record.token(),
        ttl,
        record.wanted());
  }

  /** The session record that says that all leases of this session and earlier ones are over. */
  LeaseRecord ended() {
    return new LeaseRecord(recordName(), null, number, Duration.ZERO, ENDED);
  }

  boolean isEndedBy(LeaseRecord session) {
    return session.holder() == null && session.wanted().equals(ENDED) && session.token() >= number;
  }
}
