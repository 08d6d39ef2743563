package io.election.framework.entities.model;

import io.election.framework.entities.model.Model.Cart;
import io.election.framework.entities.model.Model.Ticket;
import io.election.framework.entities.model.Model.Voucher;
import io.election.framework.entities.model.Program.Call;
import io.election.framework.entities.model.Program.Trait;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The causes for which the guide lets a program fail, or see old values. Any other must be right.
 */
final class Limits {

  private Limits() {}

  static boolean hasCause(Program program) {
    return !failures(program).isEmpty();
  }

  /** Returns a text of each failure that the program may meet. */
  static List<String> failures(Program program) {
    return program.calls().stream().flatMap(call -> failures(program, call)).toList();
  }

  private static Stream<String> failures(Program program, Call call) {
    List<Change> rivals = rivalsUpTo(program, call);
    Stream.Builder<String> texts = Stream.builder();
    if (hasOldVersion(program, call)) {
      texts.add("OptimisticLockException");
    }
    if (hasDeletedRow(program, call) && !call.gets().isLookup()) {
      texts.add("Voucher");
    }
    if (call.gets().isArgument() && concerns(call.uses(), Cart.class) && lacksRows(program, call)) {
      texts.add("after a join has fetched it");
    }
    if (call.gets().isArgument()
        && program.has(Trait.READ_ONLY)
        && !(rivals.isEmpty() && program.changes("changes").isEmpty() && call.number() == 1)) {
      texts.add("it is read-only");
    }
    if (program.changes("keeps").stream()
        .anyMatch(kept -> rivals.stream().anyMatch(kept::dependsOn))) {
      texts.add("would be lost").add("would overwrite");
    }
    // Election cannot tell who has changed an entity that the body has not got.
    Stream<Change> written =
        Stream.of(
                program.changes("changes"),
                program.changes("after"),
                call.writes().stream()
                    .filter(
                        it -> call.gets() == Way.UNSEEN || program.changes("keeps").contains(it))
                    .toList())
            .flatMap(List::stream);
    if (staysUnread(program, call) && written.anyMatch(it -> concerns(rivals, it.subject()))) {
      texts.add("would overwrite");
    }
    if (call.gets() == Way.UNSEEN
        && staysUnread(program, call)
        && rivals.contains(Change.NO_LINE)) {
      texts.add("$Line");
    }
    // The caller's transaction would write the first body's change of an argument over the
    // second's.
    Call first = program.calls().getFirst();
    if (program.has(Trait.SUSPENDS)
        && call.number() > 1
        && first.gets().isArgument()
        && call.writes().stream().anyMatch(it -> first.writes().stream().anyMatch(it::dependsOn))) {
      texts.add("would overwrite");
    }
    return texts.build();
  }

  /** Returns whether a body reaches an entity unseen that keeps its old values. */
  static boolean mayStayOld(Program program) {
    return program.calls().stream()
        .anyMatch(
            call ->
                call.gets() == Way.UNSEEN
                    && (staysUnread(program, call)
                        || hasOldVersion(program, call)
                        || hasDeletedRow(program, call)));
  }

  /**
   * Returns whether the caller relies on a row that the body's lookup misses, as {@code deleteById}
   * does. The other accepted case needs no exception: the serial run also gives a body all lines of
   * a list that its caller has fetched in part.
   */
  static boolean isAccepted(Program program) {
    return program.isVoucherGone() && program.calls().getFirst().gets().isLookup();
  }

  private static boolean staysUnread(Program program, Call call) {
    return program.has(Trait.LARGE)
        || program.has(Trait.READ_ONLY)
        || lacksRows(program, call)
        || hasOldCollection(program, call);
  }

  /** A filter hides one of the lines that the caller has inserted. */
  private static boolean hasOldCollection(Program program, Call call) {
    return rivalsUpTo(program, call).stream().anyMatch(Change::concernsCollection)
        || (program.has(Trait.FILTERED) && program.callerGets() == Way.CREATED);
  }

  private static boolean hasOldVersion(Program program, Call call) {
    return concerns(call.uses(), Ticket.class)
        && isOld(program, call, it -> it.subject().equals(Ticket.class), Ticket.class);
  }

  private static boolean hasDeletedRow(Program program, Call call) {
    return concerns(call.uses(), Voucher.class)
        && isOld(program, call, it -> it == Change.REDEEM, Voucher.class);
  }

  /** Returns whether a rival has made such a change after the session has got that entity. */
  private static boolean isOld(
      Program program, Call call, Predicate<Change> change, Class<?> type) {
    boolean isHeld =
        program.callerGets() == Way.CREATED
            || Stream.of("loads", "relies", "changes")
                .anyMatch(role -> concerns(program.changes(role), type));
    for (Call each : program.calls().subList(0, call.number())) {
      if (isHeld && each.rival().stream().anyMatch(change)) {
        return true;
      }
      isHeld |= concerns(each.uses(), type);
    }
    return false;
  }

  /** Returns whether the cart has a fetched list that may lack rows. */
  private static boolean lacksRows(Program program, Call call) {
    List<Change> rivals = rivalsUpTo(program, call);
    return switch (program.callerGets()) {
      case PARTIAL_FETCH -> true;
      case FETCH_JOIN -> rivals.contains(Change.NEW_LINE);

      // Hibernate reports no load of an enhanced proxy, so its eager join looks like a query's.
      case PROXY -> program.isEnhanced() && rivals.stream().anyMatch(Change.TAG::dependsOn);
      default -> false;
    };
  }

  private static List<Change> rivalsUpTo(Program program, Call call) {
    return program.calls().stream()
        .limit(call.number())
        .flatMap(it -> it.rival().stream())
        .toList();
  }

  static boolean concerns(List<Change> changes, Class<?> type) {
    return changes.stream().anyMatch(change -> change.subject().equals(type));
  }
}
