package io.election.api.named;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Warns of names that {@linkplain ElectionName#isLookalike look like others}: once for each, and of
 * twenty at most. Safe for use by any thread.
 */
public final class LookalikeWarnings {

  private static final int MOST = 20;

  private final Consumer<String> log;

  /** Guarded by itself. */
  private final Set<String> told = new HashSet<>();

  /**
   * @param log takes each warning, one line for people
   */
  public LookalikeWarnings(Consumer<String> log) {
    this.log = log;
  }

  /** Somebody wants to lead this name. */
  public void check(String name) {
    if (!ElectionName.isLookalike(name)) {
      return;
    }
    boolean isLast;
    synchronized (told) {
      if (told.size() == MOST || !told.add(name)) {
        return;
      }
      isLast = told.size() == MOST;
    }
    log.accept(
        "the name "
            + ElectionName.shown(name)
            + " looks like another name and has a leader of its own: it has a blank at one end or"
            + " an invisible character, or is not in Unicode's form NFC"
            + (isLast ? ". Further such names get no warning" : ""));
  }
}
