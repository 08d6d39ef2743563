/**
 * Keeps leases on a server that only stores records. An engine for such a server implements {@link
 * LeaseRecords}, and wraps it in a {@link RecordBackend}. {@code LeaseSession} is internal.
 */
@NullMarked
package io.election.client.lease;

import org.jspecify.annotations.NullMarked;
