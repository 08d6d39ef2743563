package io.election.client.named;

import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** What one life of a session has said and heard: all of it in order, each once (rule N7). */
final class Mail {

  /** A node takes 256 KiB; a little is for what stands around the operations. */
  private static final int LONGEST_PAGE = 255 * 1024;

  private static final int BYTES_A_CHARACTER = 3;
  private static final int BESIDE_NAME = 140;

  /** What is not known to be applied. */
  private final List<Operation> operations = new ArrayList<>();

  /** The number of releases among the operations, by name. */
  private final Map<String, Integer> releases = new HashMap<>();

  /** Hears each name whose last release has left the mail. */
  Consumer<String> released = name -> {};

  private final IntSupplier mostOperations;
  private long applied;
  private long written;
  private long taken;
  private long acknowledged;
  private boolean withholdsWishes;

  Mail(IntSupplier mostOperations) {
    this.mostOperations = mostOperations;
  }

  void clear() {
    operations.clear();
    applied = 0;
    written = 0;
    taken = 0;
    acknowledged = 0;
    withholdsWishes = false;
    releases.keySet().forEach(released);
    releases.clear();
  }

  void add(Operation operation) {
    operations.add(operation);
    if (operation instanceof Operation.Release release) {
      releases.merge(release.name(), 1, Integer::sum);
    }
  }

  /**
   * A held name is lost if its request comes late, so wishes must not push it into a later one. For
   * operations that were not written yet.
   */
  void putReassertionsFirst() {
    if (pageSize() < operations.size()) {
      operations.sort(
          Comparator.comparing(operation -> !(operation instanceof Operation.Reassert)));
    }
  }

  boolean hasRelease(String name) {
    return releases.containsKey(name);
  }

  /** Whether the leader should hear something soon. */
  boolean hasNews() {
    // What comes behind a full page goes out when that has been applied.
    return acknowledged < taken
        || (written < applied + operations.size() && written < applied + pageSize());
  }

  /** How many operations fit into a request. */
  private int pageSize() {
    int size = 0;
    int length = 0;
    while (size < Math.min(operations.size(), mostOperations.getAsInt())) {
      length += longestText(operations.get(size));
      if (length > LONGEST_PAGE) {
        break;
      }
      size++;
    }
    return size;
  }

  /** In bytes, however its name is encoded and its numbers are. */
  private static int longestText(Operation operation) {
    return switch (operation) {
      case Operation.Want want -> BESIDE_NAME + BYTES_A_CHARACTER * want.wish().name().length();
      case Operation.Reassert(Hold hold) ->
          BESIDE_NAME + BYTES_A_CHARACTER * hold.name().length() + hold.ticket().length();
      case Operation.Release release -> BESIDE_NAME + BYTES_A_CHARACTER * release.name().length();
      case Operation.Withdraw _ -> BESIDE_NAME;
    };
  }

  /** What was written last may not have arrived: it is written again. */
  void mayBeLost() {
    written = applied;
  }

  /**
   * It can't have what it wants: it wants nothing of it.
   *
   * @param which of its wishes
   * @return what is wanted no more
   */
  List<Wish> takeBackWishes(Predicate<Wish> which) {
    List<Wish> wishes = new ArrayList<>();
    operations.replaceAll(
        operation -> {
          if (operation instanceof Operation.Want want && which.test(want.wish())) {
            wishes.add(want.wish());
            return new Operation.Withdraw(want.wish().number());
          }
          return operation;
        });
    return wishes;
  }

  /**
   * N20: the next page ends before the first wish. A refused request renews and releases nothing,
   * so a stream of new wishes would otherwise cost the session its names.
   */
  void withholdWishes() {
    withholdsWishes = true;
  }

  /**
   * N15: what is written is true at this moment. What was led when it was first said, and is not
   * any more, is given back in its place.
   *
   * <p>O7: a caller waits until its release is confirmed, so the leader must not hold back the
   * answer to that page, or to a page before it.
   */
  NamedRequest write(UUID id, long incarnation, long waitMillis, Predicate<Hold> isHeld) {
    List<Operation> page =
        operations.stream()
            .limit(pageSize())
            .takeWhile(operation -> !(withholdsWishes && operation instanceof Operation.Want))
            .map(operation -> ifTrue(operation, isHeld))
            .toList();
    written = applied + page.size();
    acknowledged = taken;
    boolean isAwaited = withholdsWishes || !releases.isEmpty();
    withholdsWishes = false;
    return new NamedRequest.KeepAlive(
        id, incarnation, applied + 1, page, taken, isAwaited ? 0 : waitMillis);
  }

  private static Operation ifTrue(Operation operation, Predicate<Hold> isHeld) {
    return operation instanceof Operation.Reassert claim && !isHeld.test(claim.hold())
        ? new Operation.Release(claim.hold().name(), claim.hold().token())
        : operation;
  }

  /** What has happened that was not heard of yet. */
  List<SessionEvent> read(NamedResponse.KeptAlive news) {
    int fresh = (int) Math.max(0, news.applied() - applied);
    List<Operation> done = operations.subList(0, fresh);
    for (Operation operation : done) {
      if (operation instanceof Operation.Release release
          && releases.merge(release.name(), -1, Integer::sum) <= 0) {
        releases.remove(release.name());
        released.accept(release.name());
      }
    }
    done.clear();
    applied += fresh;
    long known = taken + 1 - news.firstEvent();
    if (known < 0 || known >= news.events().size()) {
      return List.of();
    }
    taken = news.firstEvent() + news.events().size() - 1;
    return news.events().subList((int) known, news.events().size());
  }
}
