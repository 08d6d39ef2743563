package io.election.test;

import io.election.api.Elections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Named elections that a test decides, each on its own. Of each, this is node 1 of three, as in
 * every {@link FakeElection}.
 *
 * <p>In a {@code @QuarkusTest} it decides {@code @Named} elections and {@code @LeaderOnly("…")}:
 *
 * <pre>{@code
 * @Mock
 * @Singleton
 * public class TestElections extends FakeElections {}
 * }</pre>
 */
public class FakeElections implements Elections {

  private final Map<String, FakeElection> elections = new ConcurrentHashMap<>();

  /** The election of this name, the same one until it is left. */
  @Override
  public FakeElection election(String name) {
    return elections.computeIfAbsent(name, first -> new FakeElection());
  }

  @Override
  public void leave(String name) {
    FakeElection left = elections.remove(name);
    if (left != null) {
      left.stop();
    }
  }
}
