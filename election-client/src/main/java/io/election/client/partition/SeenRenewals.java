package io.election.client.partition;

import io.election.api.named.Numbered;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells living holders from dead ones (rule Q1). A server without a clock lists the records of a
 * dead worker to each new reader for that worker's ttl, however long ago it died.
 */
final class SeenRenewals {

  private final Candidacies candidacies;
  private final Map<String, String> firstVersions = new HashMap<>();
  private long slotToken = Numbered.NONE;

  SeenRenewals(Candidacies candidacies) {
    this.candidacies = candidacies;
  }

  /**
   * Returns the holders that have been alive since the worker got its slot. No other count can have
   * begun after that.
   *
   * @param view from the latest list, which shows the slot
   * @param token of that slot
   */
  GroupView livingIn(GroupView view, long token) {
    if (token != slotToken) {
      slotToken = token;
      firstVersions.clear();
    }
    return view.only(this::isLiving);
  }

  private boolean isLiving(String name) {
    String version = candidacies.seenVersion(name);
    return version.isEmpty()
        || !version.equals(firstVersions.computeIfAbsent(name, any -> version));
  }
}
