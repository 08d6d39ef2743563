package io.election.framework.entities.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A caller, one or two locked calls, and a rival before each. It is a line of words, and stays a
 * program if any of them is left out.
 *
 * <ul>
 *   <li>A {@link Trait} stands alone.
 *   <li>The caller has {@code gets:WAY}, and {@code loads:CHANGE} and {@code changes:CHANGE} before
 *       the calls, and {@code after:CHANGE}. With {@code keeps:CHANGE}, it keeps that part of the
 *       cart, and all later changes go to this object. With {@code relies:CHANGE}, it calls only
 *       because nobody has made that change yet, and the first body makes it.
 *   <li>The first call has {@code rival1:CHANGE}, {@code call1:WAY}, {@code reads1:CHANGE} and
 *       {@code writes1:CHANGE}. A second one exists if the program has {@code call2:WAY}.
 * </ul>
 */
public record Program(List<String> words) {

  /** What holds for a whole program. */
  enum Trait {
    /** The model has bytecode enhancement. */
    ENHANCED,
    /** The session holds too many entities to read them all. */
    LARGE,
    FILTERED,
    /** The caller loads its entities read-only, so its changes only mask their values. */
    READ_ONLY,
    /** Each body has its own transaction, as with open-in-view. Otherwise it joins the caller's. */
    REQUEST,
    /** Each body suspends the caller's transaction, and saves its changes in a new session. */
    SUSPENDS,
    /** A body flushes after each change, and then looks its entities up again. */
    FLUSHES,
    /** A body merges what it has changed, as Spring Data's {@code save} does. */
    SAVES,
    /** The caller passes the cart's price, and the first body writes a receipt for it. */
    QUOTES,
    /** The caller and the bodies also use a stateless session. */
    STATELESS,
    /** The calls take no lock. */
    UNLOCKED
  }

  /** One locked call, and the changes that a rival commits just before it. */
  record Call(int number, List<Change> rival, Way gets, List<Change> reads, List<Change> writes) {
    List<Change> uses() {
      return Stream.concat(reads.stream(), writes.stream()).toList();
    }
  }

  /** Reads the form that {@link #toString} writes. */
  public static Program parse(String line) {
    return new Program(Arrays.stream(line.split(" ")).filter(word -> !word.isEmpty()).toList());
  }

  /** Draws the program of a seed. */
  public static Program of(long seed) {
    return new Drawing(new Random(seed * 0x9E3779B97F4A7C15L)).program();
  }

  /** Returns whether it needs the enhanced model. */
  public boolean isEnhanced() {
    return has(Trait.ENHANCED);
  }

  /** Leaves out each word that the test does not need. */
  public Program shrunk(Predicate<Program> test) {
    Program least = this;
    for (String word : words) {
      Program less = new Program(least.words.stream().filter(it -> !it.equals(word)).toList());
      least = test.test(less) ? less : least;
    }
    return least;
  }

  boolean has(Trait trait) {
    return words.contains(trait.name());
  }

  Way callerGets() {
    return way("gets");
  }

  List<Change> changes(String role) {
    return values(role).map(Change::valueOf).toList();
  }

  List<Call> calls() {
    return IntStream.rangeClosed(1, values("call2").findAny().isPresent() ? 2 : 1)
        .mapToObj(
            number ->
                new Call(
                    number,
                    // A transaction keeps the lock from its first call.
                    number == 1 || has(Trait.REQUEST) ? changes("rival" + number) : List.of(),
                    way("call" + number),
                    changes("reads" + number),
                    Stream.concat(
                            changes("writes" + number).stream(),
                            changes("relies").stream().filter(_ -> number == 1))
                        .distinct()
                        .toList()))
        .toList();
  }

  List<Change> rivals() {
    return calls().stream().flatMap(call -> call.rival.stream()).toList();
  }

  /** Returns whether the rival has removed the reason for the first call. */
  boolean isOvertaken() {
    return isVoucherGone()
        || changes("relies").stream()
            .anyMatch(it -> it != Change.REDEEM && changes("rival1").contains(it));
  }

  /** Returns whether the caller relies on a voucher that the rival deletes, and does not renew. */
  boolean isVoucherGone() {
    List<Change> rival = changes("rival1");
    return changes("relies").contains(Change.REDEEM)
        && rival.indexOf(Change.REDEEM) > rival.indexOf(Change.TOP_UP);
  }

  private Way way(String role) {
    return values(role).map(Way::valueOf).findFirst().orElse(Way.ID);
  }

  private Stream<String> values(String role) {
    return words.stream()
        .filter(word -> word.startsWith(role + ":"))
        .map(word -> word.substring(role.length() + 1));
  }

  @Override
  public String toString() {
    return String.join(" ", words);
  }

  /** Draws most changes from a few, so that the caller, the rival and the body meet. */
  private static final class Drawing {
    /** A read-only proxy that no held entity refers to stays read-only, as without Election. */
    private static final List<Way> OF_READER =
        List.of(Way.ID, Way.QUERY, Way.FETCH_JOIN, Way.PARTIAL_FETCH);

    private static final List<Way> OF_CALLER =
        Stream.concat(OF_READER.stream(), Stream.of(Way.PROXY, Way.CREATED, Way.NONE)).toList();
    private static final List<Way> OF_BODY =
        List.of(
            Way.ID, Way.PROXY, Way.QUERY, Way.CACHED_QUERY, Way.ARGUMENT, Way.COMMAND, Way.UNSEEN);
    private static final List<Change> ALL = List.of(Change.values());

