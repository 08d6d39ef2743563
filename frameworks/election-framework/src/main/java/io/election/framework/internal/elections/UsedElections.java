package io.election.framework.internal.elections;

import io.election.api.Election;
import io.election.tasks.internal.GivesWay.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tells metrics and operators which elections of this replica need a leader. */
public final class UsedElections {

  /** An application may enter a name for each tenant, and each shown name costs a time series. */
  private static final int MOST_SHOWN = 100;

  private final String defaultName;
  private final RestartableElection unnamed;

  /** Its lock also guards the fields below. */
  private final RestartableElections named;

  private final List<Runnable> defaultObservers = new ArrayList<>();
  private final List<Consumer<Map<String, Election>>> nameObservers = new ArrayList<>();
  private volatile Map<String, Election> names = Map.of();
  private volatile boolean hasDefault = true;

  public UsedElections(
      String defaultName, RestartableElection unnamed, RestartableElections named) {
    this.defaultName = defaultName;
    this.unnamed = unnamed;
    this.named = named;
  }

  /**
   * A replica without any work or lock counts as using the default election: its workers may be
   * missing.
   */
  public boolean hasDefault() {
    return hasDefault;
  }

  /** Returns those of the shown names that this replica leads. */
  List<String> ledNames() {
    return names.entrySet().stream()
        .filter(each -> each.getValue().isLeader())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Returns one line for each piece of work that has stopped on this replica. */
  public List<String> stoppedWork() {
    return Stream.concat(Stream.of(unnamed), named.entered().stream())
        .flatMap(election -> election.obstacles.stream())
        .map(Obstacle::cause)
        .toList();
  }

  /** Runs an observer now, and whenever the default election comes into use or goes out of it. */
  public void observeDefault(Runnable observer) {
    synchronized (named) {
      defaultObservers.add(observer);
      observer.run();
    }
  }

  /** Reports the names that were entered first, now and after each change. */
  public void observeNames(Consumer<Map<String, Election>> observer) {
    synchronized (named) {
      nameObservers.add(observer);
      observer.accept(names);
    }
  }

  public void refresh() {
    synchronized (named) {
      Map<String, Election> first = named.first(MOST_SHOWN);
      boolean isUsed =
          !Candidacy.isIdle(unnamed)
              || named.ifEntered(defaultName).isPresent()
              || (first.isEmpty() && named.groups().isEmpty() && !named.usesLocks());
      if (isUsed != hasDefault) {
        hasDefault = isUsed;
        defaultObservers.forEach(Runnable::run);
      }
      if (!first.equals(names)) {
        names = first;
        nameObservers.forEach(observer -> observer.accept(first));
      }
    }
  }
}
