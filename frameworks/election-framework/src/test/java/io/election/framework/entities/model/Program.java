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
        || (changes("relies").contains(Change.VERSIONED)
            && changes("rival1").contains(Change.VERSIONED));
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
    private static final List<Way> OF_READER =
        List.of(Way.ID, Way.PROXY, Way.QUERY, Way.FETCH_JOIN, Way.PARTIAL_FETCH);
    private static final List<Way> OF_CALLER =
        Stream.concat(OF_READER.stream(), Stream.of(Way.CREATED, Way.NONE)).toList();
    private static final List<Way> OF_BODY =
        List.of(
            Way.ID, Way.PROXY, Way.QUERY, Way.CACHED_QUERY, Way.ARGUMENT, Way.COMMAND, Way.UNSEEN);
    private static final List<Change> ALL = List.of(Change.values());

    private final Random random;
    private final List<String> words = new ArrayList<>();
    private final List<Change> theme;

    Drawing(Random random) {
      this.random = random;
      List<Change> attributes =
          some(ALL, 1 + random.nextInt(6)).stream().map(Change::attribute).toList();
      theme = ALL.stream().filter(it -> attributes.stream().anyMatch(it::dependsOn)).toList();
    }

    Program program() {
      for (Trait trait : Trait.values()) {
        int oneIn =
            switch (trait) {
              case ENHANCED, FILTERED, REQUEST -> 2;
              case LARGE, FLUSHES, SAVES -> 3;
              case READ_ONLY, QUOTES, STATELESS -> 6;
              case UNLOCKED -> 15;
            };
        if (random.nextInt(oneIn) == 0) {
          words.add(trait.name());
        }
      }
      boolean isReadOnly = words.contains(Trait.READ_ONLY.name());
      Way gets = some(isReadOnly ? OF_READER : OF_CALLER, 1).getFirst();
      // Hibernate itself writes an enhanced proxy that it has loaded read-only.
      boolean isSpoilt = isReadOnly && gets == Way.PROXY && words.contains(Trait.ENHANCED.name());
      words.add("gets:" + (isSpoilt ? Way.ID : gets));
      add("loads", random.nextInt(4) == 0 ? ALL : some(theme, 1 + random.nextInt(6)));
      List<Change> rivals = new ArrayList<>();
      for (int number = 1; number <= (random.nextInt(3) == 0 ? 2 : 1); number++) {
        if (number == 1 || words.contains(Trait.REQUEST.name())) {
          rivals.addAll(add("rival" + number, some(theme, random.nextInt(5))));
        }
        Way bodyGets = some(OF_BODY, 1).getFirst();
        words.add("call" + number + ":" + bodyGets);
        add("reads" + number, random.nextInt(4) == 0 ? ALL : some(theme, random.nextInt(3)));
        add("writes" + number, own(random.nextInt(4), _ -> !isReadOnly || bodyGets != Way.UNSEEN));
      }
      // Hibernate 7.4 refuses a change of a read-only entity's collection.
      Predicate<Change> isAllowed =
          it -> !isReadOnly || (it.subject().equals(Model.Cart.class) && !it.concernsCollection());
      // The lock cannot protect a change outside it from a rival's change of the same attribute.
      Predicate<Change> isFree = it -> rivals.stream().noneMatch(by -> by.dependsOn(it));
      List<Change> changes = own(random.nextInt(3), isAllowed.and(isFree));
      // A second voucher would cause a flush, whose row locks would stop the rival.
      add("changes", changes.contains(Change.REDEEM) ? List.of(Change.REDEEM) : changes);
      // After the calls, the serial run has neither the caller's old price nor its partial list.
      Predicate<Change> isAlike =
          it ->
              rivals.stream().noneMatch(it::dependsOn)
                  && (gets != Way.PARTIAL_FETCH || it.attribute() != Change.NEW_LINE);
      add("after", own(random.nextInt(3), isAllowed.and(isAlike)));
      // A merge replaces the parts, also without Election.
      if (!isReadOnly && !words.contains(Trait.SAVES.name())) {
        addSometimes("keeps", List.of(Change.STREET, Change.JSON, Change.SLOT));
      }
      if (!isReadOnly) {
        addSometimes("relies", List.of(Change.VERSIONED, Change.REDEEM));
      }
      return new Program(List.copyOf(words));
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