    private final Random random;
    private final List<String> words = new ArrayList<>();
    private final List<Change> theme;

    /** What other sessions than the caller's change. */
    private final List<Change> others = new ArrayList<>();

    Drawing(Random random) {
      this.random = random;
      List<Change> attributes =
          some(ALL, 1 + random.nextInt(6)).stream().map(Change::attribute).toList();
      theme = ALL.stream().filter(it -> attributes.stream().anyMatch(it::dependsOn)).toList();
    }

    Program program() {
      addTraits();
      Way gets = some(has(Trait.READ_ONLY) ? OF_READER : OF_CALLER, 1).getFirst();
      words.add("gets:" + gets);
      add("loads", random.nextInt(4) == 0 ? ALL : some(theme, 1 + random.nextInt(6)));
      addCall(1);
      if (random.nextInt(3) == 0) {
        addCall(2);
      }
      addChangesOfCaller(gets);
      if (!has(Trait.READ_ONLY) && !has(Trait.SUSPENDS)) {
        addSometimes("relies", List.of(Change.VERSIONED, Change.NO_SEAT, Change.REDEEM));
        // A merge replaces the parts, also without Election.
        if (!has(Trait.SAVES)) {
          addSometimes("keeps", List.of(Change.STREET, Change.JSON, Change.SLOT));
        }
      }
      return new Program(List.copyOf(words));
    }

    private void addTraits() {
      for (Trait trait : Trait.values()) {
        int oneIn =
            switch (trait) {
              case ENHANCED, FILTERED, REQUEST -> 2;
              case LARGE, SUSPENDS, FLUSHES, SAVES -> 3;
              case READ_ONLY, QUOTES, STATELESS -> 6;
              case UNLOCKED -> 15;
            };
        if (random.nextInt(oneIn) == 0 && !(trait == Trait.SUSPENDS && has(Trait.REQUEST))) {
          words.add(trait.name());
        }
      }
    }

    private void addCall(int number) {
      if (number == 1 || has(Trait.REQUEST)) {
        others.addAll(add("rival" + number, some(theme, random.nextInt(5))));
      }
      List<Way> ways =
          OF_BODY.stream().filter(it -> it != Way.UNSEEN || !has(Trait.SUSPENDS)).toList();
      Way gets = some(ways, 1).getFirst();
      words.add("call" + number + ":" + gets);
      add("reads" + number, random.nextInt(4) == 0 ? ALL : some(theme, random.nextInt(3)));
      List<Change> writes =
          add("writes" + number, own(random.nextInt(4), it -> canWrite(gets, it)));
      if (has(Trait.SUSPENDS)) {
        others.addAll(writes);
      }
    }

    private boolean canWrite(Way gets, Change change) {
      if (has(Trait.SUSPENDS) && gets.isArgument()) {
        // Both sessions write such a change, so it must bear a repetition.
        return !change.concernsCollection()
            && !List.of(Change.VERSIONED, Change.TOP_UP, Change.BUYER).contains(change.attribute());
      }
      return gets != Way.UNSEEN || !has(Trait.READ_ONLY);
    }

    /** The lock cannot protect a change outside it from another change of the same attribute. */
    private void addChangesOfCaller(Way gets) {
      // Hibernate 7.4 refuses a change of a read-only entity's collection.
      Predicate<Change> isAllowed =
          it ->
              !has(Trait.READ_ONLY)
                  || (it.subject().equals(Model.Cart.class) && !it.concernsCollection());
      // A body in another transaction would not see them.
      if (!has(Trait.SUSPENDS)) {
        List<Change> changes =
            own(
                random.nextInt(3),
                isAllowed.and(it -> others.stream().noneMatch(by -> by.dependsOn(it))));
        // A second voucher would cause a flush, whose row locks would stop the rival.
        add("changes", changes.contains(Change.REDEEM) ? List.of(Change.REDEEM) : changes);
      }
      // After the calls, the serial run has neither the caller's old price nor its partial list.
      Predicate<Change> isAlike =
          it ->
              others.stream().noneMatch(it::dependsOn)
                  && (gets != Way.PARTIAL_FETCH || it.attribute() != Change.NEW_LINE);
      add("after", own(random.nextInt(3), isAllowed.and(isAlike)));
    }

    private boolean has(Trait trait) {
      return words.contains(trait.name());
    }

    private List<Change> own(int count, Predicate<Change> test) {
      return some(random.nextInt(4) == 0 ? ALL : theme, count).stream()
          .filter(test.and(change -> change != Change.QUANTITY))
          .toList();
    }

    private void addSometimes(String role, List<Change> changes) {
      add(role, changes.stream().filter(it -> theme.contains(it) && random.nextBoolean()).toList());
    }

    private List<Change> add(String role, List<Change> changes) {
      changes.forEach(change -> words.add(role + ":" + change));
      return changes;
    }

    private <T> List<T> some(List<T> all, int most) {
      List<T> shuffled = new ArrayList<>(all);
      Collections.shuffle(shuffled, random);
      return shuffled.subList(0, Math.min(most, all.size()));
    }
  }
}
