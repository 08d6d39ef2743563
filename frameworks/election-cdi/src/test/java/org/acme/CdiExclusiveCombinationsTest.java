package org.acme;

import static io.election.api.Exclusive.OnBusy.SKIP;

import io.election.api.Exclusive;
import jakarta.ejb.LocalBean;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The same combinations with {@code @Exclusive}, and without the key. */
@Tag("long")
class CdiExclusiveCombinationsTest extends CdiCombinationsTest {

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-a", onBusy = SKIP)
  static class LaneA extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-b", onBusy = SKIP)
  static class LaneB extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-c", onBusy = SKIP)
  static class LaneC extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-d", onBusy = SKIP)
  static class LaneD extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-e", onBusy = SKIP)
  static class LaneE extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-f", onBusy = SKIP)
  static class LaneF extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-g", onBusy = SKIP)
  static class LaneG extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-h", onBusy = SKIP)
  static class LaneH extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-i", onBusy = SKIP)
  static class LaneI extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-j", onBusy = SKIP)
  static class LaneJ extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-k", onBusy = SKIP)
  static class LaneK extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-l", onBusy = SKIP)
  static class LaneL extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-m", onBusy = SKIP)
  static class LaneM extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-n", onBusy = SKIP)
  static class LaneN extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-o", onBusy = SKIP)
  static class LaneO extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-p", onBusy = SKIP)
  static class LaneP extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-q", onBusy = SKIP)
  static class LaneQ extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-r", onBusy = SKIP)
  static class LaneR extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-s", onBusy = SKIP)
  static class LaneS extends CdiLane {}

  @ApplicationScoped
  @LocalBean
  @Exclusive(value = "lane-t", onBusy = SKIP)
  static class LaneT extends CdiLane {}

  @Override
  protected Map<String, String> keys() {
    return EXCLUSIVE_KEYS;
  }
}
