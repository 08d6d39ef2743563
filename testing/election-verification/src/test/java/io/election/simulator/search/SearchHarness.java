package io.election.simulator.search;

import java.util.concurrent.Callable;

/** A search, to be run in the world of a mutant. */
final class SearchHarness implements Callable<String> {

  private final String world;

  /**
   * @param world {@code lost directory}, {@code twin}, {@code no crash} or {@code usual}
   */
  SearchHarness(String world) {
    this.world = world;
  }

  /** The rule that is broken and the way there; what was searched if none is. */
  @Override
  public String call() {
    return switch (world) {
      case "lost directory" -> new Search(Bounds.LOST_DIRECTORY).run().toString();
      case "twin" -> new TwinSearch().run().toString();
      case "no crash" -> new Search(Bounds.NO_CRASH).run().toString();
      default -> new Search(Bounds.DEFAULT).run().toString();
    };
  }
}
