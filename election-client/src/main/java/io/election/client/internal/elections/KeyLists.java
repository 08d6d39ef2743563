package io.election.client.internal.elections;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.election.api.Leader;
import io.election.api.admin.Overview.HeldKey;
import io.election.api.admin.Overview.HeldKeys;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.keys.WrittenKeys;
import io.election.api.lease.LeaseException;
import io.election.api.named.Client;
import io.election.client.partition.HolderList;
import io.election.tasks.internal.calls.HoldingCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists held keys for an operator, from the server's holders and this client's own calls. Safe for
 * use by any thread.
 */
final class KeyLists {
  static final int MOST_READ = 1_000;
  private static final int MOST_SHOWN = 50;
  private static final int MOST_LOCKS = 100;

  /** A later grant of a key tends to have a higher token, but only on etcd is that certain. */
  private static final Comparator<HeldKey> OLDEST_FIRST =
      Comparator.comparing(HeldKey::age)
          .reversed()
          .thenComparingLong(key -> key.holder().term())
          .thenComparing(HeldKey::name);

  private final LeaseKeeper keeper;
  private final Client client;
  private final Set<String> locks = ConcurrentHashMap.newKeySet();

  /** Apart from the own ones, which the locks of other replicas must not crowd out. */
  private final Set<String> foundLocks = ConcurrentHashMap.newKeySet();

  /** By lock, when each hold of its latest list was first seen. Backends store no such time. */
  private final Map<String, Map<Grant, Long>> firstSeen = new ConcurrentHashMap<>();

  private record Grant(String name, long token) {}

  KeyLists(LeaseKeeper keeper, Client client) {
    this.keeper = keeper;
    this.client = client;
  }

  /** Notes the lock of a name, if that is a key. */
  void opened(String name) {
    note(name, locks);
  }

  /** Notes the locks of the keys that any client holds, with one bounded list. Blocks. */
  void findLocks() throws LeaseException {
    keeper
        .someHolders(KeyedNames.PREFIX, MOST_READ)
        .holders()
        .keySet()
        .forEach(name -> note(name, foundLocks));
  }

  private static void note(String name, Set<String> known) {
    if (KeyedNames.isKey(name) && known.size() < MOST_LOCKS) {
      known.add(KeyedNames.lockOf(name));
    }
  }

  Set<String> locks() {
    return Stream.concat(locks.stream(), foundLocks.stream()).collect(toUnmodifiableSet());
  }

  /** Reads the keys of a lock with one bounded list. Blocks. */
  HeldKeys of(String lock) throws LeaseException {
    HolderList list = keeper.someHolders(prefixOf(lock), MOST_READ);
    return withOwn(
        lock,
        listed(lock, list.holders()),
        list.isComplete() ? null : "the engine has listed only a part of the keys");
  }

  HeldKeys ownOf(String lock, LeaseException failure) {
    return withOwn(
        lock, List.of(), "the keys of other replicas cannot be read: " + failure.getMessage());
  }

  private HeldKeys withOwn(String lock, List<HeldKey> listed, @Nullable String gap) {
    String prefix = prefixOf(lock);
    Map<String, HeldKey> keys = new HashMap<>();
    listed.forEach(key -> keys.put(key.name(), key));
    own(name -> name.startsWith(prefix)).forEach(key -> keys.put(key.name(), key));
    return oldestOf(keys.values(), gap);
  }

  private static String prefixOf(String lock) {
    return KeyedNames.PREFIX + lock + "=";
  }

  /** Returns this client's holds of the wanted names that are no keys. */
  HeldKeys ofNames(Predicate<String> isWanted) {
    return oldestOf(own(name -> !KeyedNames.isKey(name) && isWanted.test(name)), null);
  }

  private List<HeldKey> listed(String lock, Map<String, Leader> holders) {
    long now = keeper.clock.getAsLong();
    Instant time = Instant.now();
    boolean isCluster = keeper instanceof SessionKeeper;
    Map<Grant, Long> before = firstSeen.getOrDefault(lock, Map.of());
    Map<Grant, Long> seen = new HashMap<>();
    List<HeldKey> keys =
        holders.entrySet().stream()
            .map(
                held -> {
                  String name = held.getKey();
                  Leader holder = held.getValue();
                  Grant grant = new Grant(name, holder.term());
                  long since = before.getOrDefault(grant, now);
                  seen.put(grant, since);
                  Duration age =
                      isCluster
                          ? Duration.between(holder.since(), time)
                          : Duration.ofNanos(now - since);
                  return new HeldKey(
                      name, WrittenKeys.of(name), holder, age, isCluster, null, !isCluster);
                })
            .toList();
    firstSeen.put(lock, seen);
    return keys;
  }

  private List<HeldKey> own(Predicate<String> isWanted) {
    List<HoldingCall> calls = keeper.demanded.holding();
    long now = keeper.clock.getAsLong();
    return calls.stream()
        .filter(call -> call.token() != 0 && isWanted.test(call.name()))
        .map(call -> describe(call, Duration.ofNanos(now - call.sinceNanos())))
        .toList();
  }

  private HeldKey describe(HoldingCall call, Duration age) {
    String name = call.name();
    Leader holder =
        new Leader(client.name(), client.address(), call.token(), Instant.now().minus(age));
    String key = KeyedNames.isKey(name) ? WrittenKeys.of(name) : name;
    return new HeldKey(name, key, holder, age, true, call.description(), true);
  }

  /**
   * An age that is not exact may be far too low. So the holders of such keys take turns with each
   * other and with the exact ones, and no replica's many keys hide the one that hangs on another.
   */
  static HeldKeys oldestOf(Collection<HeldKey> keys, @Nullable String gap) {
    record Ranked(HeldKey key, int turn) {}
    Map<String, Integer> turns = new HashMap<>();
    List<Ranked> ranked = new ArrayList<>();
    for (HeldKey key : keys.stream().sorted(OLDEST_FIRST).toList()) {
      String queue = key.isAgeExact() ? "" : key.holder().id();
      ranked.add(new Ranked(key, turns.merge(queue, 1, Integer::sum)));
    }
    ranked.sort(
        Comparator.comparingInt(Ranked::turn).thenComparing(each -> each.key().isAgeExact()));
    return new HeldKeys(
        keys.size(), ranked.stream().limit(MOST_SHOWN).map(Ranked::key).toList(), gap);
  }
}
