package io.election.framework.jobs;

import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import java.lang.System.Logger.Level;
import java.util.Optional;

/** The key that limits the threads of jobs in a framework that has no pool for them. */
public final class JobThreadsKey {

  /** The name of the key. */
  public static final String NAME = "election.schedule.threads";

  private JobThreadsKey() {}

  /** Reads the key, and refuses the start if its value is wrong. */
  public static Optional<Integer> read(Settings settings) {
    return settings.optional(
        NAME,
        text -> {
          if (!text.matches("[1-9][0-9]{0,3}")) {
            throw new IllegalArgumentException("write a number from 1 to 9999");
          }
          return Integer.valueOf(text);
        });
  }

  /** Warns if the key is set, although the framework has its own. */
  public static void warnIfIgnored(Settings settings, SchedulerHost host) {
    host.threadsKey()
        .filter(own -> !own.equals(NAME) && settings.text(NAME).isPresent())
        .ifPresent(
            own ->
                QueuedLogger.create()
                    .log(Level.WARNING, NAME + " has no effect outside Jakarta EE; set " + own));
  }
}
