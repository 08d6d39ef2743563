package io.election.framework.calls.internal;

import io.election.framework.calls.LeaderOnlyRules;
import io.election.member.keys.CampaignChoice;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether each name of an application is an election or a lock, and which code has said so
 * (rules O5, O13). Safe for use by any thread.
 */
public final class NameKinds {

  /** What a name stands for. A name that only {@code runExclusively} uses has no kind. */
  public enum Kind {
    /** An election with a lasting leader. */
    LASTING,
    /** A lock by {@code election.campaign=on-demand}, until the application enters it. */
    ON_DEMAND,
    /** A lock for good. */
    EXCLUSIVE
  }

  private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

  // Each name with the first place where it stands.
  private final Map<String, String> locks = new ConcurrentSkipListMap<>();
  private final Map<String, String> leaderOnly = new ConcurrentHashMap<>();
  private final Map<String, String> lasting = new ConcurrentHashMap<>();

  /** The first guarded method of each name. */
  private final Map<String, FirstMethod> methods = new ConcurrentHashMap<>();

  private record FirstMethod(String place, int parts) {
    String describe() {
      return parts == 0
          ? "no key"
          : parts == 1 ? "a key of one part" : "a key of " + parts + " parts";
    }
  }

  private volatile String application = "";
  private volatile boolean isOnDemand;

  /** Returns whether the keys make a lock of each name in a {@code @LeaderOnly}. */
  public static boolean isOnDemand(Settings settings) {
    return CampaignChoice.of(settings) == CampaignChoice.ON_DEMAND;
  }

  /** The same for the keys that a runtime has read. */
  public boolean isOnDemand() {
    return isOnDemand;
  }

  /** Takes the keys of a runtime, and the name of its default election, which no lock may have. */
  public void configure(Settings settings, String defaultName) {
    isOnDemand = isOnDemand(settings);
    application = defaultName;
  }

  /**
   * Notes the name of a guarded method.
   *
   * @throws StartRefusedException if another method has that name with another kind of key
   */
  public void add(GuardDeclaration method) {
    MethodKey key = method.key();
    FirstMethod own = new FirstMethod(method.description(), key == null ? 0 : key.parts());
    FirstMethod first = methods.computeIfAbsent(method.election(), name -> own);
    if (first.parts() != own.parts()) {
      throw new StartRefusedException(
          "%s",
          method.refusal(
              "it uses the lock "
                  + method.election()
                  + " with "
                  + own.describe()
                  + ", and "
                  + first.place()
                  + " with "
                  + first.describe()
                  + ", so they would not exclude each other; give both the same @LockKey, or let the one call the other for each key"));
    }
    addGuarded(method.election(), method.isExclusive(), method.description());
  }

  /** Notes the name of a guarded method or class. An empty name is ignored. */
  public void addGuarded(String name, boolean isExclusive, String place) {
    if (!name.isEmpty()) {
      (isExclusive ? locks : leaderOnly).putIfAbsent(name, place);
    }
    if (!name.isEmpty() && isExclusive) {
      // The refusal comes when the lock is entered.
      makeExclusive(name);
    }
  }

  /** Notes a name whose election the application injects, observes or provides. */
  public void addLasting(String name, String place) {
    lasting.putIfAbsent(name, place);
  }

  /** Makes a name a lock for good, or returns the obstacle with its remedy. */
  public Optional<String> makeExclusive(String name) {
    Kind kind = kinds.merge(name, Kind.EXCLUSIVE, (old, lock) -> old == Kind.LASTING ? old : lock);
    if (name.equals(application)) {
      return Optional.of(
          name
              + " is the name of the application and of its default election; give the lock another name");
    }
    return kind == Kind.EXCLUSIVE
        ? Optional.empty()
        : Optional.of(
            "the application has already entered "
                + name
                + " as an election with a lasting leader; give the lock a name of its own, or use Elections.watch to see its holder");
  }

  /** Notes that an annotation or a job enters a name. */
  public void enter(String name) {
    change(name, isOnDemand ? Kind.ON_DEMAND : Kind.LASTING);
  }

  /** Gives a name a lasting leader unless it is exclusive, and returns its former kind. */
  public @Nullable Kind makeLasting(String name) {
    Kind former = kinds.get(name);
    return change(name, Kind.LASTING) == Kind.EXCLUSIVE ? Kind.EXCLUSIVE : former;
  }

  private Kind change(String name, Kind kind) {
    return kinds.merge(name, kind, (old, next) -> old == Kind.EXCLUSIVE ? old : next);
  }

  /** Notes that a name is not entered. A lock on demand stays one while a guard follows it. */
  public void leave(String name, boolean isFollowed) {
    kinds.remove(name, Kind.LASTING);
    if (!isFollowed) {
      kinds.remove(name, Kind.ON_DEMAND);
    }
  }

  /** Returns null for a name that the application has not entered. */
  public @Nullable Kind of(String name) {
    return kinds.get(name);
  }

  /** Returns whether a name is a lock for good. */
  public boolean isExclusive(String name) {
    return of(name) == Kind.EXCLUSIVE;
  }

  /** Returns whether a name is a lock at present. */
  public boolean isLock(String name) {
    Kind kind = of(name);
    return kind == Kind.EXCLUSIVE || kind == Kind.ON_DEMAND;
  }

  /** Returns whether an annotation may stand for a lock. */
  public boolean hasLocks() {
    return isOnDemand || kinds.containsValue(Kind.EXCLUSIVE);
  }

  /** Returns whether the methods of a name have one lock for each key. */
  public boolean hasKeys(String name) {
    FirstMethod first = methods.get(name);
    return first != null && first.parts() > 0;
  }

  /** Returns whether a guarded method has this name. */
  public boolean isAnnotated(String name) {
    return locks.containsKey(name) || leaderOnly.containsKey(name);
  }

  /** Returns the names of the {@code @Exclusive} methods, also those that will be refused. */
  public Set<String> annotatedLocks() {
    return locks.keySet();
  }

  /** Returns the first method or class that has this lock. */
  public String place(String name) {
    return locks.getOrDefault(name, name);
  }

  /** Returns the line that refuses a lock. */
  public String refusal(String name, String reason) {
    return LeaderOnlyRules.refusal(place(name), true, reason);
  }

  /** Returns one line for each use of a lock's name that needs a lasting leader. */
  public List<String> conflicts(String name, Settings settings) {
    List<String> lines = new ArrayList<>();
    if (lasting.containsKey(name)) {
      lines.add(
          refusal(
              name,
              lasting.get(name)
                  + " uses the election "
                  + name
                  + ", which needs a lasting leader; give the lock a name of its own, or use Elections.watch to see its holder"));
    }
    if (leaderOnly.containsKey(name) && !isOnDemand(settings)) {
      lines.add(
          refusal(
              name,
              leaderOnly.get(name)
                  + " is @LeaderOnly with the same name, which needs a lasting leader; make both @Exclusive, or give the lock a name of its own"));
    }
    return lines;
  }
}
