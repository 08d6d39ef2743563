package io.election.framework.internal.modes;

import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import java.lang.System.Logger.Level;
import java.util.List;

/** Reports the keys that Spring and Jakarta EE accept and do not read. */
public final class QuarkusOnlyKeys {

  private QuarkusOnlyKeys() {}

  public static void warn(Settings settings) {
    for (String key :
        List.of("election.control", "election.control-interface", "election.dashboard")) {
      warn(
          settings,
          key,
          "in Spring Boot, expose the endpoint election and set management.endpoint.election.access, and in Jakarta EE inject ElectionAdmin");
    }
    warn(settings, "election.await-scheduled-methods", "remove it");
  }

  private static void warn(Settings settings, String key, String remedy) {
    if (isChanged(settings, key)) {
      QueuedLogger.create().log(Level.WARNING, key + " has no effect outside Quarkus; " + remedy);
    }
  }

  private static boolean isChanged(Settings settings, String key) {
    try {
      return settings
          .text(key)
          .filter(text -> !text.equals(Settings.defaults().get(key)))
          .isPresent();
    } catch (StartRefusedException unreadable) {
      // A key without an effect must not fail the start.
      return true;
    }
  }
}
