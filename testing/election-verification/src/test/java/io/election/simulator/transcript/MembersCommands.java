package io.election.simulator.transcript;

import io.election.api.Member;
import io.election.api.MembersChange;
import java.util.Locale;
import java.util.Set;

/** What people can do to the list of members in a transcript. */
final class MembersCommands {

  private final Stage stage;

  MembersCommands(Stage stage) {
    this.stage = stage;
  }

  /**
   * Does what the verb says, if it is about members.
   *
   * @return whether it is
   */
  boolean perform(String verb, Arguments arguments) {
    switch (verb) {
      case "list" -> list(arguments);
      case "add" -> {
        int id = arguments.number();
        Member.Kind kind = arguments.has("as") ? kind(arguments) : Member.Kind.VOTER;
        change(new MembersChange.Add(new Member(id, "node-" + id, 7100 + id, kind, null, null)));
      }
      case "remove" -> change(new MembersChange.Remove(arguments.number()));
      case "make" -> change(new MembersChange.Become(arguments.number(), kind(arguments)));
      case "move" -> {
        int id = arguments.number();
        int other = arguments.has("to") ? arguments.number() : 0;
        String host = other == 0 ? "elsewhere" : "node-" + other;
        change(new MembersChange.Move(id, host, 7100 + other));
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static Member.Kind kind(Arguments arguments) {
    return Member.Kind.valueOf(arguments.word().toUpperCase(Locale.ROOT));
  }

  private void list(Arguments arguments) {
    Iterable<Integer> ids = arguments.nodes(stage.nodes().size());
    Set<Integer> members = arguments.has("nobody") ? Set.of() : Set.copyOf(arguments.numbers());
    ids.forEach(id -> stage.node(id).list(members));
  }

  /** Whoever leads is asked. */
  private void change(MembersChange change) {
    stage.leader().changeMembers(change);
  }
}
