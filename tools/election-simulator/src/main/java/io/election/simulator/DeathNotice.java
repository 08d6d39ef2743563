package io.election.simulator;

import io.election.engine.Heirs;
import org.jspecify.annotations.Nullable;

/** What becomes of what leaders leave to others for the case that they die (rule H5). */
interface DeathNotice {

  /** As if the machine died with the process. */
  DeathNotice NOBODY_TELLS =
      new DeathNotice() {
        @Override
        public void keep(SimulatedNode node, @Nullable Heirs heirs) {}

        @Override
        public void tell(SimulatedNode dead) {}
      };

  /**
   * This is to be told if the node dies, in place of what was before.
   *
   * @param heirs null if there is nothing to be told
   */
  void keep(SimulatedNode node, @Nullable Heirs heirs);

  /** The process of this node is gone. */
  void tell(SimulatedNode dead);
}
