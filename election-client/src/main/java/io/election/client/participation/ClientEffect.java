package io.election.client.participation;

import io.election.api.LossReason;

/**
 * Something that the driver of a {@link ClientStates} has to do, in order.
 *
 * @param <E> the application's handle of one election
 */
public sealed interface ClientEffect<E> {

  /** A leadership has begun: tell the listeners and start the tasks. */
  record Began<E>(E election, long token) implements ClientEffect<E> {}

  /**
   * A leadership has ended: tell the listeners, interrupt the tasks, and call {@link
   * ClientStates#workStopped} when its work has stopped.
   */
  record Ended<E>(E election, long token, LossReason reason) implements ClientEffect<E> {}

  /** The lease is renewed until the work has stopped, at most until the deadline. */
  record DrainBegan<E>(E election, long deadlineNanos) implements ClientEffect<E> {}

  /** K16: the drain has no deadline any more, unless another {@link DrainBegan} follows. */
  record DeadlineLifted<E>(E election) implements ClientEffect<E> {}

  /**
   * The lease is no longer kept for the work.
   *
   * @param isTimedOut whether the deadline has passed while the work still runs
   */
  record DrainEnded<E>(E election, boolean isTimedOut) implements ClientEffect<E> {}

  /** This election will never lead again: end its waits and its tasks. */
  record Left<E>(E election) implements ClientEffect<E> {}

  /** The server refuses this election for now. The client asks again later. */
  record Refused<E>(E election, String reason) implements ClientEffect<E> {}

  /** The client gives this name up for a while, because its renewals keep coming late. */
  record TooSlow<E>(E election) implements ClientEffect<E> {}

  /** The client offers this name to others, because it cannot do its work. */
  record Offered<E>(E election, String cause) implements ClientEffect<E> {}

  /** K16: the leader cannot do its work again, and its next offer is due after this time. */
  record OfferPostponed<E>(E election, String cause, long nanos) implements ClientEffect<E> {}

  /** Ask the server for the holder, and call {@link ClientStates#sawHolder} if there is one. */
  record LookUp<E>(E election) implements ClientEffect<E> {}

  /** O10: the elections that {@link ClientStates#beginClose} has left are drained. */
  record OnlyLocksLeft<E>() implements ClientEffect<E> {}

  /** The client is closed and keeps no lease for any work: the session may end. */
  record Closed<E>() implements ClientEffect<E> {}
}
