package io.election.engine;

import io.election.api.Configuration;
import io.election.api.store.PersistentState;
import io.election.api.transport.Incarnation;
import io.election.api.transport.Sender;
import org.jspecify.annotations.Nullable;

/**
 * What a node starts with.
 *
 * @param state its record, in which this start is counted. The caller syncs it before the node says
 *     its first word (rule D11)
 * @param quietNanos for how long the node helps nobody to lead, since it may have promised that
 *     (rules D8, D10)
 * @param founding when it may found a cluster, if its record has no birth
 * @param supersession what it remembers beside the record (rule B2); null if nothing
 * @param firstDirectory what it remembers beside its directory (rule B8); null if nothing
 */
public record RestoredState(
    PersistentState state,
    long quietNanos,
    Founding founding,
    @Nullable Supersession supersession,
    @Nullable FirstDirectory firstDirectory) {

  /** A node that listens before it founds a cluster, and whose cluster is not superseded. */
  public RestoredState(PersistentState state, long quietNanos) {
    this(state, quietNanos, Founding.AFTER_LISTENING, null, null);
  }

  /** The same with what its settings and the file beside its record say. */
  public RestoredState with(Founding allowed, @Nullable Supersession remembered) {
    return new RestoredState(state, quietNanos, allowed, remembered, firstDirectory);
  }

  /** Returns the same with what the file beside its directory says. */
  public RestoredState with(@Nullable FirstDirectory remembered) {
    return new RestoredState(state, quietNanos, founding, supersession, remembered);
  }

  /** B1: whether this node could found a cluster by its own vote, and listens before it does. */
  public boolean listensAlone(int nodeId) {
    return founding == Founding.AFTER_LISTENING
        && state.configuration().birth() == 0
        && Membership.of(nodeId, state.configuration()).isAlone();
  }

  /**
   * A node without a record: it is new, or has lost its memory, and cannot tell (rule D10).
   *
   * @param directory a random number for its data directory
   * @param configuration who the members are
   */
  public static RestoredState first(long directory, Configuration configuration, Timings timings) {
    return new RestoredState(
        readyToPromise(PersistentState.firstStart(directory, configuration), timings),
        timings.timeoutMinNanos());
  }

  /** A node that has a record. */
  public static RestoredState again(PersistentState remembered, Timings timings) {
    long promisedNanos = remembered.promiseCapMillis() * 1_000_000;
    return new RestoredState(
        readyToPromise(remembered.nextStart(), timings),
        Math.max(promisedNanos, timings.timeoutMinNanos()));
  }

  /**
   * The record is written anyway, so it may cover what members of the same timings will ask for:
   * then the first heartbeat waits for no write of its own (rule D3).
   */
  private static PersistentState readyToPromise(PersistentState state, Timings timings) {
    long usual = PromiseCap.millisFor(timings.promisedNanos(timings.askedNanos()));
    return state.withPromiseCap(Math.max(usual, state.promiseCapMillis()));
  }

  /**
   * How the process that starts with this signs its messages.
   *
   * @param nonce a random number of this process's own
   */
  public Sender sender(String clusterId, int nodeId, long nonce) {
    return new Sender(
        clusterId,
        Sender.CURRENT_PROTOCOL_VERSION,
        nodeId,
        new Incarnation(state.directory(), state.starts(), nonce),
        state.configuration());
  }
}
