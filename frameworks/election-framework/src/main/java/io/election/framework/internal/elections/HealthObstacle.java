package io.election.framework.internal.elections;

import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.runtime.HealthWatch;
import io.election.tasks.internal.GivesWay;
import io.election.tasks.internal.GivesWay.Obstacle;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code election.resign-when-unhealthy} to the names of one start (rule K16). A member's
 * node applies it to the default election itself, after the same numbers of looks.
 */
public final class HealthObstacle {

  private static final String KEY = "election.resign-when-unhealthy";
  private static final Obstacle UNHEALTHY =
      new Obstacle("the application is not healthy (" + KEY + ")", Duration.ZERO);

  private final BooleanSupplier healthy;
  private final Supplier<Set<GivesWay>> elections;
  private final Map<GivesWay, Registration> reported = new HashMap<>();
  private volatile boolean givesWay;
  private int looksForAChange;

  public HealthObstacle(BooleanSupplier healthy, Supplier<Set<GivesWay>> elections) {
    this.healthy = healthy;
    this.elections = elections;
  }

  /** Returns the check if the key asks for it. Only a member's node refuses an unusable key. */
  public static Optional<BooleanSupplier> check(
      Settings settings, @Nullable BooleanSupplier healthy, boolean isMember) {
    String problem = KEY + " has no effect: it needs the health checks of Actuator or Quarkus";
    try {
      if (!settings.flag(KEY)) {
        return Optional.empty();
      } else if (healthy != null) {
        return Optional.of(healthy);
      }
    } catch (StartRefusedException unusable) {
      problem = unusable.reason();
    }
    if (!isMember) {
      QueuedLogger.create().log(Level.WARNING, problem);
    }
    return Optional.empty();
  }

  /** Returns why this replica takes no lock at present. For any thread. */
  public Optional<String> cause() {
    return givesWay ? Optional.of(UNHEALTHY.cause()) : Optional.empty();
  }

  /** Asks the check, which may block. For one thread. */
  public void look() {
    Set<GivesWay> entered = elections.get();
    boolean isHealthy = entered.isEmpty() || healthy.getAsBoolean();
    looksForAChange = isHealthy == givesWay ? looksForAChange + 1 : 0;
    if (looksForAChange
        == (givesWay ? HealthWatch.LOOKS_TO_COME_BACK : HealthWatch.LOOKS_TO_STAND_ASIDE)) {
      givesWay = !givesWay;
      looksForAChange = 0;
      QueuedLogger.create()
          .log(
              givesWay ? Level.WARNING : Level.INFO,
              givesWay
                  ? "this replica campaigns last, because " + UNHEALTHY.cause()
                  : "this replica campaigns as usual again");
    }
    if (givesWay) {
      reported.keySet().retainAll(entered);
      entered.forEach(
          election -> reported.computeIfAbsent(election, first -> first.giveWay(UNHEALTHY)));
    } else {
      reported.values().forEach(Registration::close);
      reported.clear();
    }
  }
}
