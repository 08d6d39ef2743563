package io.election.api.internal;

import io.election.api.Election;
import java.util.function.Consumer;

/** Lets a framework follow a name in an annotation when the application leaves and enters it. */
public interface ReenterableElections {

  /** Enters a name, and passes its election on: now, and each time that it is entered again. */
  void follow(String name, Consumer<Election> entered);

  /**
   * Enters a name, whose election stays this object from now on. Its tasks and listeners still end
   * when the name is left.
   */
  Election pin(String name);
}
