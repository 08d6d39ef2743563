/**
 * For authors of engines: how leaders are elected by a server that runs anyway, such as a database
 * or Kubernetes. {@link io.election.api.lease.LeaseBackend} is what an engine implements.
 *
 * <p>For applications: {@link BackendElections}, {@link JobHistory}, {@link JobHistoryEvent},
 * {@link JobRecord}.
 */
@NullMarked
package io.election.api.lease;

import org.jspecify.annotations.NullMarked;
