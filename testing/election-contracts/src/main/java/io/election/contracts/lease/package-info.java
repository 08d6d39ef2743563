/**
 * Tests that a {@link io.election.api.lease.LeaseBackend} must pass. Extend {@link
 * io.election.contracts.lease.LeaseBackendContract} and {@link
 * io.election.contracts.lease.GoodGuestContract}.
 */
@NullMarked
package io.election.contracts.lease;

import org.jspecify.annotations.NullMarked;
