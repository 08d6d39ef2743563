package io.election.framework.admin;

import static java.util.stream.Collectors.joining;

import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview.HeldKey;
import io.election.api.admin.Overview.HeldKeys;
import io.election.api.json.JsonValue;
import io.election.api.named.ElectionName;
import java.util.List;

/** Writes held keys for a caller who may make changes. */
public final class HeldKeyTexts {
  private static final int MOST_IN_LINE = 5;

  private HeldKeyTexts() {}

  /** Returns the line that refuses the release of a whole lock, and names its oldest keys. */
  public static String choice(String lock, HeldKeys keys) {
    String gap = keys.gap() == null ? "" : " (" + keys.gap() + ")";
    if (keys.count() == 0) {
      return lock + " has a lock for each key, and no held key was found" + gap;
    }
    return lock
        + " has a lock for each key, so release one of these: "
        + keys.oldest().stream().limit(MOST_IN_LINE).map(HeldKeyTexts::words).collect(joining(", "))
        + (keys.count() > MOST_IN_LINE ? ", and " + (keys.count() - MOST_IN_LINE) + " more" : "")
        + gap;
  }

  private static String words(HeldKey key) {
    return key.name()
        + " ("
        + (key.name().endsWith("=" + key.key()) ? "" : ElectionName.shown(key.key()) + ", ")
        + "held by "
        + key.holder().id()
        + (key.isAgeExact() ? " for " + key.age().toSeconds() + " s" : "")
        + ")";
  }

  /** Returns the holders that were asked to release one of these keys, and have yet to do so. */
  static List<String> releasing(HeldKeys keys, ElectionAdmin admin) {
    return keys.oldest().stream()
        .filter(key -> isReleasing(key, admin))
        .map(key -> key.holder().id())
        .distinct()
        .toList();
  }

  private static boolean isReleasing(HeldKey key, ElectionAdmin admin) {
    return admin.handOverOf(key.name()).isPresent();
  }

  static JsonValue json(HeldKeys keys, ElectionAdmin admin) {
    return JsonValue.object(
        "count", keys.count(),
        "gap", keys.gap(),
        "keys", keys.oldest().stream().map(key -> json(key, admin)).toList());
  }

  private static JsonValue json(HeldKey key, ElectionAdmin admin) {
    return JsonValue.object(
        "name", key.name(),
        "key", key.key(),
        "holder", OverviewJson.holder(key.holder()),
        "ageMs", key.age().toMillis(),
        "ageExact", key.isAgeExact(),
        "call", key.call(),
        "releasing", isReleasing(key, admin),
        "mayRelease", key.mayRelease());
  }
}
