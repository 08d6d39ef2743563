package io.election.quarkus.runtime;

import io.election.api.named.ElectionName;
import io.election.framework.calls.RefusedMethods;
import io.election.member.keys.StartRefusedException;
import io.election.quarkus.KeyValues;
import io.election.quarkus.NameExpression;
import io.election.quarkus.QueuedJbossLogger;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.ElectionBeans;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/** Fails the start if a name or a wait cannot be used, before the application campaigns. */
public class NameExpressionCheck {

  private static final Logger LOG = new QueuedJbossLogger();

  void check(
      @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent startup,
      ElectionUses uses,
      CallWaits waits,
      ElectionBeans beans,
      Config config) {
    RefusedMethods refusals = new RefusedMethods();
    uses.places()
        .forEach((written, place) -> refusals.attempt(() -> check(written, place, config)));
    waits
        .byPlace()
        .forEach((place, written) -> refusals.attempt(() -> beans.waitOf(place, written)));
    StartRefused.throwAny(refusals);
  }

  /** After the application's observers have scheduled their jobs, and before it campaigns. */
  void checkLocks(
      @Observes @Priority(Interceptor.Priority.LIBRARY_AFTER - 1) StartupEvent startup,
      ElectionBeans beans,
      Config config) {
    RefusedMethods refusals = new RefusedMethods();
    beans.checkLocks(KeyValues.unchecked(config), refusals);
    StartRefused.throwAny(refusals);
  }

  void checkCampaign(
      @Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) StartupEvent startup,
      ElectionUses uses,
      ElectionBeans beans) {
    if (uses.places().isEmpty() && !uses.ofOwnElection().isEmpty()) {
      beans.checkCampaign(List.of(""));
    }
  }

  void warnOfIgnoredWaits(
      @Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) StartupEvent startup,
      ElectionUses uses,
      CallWaits waits,
      ElectionBeans beans,
      Config config) {
    for (String place : waits.byPlace().keySet()) {
      String written = waits.elections().get(place);
      // A name without a place belongs to a class that is left out of this build.
      if (written == null || written.isEmpty() || uses.places().containsKey(written)) {
        beans.checkWait(KeyValues.unchecked(config), place, Optional.ofNullable(written));
      }
    }
  }

  private static void check(String written, String place, Config config) {
    try {
      String name = NameExpression.expand(written, config);
      if (!name.equals(written)) {
        LOG.infof("%s names the election %s, from '%s'", place, ElectionName.shown(name), written);
      }
    } catch (IllegalArgumentException unusable) {
      throw new StartRefusedException(
          unusable, "%s names the election '%s': %s", place, written, unusable.getMessage());
    }
  }
}
