package io.election.tasks.internal.calls;

import org.jspecify.annotations.Nullable;

/**
 * A direct call that has a lock, at one instant.
 *
 * @param hold equal for as long as the call, its siblings or their transaction keep the lock
 * @param token of its grant; 0 if it has lost the name, and excludes only the work of this replica
 * @param sinceNanos when it got the lock, by the client's clock
 * @param thread null unless a thread works in the call or its transaction
 */
public record HoldingCall(
    Object hold,
    String name,
    long token,
    long sinceNanos,
    String description,
    @Nullable Thread thread) {}
