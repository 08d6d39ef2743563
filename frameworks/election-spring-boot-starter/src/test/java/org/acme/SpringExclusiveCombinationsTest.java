package org.acme;

import static io.election.api.Exclusive.OnBusy.SKIP;

import io.election.api.Exclusive;
import io.election.layers.calls.CombinationContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The same combinations with {@code @Exclusive}, and without the key. */
@Tag("long")
class SpringExclusiveCombinationsTest extends SpringCombinationsTest {

  @Exclusive(value = "lane-a", onBusy = SKIP)
  static class LaneA extends SpringLane {}

  @Exclusive(value = "lane-b", onBusy = SKIP)
  static class LaneB extends SpringLane {}

  @Exclusive(value = "lane-c", onBusy = SKIP)
  static class LaneC extends SpringLane {}

  @Exclusive(value = "lane-d", onBusy = SKIP)
  static class LaneD extends SpringLane {}

  @Exclusive(value = "lane-e", onBusy = SKIP)
  static class LaneE extends SpringLane {}

  @Exclusive(value = "lane-f", onBusy = SKIP)
  static class LaneF extends SpringLane {}

  @Exclusive(value = "lane-g", onBusy = SKIP)
  static class LaneG extends SpringLane {}

  @Exclusive(value = "lane-h", onBusy = SKIP)
  static class LaneH extends SpringLane {}

  @Exclusive(value = "lane-i", onBusy = SKIP)
  static class LaneI extends SpringLane {}

  @Exclusive(value = "lane-j", onBusy = SKIP)
  static class LaneJ extends SpringLane {}

  @Exclusive(value = "lane-k", onBusy = SKIP)
  static class LaneK extends SpringLane {}

  @Exclusive(value = "lane-l", onBusy = SKIP)
  static class LaneL extends SpringLane {}

  @Exclusive(value = "lane-m", onBusy = SKIP)
  static class LaneM extends SpringLane {}

  @Exclusive(value = "lane-n", onBusy = SKIP)
  static class LaneN extends SpringLane {}

  @Exclusive(value = "lane-o", onBusy = SKIP)
  static class LaneO extends SpringLane {}

  @Exclusive(value = "lane-p", onBusy = SKIP)
  static class LaneP extends SpringLane {}

  @Exclusive(value = "lane-q", onBusy = SKIP)
  static class LaneQ extends SpringLane {}

  @Exclusive(value = "lane-r", onBusy = SKIP)
  static class LaneR extends SpringLane {}

  @Exclusive(value = "lane-s", onBusy = SKIP)
  static class LaneS extends SpringLane {}

  @Exclusive(value = "lane-t", onBusy = SKIP)
  static class LaneT extends SpringLane {}

  @Override
  protected Map<String, String> keys() {
    return CombinationContract.EXCLUSIVE_KEYS;
  }
}
