package io.election.api.internal;

import java.util.concurrent.CompletionStage;

/** A group of partitions that tells its meters when to go. */
public interface ClosingGroup {

  /** Completes when the application closes the group. */
  CompletionStage<Void> closed();
}
