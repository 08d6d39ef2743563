package io.election.engine;

/** {@code election.timings=fixed}: what is configured, whatever happens. */
record FixedPace(Timings timings) implements Pace {

  @Override
  public long lengthNanos(int member, long nowNanos) {
    return timings.askedNanos();
  }

  @Override
  public long spreadNanos() {
    return timings.spreadNanos();
  }

  @Override
  public long intervalNanos() {
    return timings.heartbeatNanos();
  }

  @Override
  public long leaseNanos() {
    return timings.leaseNanos();
  }
}
