package io.election.contracts.lease;

import io.election.api.lease.JobStore;
import io.election.tasks.internal.MemoryJobStore;

class MemoryJobStoreTest extends JobStoreContract {

  private final MemoryJobStore store = new MemoryJobStore();

  @Override
  protected JobStore newStore() {
    return store;
  }

  @Override
  protected void delete(String id) {
    store.edit(records -> records.remove(id));
  }

  @Override
  protected void damage(String id) {
    store.edit(records -> records.put(id, new JobStore.Damaged("a test damaged it")));
  }

  @Override
  protected boolean hasJobData() {
    return store.edit(records -> !records.isEmpty());
  }
}
