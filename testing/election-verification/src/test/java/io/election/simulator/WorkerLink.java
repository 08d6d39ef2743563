package io.election.simulator;

import io.election.client.participation.Leases;
import io.election.client.partition.HolderList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The real session of one simulated worker process, and its way to the server. */
interface WorkerLink {

  Leases session();

  /** The token by which the session holds this name now; 0 if it does not. */
  long heldToken(String name);

  /** See {@link io.election.client.partition.Candidacies#seenVersion}. */
  default String seenVersion(String name) {
    return "";
  }

  /** Sends what is due, and returns when more is, by the worker's clock. */
  long exchange();

  /** Lists the holders. The asker is called once and later, with null if that has failed. */
  void list(String prefix, Consumer<@Nullable HolderList> asker);

  /** The process has drained. Returns whether it has told the server, and can end. */
  boolean end();
}
