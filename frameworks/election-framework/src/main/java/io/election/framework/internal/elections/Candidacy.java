package io.election.framework.internal.elections;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.Registration;
import io.election.api.internal.QuietElection;
import io.election.framework.calls.ClassBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Enters the default election at its first use, so that a replica without work does not keep the
 * lease from those that have some. Each call of the election or its monitor is a use. The
 * frameworks also report the uses that they can foresee, so that the first call finds a leader.
 */
public final class Candidacy {

  private static final Pattern TYPES =
      Pattern.compile(
          Stream.concat(
                  Stream.of(Election.class, ElectionMonitor.class, ElectionEvent.class),
                  Stream.of(ElectionEvent.class.getPermittedSubclasses()))
              .map(type -> Pattern.quote(type.getName()) + "\\b")
              .collect(Collectors.joining("|")));

  /** Runs after the first use. */
  public volatile Runnable onUse = () -> {};

  private volatile boolean isUsed;

  // Guarded by this.
  private Runnable entry = () -> {};

  Candidacy() {}

  /** Returns whether a generic signature names an election, its monitor or one of its events. */
  public static boolean isUsedBy(String signature) {
    return TYPES.matcher(signature).find();
  }

  /**
   * Returns whether the code of a listener names an event of elections, as an {@code instanceof}
   * does. For a lambda, it reads the enclosing class.
   */
  public static boolean readsEvents(Class<?> listener) {
    String file = listener.getName().replaceFirst("\\$\\$.*", "").replace('.', '/');
    try {
      byte[] code = ClassBytes.read(listener, file);
      String text = code == null ? "" : new String(code, StandardCharsets.ISO_8859_1);
      return Stream.concat(
              Stream.of(ElectionEvent.class),
              Stream.of(ElectionEvent.class.getPermittedSubclasses()))
          .anyMatch(event -> text.contains(event.getName().replace('.', '/')));
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Reports a use. It has no effect on an election of the application's own. */
  public static void use(Election election) {
    if (election instanceof RestartableElection ours) {
      ours.candidacy.begin();
    }
  }

  /** Returns whether the application has not used this election yet. */
  public static boolean isIdle(Election election) {
    return election instanceof RestartableElection ours && !ours.candidacy.isUsed;
  }

  /**
   * Subscribes a framework's publisher of events, which is no use.
   *
   * @param followsLeader whether the application observes {@link io.election.api.LeaderChanged},
   *     which costs requests (rule K18)
   */
  public static Registration relay(
      Election election, Consumer<? super ElectionEvent> publisher, boolean followsLeader) {
    Function<Election, Registration> subscribe =
        real -> followsLeader ? real.subscribe(publisher) : QuietElection.overhear(real, publisher);
    return election instanceof RestartableElection ours
        ? ours.register(subscribe)
        : subscribe.apply(election);
  }

  /** Returns the monitor for health, metrics and status, whose calls are no use. */
  public static ElectionMonitor passive(ElectionMonitor monitor) {
    return monitor instanceof RuntimeMonitor ours
        ? new RuntimeMonitor(ours.latest(), () -> {}, ours.used())
        : monitor;
  }

  public void begin() {
    if (!isUsed) {
      synchronized (this) {
        entry.run();
        isUsed = true;
      }
      onUse.run();
    }
  }

  /**
   * Sets how the present start enters the election. The action must not block, and may be repeated.
   */
  public synchronized void enterBy(Runnable action) {
    entry = action;
    if (isUsed) {
      action.run();
    }
  }
}
