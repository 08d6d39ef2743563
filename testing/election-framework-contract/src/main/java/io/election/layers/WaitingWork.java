package io.election.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.WaitAtMost;
import java.util.List;

/**
 * Methods that state a wait, in any framework. The application has a bean of this class, and gives
 * {@link #LASTING} a lasting leader at its start.
 */
public class WaitingWork {
  /** The name of an election that is no lock. */
  public static final String LASTING = "injected";

  private static final String WARNING = " takes no lock and ignores its @WaitAtMost, because ";

  @WaitAtMost("1s")
  public void unguarded() {}

  @LeaderOnly
  @WaitAtMost("1s")
  public void unnamed() {}

  @LeaderOnly(LASTING)
  @WaitAtMost("1s")
  public void lasting() {}

  @LeaderOnly("stock")
  @WaitAtMost("1s")
  public void sell() {}

  @LeaderOnly("stock")
  public void withoutWait() {}

  /** Checks the log of a start with {@code election.campaign=on-demand}. */
  public static void assertWarningsOnDemand(List<String> log) {
    assertThat(warnings(log))
        .containsExactly(
            "lasting(): the application also uses injected as an election with a lasting leader; give the lock a name of its own",
            "unguarded(): it is not @Exclusive; add @Exclusive(\"billing\"), or pass the wait to runExclusively or callExclusively",
            "unnamed(): its @LeaderOnly has no name; write @Exclusive(\"billing\")");
  }

  /** Checks the log of a start without that key. */
  public static void assertWarningsWithoutKey(List<String> log) {
    assertThat(warnings(log))
        .hasSize(4)
        .contains("sell(): stock has a lasting leader; make its methods @Exclusive");
  }

  private static List<String> warnings(List<String> log) {
    return log.stream()
        .filter(line -> line.contains(WARNING))
        .map(line -> line.replaceFirst(".*\\.(\\w+\\(\\))" + WARNING, "$1: "))
        .sorted()
        .toList();
  }
}
