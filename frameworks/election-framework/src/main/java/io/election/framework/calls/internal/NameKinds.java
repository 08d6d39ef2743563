package io.election.framework.calls.internal;

import io.election.api.internal.KeyCounts;
import io.election.framework.calls.LeaderOnlyRules;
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
 * (rule O13). Safe for use by any thread.
 */
public final class NameKinds {

  /** What a name stands for. A name that only {@code runExclusively} uses has no kind. */
  public enum Kind {
    /** An election with a lasting leader. */
    LASTING,
    /** A lock. */
    EXCLUSIVE
  }

  private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

  // Each name with the first place where it stands.
  private final Map<String, String> locks = new ConcurrentSkipListMap<>();
  private final Map<String, String> leaderOnly = new ConcurrentHashMap<>();
  private final Map<String, String> lasting = new ConcurrentHashMap<>();

  /** The elections that were left, and whose methods would take no lock of that name. */
  private final Set<String> left = ConcurrentHashMap.newKeySet();

  /** The first guarded method of each name. */
  private final Map<String, FirstMethod> methods = new ConcurrentHashMap<>();

  private record FirstMethod(String place, int parts) {}

  private final KeyCounts keys = new KeyCounts();

  private volatile String application = "";

  /** Takes the name of the default election, which no lock may have. */
  public void configure(String defaultName) {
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
                  + KeyCounts.describe(own.parts())
                  + ", and "
                  + first.place()
                  + " with "
                  + KeyCounts.describe(first.parts())
                  + ", so they would not exclude each other; give both the same @LockKey, or let the one call the other for each key"));
    }
    if (method.isExclusive()) {
      keys.declare(method.election(), own.parts());
    }
    addGuarded(method.election(), method.isExclusive(), method.description());
  }

  /** Returns the check of the names that exclusive tasks take. */
  public KeyCounts keys() {
    return keys;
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

  /** Makes a name a lock, or returns the obstacle with its remedy. */
  public Optional<String> makeExclusive(String name) {

    Kind kind = kinds.computeIfAbsent(name, _ -> left.contains(name) ? null : Kind.EXCLUSIVE);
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

  /** Gives a name a lasting leader unless it is a lock, and returns its kind. */
  public Kind enter(String name) {
    return kinds.computeIfAbsent(name, _ -> Kind.LASTING);
  }

  /** Notes that the application has left an election. A lock stays one. */
  public void leave(String name) {
    if (leaderOnly.containsKey(name)) {
      left.add(name);
    }
    kinds.remove(name, Kind.LASTING);
  }

  /** Returns null for a name that the application has not entered. */
  public @Nullable Kind of(String name) {
    return kinds.get(name);
  }

  /** Returns whether a name is an election, also if its methods have not entered it yet. */
  public boolean isElection(String name) {
    Kind kind = of(name);
    return kind == null
        ? leaderOnly.containsKey(name) && !left.contains(name)
        : kind == Kind.LASTING;
  }

  /** Returns whether a name is a lock. */
  public boolean isExclusive(String name) {
    return of(name) == Kind.EXCLUSIVE;
  }

  /** Returns whether any name is a lock. */
  public boolean hasLocks() {
    return kinds.containsValue(Kind.EXCLUSIVE);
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
  public List<String> conflicts(String name) {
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
    if (leaderOnly.containsKey(name)) {
      lines.add(
          refusal(
              name,
              leaderOnly.get(name)
                  + " is @LeaderOnly with the same name, which needs a lasting leader; make both @Exclusive, or give the lock a name of its own"));
    }
    return lines;
  }
}
