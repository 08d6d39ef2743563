package io.election.jdbc;

import java.time.Duration;

/**
 * The time that each step of a call may take.
 *
 * @param connection for a thread of ours and a connection of the data source
 * @param statement for one statement; then the server is told to cancel it
 * @param network for the driver's socket. It is long, because a socket that closes before the
 *     server has cancelled leaves a waiting session behind
 */
record JdbcTimeouts(Duration connection, Duration statement, Duration network) {

  private static final Duration SHORTEST = Duration.ofMillis(250);
  private static final Duration LONGEST = Duration.ofHours(1);

  static JdbcTimeouts of(Duration ttl) {
    Duration statement = bounded(ttl.dividedBy(8));
    return new JdbcTimeouts(bounded(ttl.dividedBy(2)), statement, statement.multipliedBy(8));
  }

  /** How long a call waits for the pool alone, before it also tries the spare connection. */
  Duration pool() {
    return statement.dividedBy(2);
  }

  private static Duration bounded(Duration time) {
    if (time.compareTo(SHORTEST) < 0) {
      return SHORTEST;
    }
    return time.compareTo(LONGEST) > 0 ? LONGEST : time;
  }
}
