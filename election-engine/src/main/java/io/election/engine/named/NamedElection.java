package io.election.engine.named;

import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One name: who leads it, and who wants to. There may be a hundred thousand, so it is small. */
final class NamedElection {

  final String name;

  /** Who leads it; null if nobody does. */
  @Nullable Session holder;

  long token;
  long wish;
  long sinceNanos;

  /** E4: the id of the key that signed the holder's ticket. */
  int ticketKeyId;

  /** Where it stands among what its holder leads. */
  int place;

  /** Who wants it, the next one first; null if nobody does. */
  private @Nullable TreeSet<Waiting> queue;

  NamedElection(String name) {
    this.name = name;
  }

  void join(Waiting waiting) {
    if (queue == null) {
      queue = new TreeSet<>();
    }
    queue.add(waiting);
  }

  void leave(Waiting waiting) {
    if (queue != null) {
      queue.remove(waiting);
      if (queue.isEmpty()) {
        queue = null;
      }
    }
  }

  /** Who has it next; null if nobody wants it. */
  @Nullable Waiting next() {
    return queue == null ? null : queue.first();
  }

  /** How many others want it. A holder that was told to leave may already want it again. */
  int waiting() {
    if (queue == null) {
      return 0;
    }
    return holder != null && holder.isToLeave(this)
        ? (int) queue.stream().filter(each -> each.session() != holder).count()
        : queue.size();
  }

  /** How many come before this one. */
  int before(Waiting waiting) {
    return queue == null ? 0 : queue.headSet(waiting).size();
  }

  boolean isForgotten() {
    return holder == null && queue == null;
  }
}
