package io.election.simulator.keys;

import io.election.api.lease.Grant;
import io.election.tasks.internal.calls.GuardedCall;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps the application's counters, and checks each grant and each commit. */
final class KeyLedger {
  /** Otherwise holders can overlap and commit late, but still lose no update. */
  boolean hasSoundClocks = true;

  int commits;

  private final KeyWorld world;
  private final List<KeyReplica> replicas;
  private final Map<String, Long> counts = new HashMap<>();
  private final Map<String, Long> latestGranted = new HashMap<>();
  private final Map<String, Long> latestBegun = new HashMap<>();
  private final Set<String> grants = new HashSet<>();

  KeyLedger(KeyWorld world, List<KeyReplica> replicas) {
    this.world = world;
    this.replicas = replicas;
  }

  long count(String key) {
    return counts.getOrDefault(key, 0L);
  }

  void granted(Grant grant) {
    String key = grant.name();
    world.require(grants.add(key + " " + grant.token()), "a token repeats");
    requireWithSoundClocks(
        latestGranted.merge(key, grant.token(), Math::max) == grant.token(), "a token falls");
    requireWithSoundClocks(
        replicas.stream().filter(replica -> replica.token(key) > 0).count() <= 1,
        "a key has two holders");
  }

  void begins(String key, long token) {
    requireWithSoundClocks(
        latestBegun.merge(key, token, Math::max) == token, "work begins after its successor's");
  }

  void commits(String key, long token, long loaded) {
    world.require(count(key) == loaded, "an update is lost");
    requireWithSoundClocks(
        latestBegun.getOrDefault(key, 0L) == token, "work commits after its successor has begun");
    counts.put(key, loaded + 1);
    commits++;
  }

  void refused(GuardedCall call) {
    requireWithSoundClocks(!call.mayWork(), "a fence refuses the holder");
  }

  private void requireWithSoundClocks(boolean condition, String violation) {
    world.require(condition || !hasSoundClocks, violation);
  }
}
