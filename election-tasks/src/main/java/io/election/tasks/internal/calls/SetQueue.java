package io.election.tasks.internal.calls;

import io.election.api.internal.keys.KeySets;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the keys that the sets of one application are taking (rule Y8). Sets that grew side by
 * side would fill the client before any was complete. No method blocks. Safe for use by any thread.
 */
public final class SetQueue {
  private final int mostKeys;
  private final NavigableSet<Place> waiting =
      new TreeSet<>(Comparator.comparingLong(place -> place.arrival));

  private int admittedKeys;
  private long arrivals;
  private long answers;

  /** The lock of some key that a set has asked for. It tells waiting sets about their client. */
  volatile @Nullable NameLock anyLock;

  /** Makes a queue for two of the largest sets: the server answers one while the next asks. */
  public SetQueue() {
    this(2 * KeySets.MOST);
  }

  /** Makes a queue that admits sets with so many keys in all. No set may have more. */
  public SetQueue(int mostKeys) {
    this.mostKeys = mostKeys;
  }

  synchronized Place newPlace(int keys) {
    return new Place(keys, arrivals++);
  }

  private void admit() {
    while (!waiting.isEmpty() && admittedKeys + waiting.first().keys <= mostKeys) {
      Place next = waiting.removeFirst();
      admittedKeys += next.keys;
      if (next.admission != null) {
        next.admission.complete(null);
      }
    }
  }

  /** The place of one set. A set that enters again goes before those that came after it. */
  final class Place {
    final long arrival;

    private final int keys;

    /** Null while the set is outside. */
    private volatile @Nullable CompletableFuture<Void> admission;

    private Place(int keys, long arrival) {
      this.keys = keys;
      this.arrival = arrival;
    }

    /** Returns what completes when the set may ask for its keys. It may be repeated. */
    CompletableFuture<Void> enter() {
      synchronized (SetQueue.this) {
        CompletableFuture<Void> entered = admission;
        if (entered == null) {
          entered = new CompletableFuture<>();
          admission = entered;
          waiting.add(this);
          admit();
        }
        return entered;
      }
    }

    /** Returns whether the set is admitted or waits for that. */
    boolean hasEntered() {
      return admission != null;
    }

    /** Makes room for other sets. It may be repeated. */
    void leave() {
      synchronized (SetQueue.this) {
        if (admission != null && !waiting.remove(this)) {
          admittedKeys -= keys;
        }
        admission = null;
        admit();
      }
    }

    /** Notes that the set has got a key, or has found it busy. */
    void noteAnswer() {
      synchronized (SetQueue.this) {
        answers++;
      }
    }

    /** Counts the answers of all sets. The count stands still during an outage. */
    long answers() {
      synchronized (SetQueue.this) {
        return answers;
      }
    }
  }
}
