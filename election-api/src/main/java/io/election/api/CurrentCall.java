package io.election.api;

import org.jspecify.annotations.Nullable;

/** Holds the state of {@link LeaderCall#current}, since an interface has no private fields. */
final class CurrentCall {

  static final ThreadLocal<@Nullable LeaderCall> OF_THREAD = new ThreadLocal<>();

  private CurrentCall() {}
}
