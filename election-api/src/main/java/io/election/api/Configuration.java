package io.election.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who the members are. The first list comes from the files; from the first leader on it is part of
 * each node's record and only the leader changes it, one voter at a time. Of two lists the one with
 * the later term counts, of the same term the one with the higher version.
 *
 * @param birth a random number that the first leader drew: by it two clusters are told apart; 0
 *     before there was one
 * @param term the term of the leader that made it, or that was elected under it; 0 before the first
 * @param version how many changes led to it
 * @param settled whether it is known to be committed: a majority has it on disk, in this term or an
 *     earlier one
 * @param leaseCapMillis the longest lease that a client of a named election may have, in
 *     milliseconds; 0 while nobody uses them. It stands here since every later leader has to know
 *     it (rule N4)
 * @param members by ascending id; empty for a node that waits until it is added
 */
public record Configuration(
    long birth,
    long term,
    long version,
    boolean settled,
    long leaseCapMillis,
    List<Member> members) {

  /** What a node knows that waits until a cluster adds it. */
  public static final Configuration NONE = first(List.of());

  private static final String NOTHING = "-";
  private static final String LEASE_CAP = " lease-cap ";

  /**
   * @throws IllegalArgumentException if a value is out of bounds, or an id stands there twice
   */
  public Configuration {
    members = members.stream().sorted(Comparator.comparingInt(Member::id)).toList();
    if (term < 0 || version < 0 || leaseCapMillis < 0) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "term, version and leaseCapMillis must not be negative: %d, %d, %d",
              term,
              version,
              leaseCapMillis));
    }
    Set<Integer> ids = new HashSet<>();
    for (Member member : members) {
      if (!ids.add(member.id())) {
        throw new IllegalArgumentException("node " + member.id() + " is listed twice");
      }
    }
  }

  /** A list of a cluster that uses no named elections. */
  public Configuration(long birth, long term, long version, boolean settled, List<Member> members) {
    this(birth, term, version, settled, 0, members);
  }

  /** What the files of a cluster say that has yet to elect its first leader. */
  public static Configuration first(List<Member> members) {
    return new Configuration(0, 0, 0, false, members);
  }

  /** Whether the other one counts, because it is of a later term or has a higher version. */
  public boolean isOlderThan(Configuration other) {
    return term < other.term || term == other.term && version < other.version;
  }

  /** Whether both are the same one, whatever is known of it. */
  public boolean isSameAs(Configuration other) {
    return term == other.term && version == other.version && birth == other.birth;
  }

  /**
   * Whether both belong to different clusters for ever: some list of each was committed, which a
   * change is made of alone.
   */
  public boolean isStrangerTo(Configuration other) {
    return birth != other.birth && hasSettledBirth() && other.hasSettledBirth();
  }

  /** Whether the cluster that it belongs to is certain: what was never committed gives way. */
  public boolean hasSettledBirth() {
    return settled || version > 0;
  }

  /** Whether people would see the same members: all but their data directories. */
  public boolean looksLike(Configuration other) {
    return members == other.members
        || members.size() == other.members.size()
            && members.stream()
                .allMatch(member -> other.members.stream().anyMatch(member::looksLike));
  }

  /** The member with this id; empty if there is none. */
  public Optional<Member> member(int id) {
    return members.stream().filter(member -> member.id() == id).findFirst();
  }

  /**
   * The voting members of a founded cluster that have never joined it, as far as this list knows.
   * It accepts any data directory for them (rule B5).
   */
  public List<Member> neverJoined() {
    return members.stream()
        .filter(member -> birth != 0 && member.votes() && member.directory() == null)
        .toList();
  }

  /** The ids of the members, in words. */
  public String idsInWords() {
    return members.stream()
        .map(member -> String.valueOf(member.id()))
        .collect(Collectors.joining(", "));
  }

  /** The same list in the hands of a leader that was elected under it. */
  public Configuration electedIn(long newTerm, long birthIfFirst, List<Member> known) {
    return new Configuration(
        birth == 0 ? birthIfFirst : birth, newTerm, version, settled, leaseCapMillis, known);
  }

  /** The next list of the same leader. */
  public Configuration changedTo(List<Member> next) {
    return new Configuration(birth, term, version + 1, false, leaseCapMillis, next);
  }

  /** The next one of the same leader, under which clients may have leases of this length. */
  public Configuration withLeaseCap(long millis) {
    return new Configuration(birth, term, version + 1, false, millis, members);
  }

  /** The same when it is known to be committed. */
  public Configuration whenSettled() {
    return new Configuration(birth, term, version, true, leaseCapMillis, members);
  }

  /** The next list in which this member stands in the place of the one with its id, or is new. */
  public Configuration with(Member member) {
    List<Member> next = new ArrayList<>(without(member.id()));
    next.add(member);
    return changedTo(next);
  }

  /** The members but this one. */
  public List<Member> without(int id) {
    return members.stream().filter(member -> member.id() != id).toList();
  }

  /** One line that {@link #parse} reads, for records and messages. */
  public String toText() {
    // Every message has it, and a format string would be parsed each time.
    StringBuilder text = new StringBuilder(256);
    text.append("birth ").append(HexFormat.of().toHexDigits(birth));
    text.append(" term ").append(term).append(" version ").append(version);
    text.append(settled ? " settled" : " tentative");
    text.append(leaseCapMillis == 0 ? "" : LEASE_CAP + leaseCapMillis).append(" members");
    members.forEach(member -> text.append(' ').append(text(member)));
    return text.toString();
  }

  private static String text(Member member) {
    return String.join(
        "/",
        String.valueOf(member.id()),
        member.address(),
        text(member.kind()),
        member.becomes() == null ? NOTHING : text(member.becomes()),
        member.directory() == null ? NOTHING : HexFormat.of().toHexDigits(member.directory()));
  }

  private static String text(Member.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Reads what {@link #toText} has written.
   *
   * @throws IllegalArgumentException if it is anything else
   */
  public static Configuration parse(String text) {
    String[] words = text.split(" ");
    if (words.length < 8) {
      throw new IllegalArgumentException("this is not a list of members");
    }
    boolean hasLeaseCap = words.length > 9 && text.contains(LEASE_CAP);
    Configuration parsed =
        new Configuration(
            Long.parseUnsignedLong(words[1], 16),
            Long.parseLong(words[3]),
            Long.parseLong(words[5]),
            words[6].equals("settled"),
            hasLeaseCap ? Long.parseLong(words[8]) : 0,
            Arrays.stream(words).skip(hasLeaseCap ? 10 : 8).map(Configuration::member).toList());
    if (!parsed.toText().equals(text)) {
      throw new IllegalArgumentException("this is not a list of members");
    }
    return parsed;
  }

  private static Member member(String text) {
    String[] parts = text.split("/");
    if (parts.length != 5) {
      throw new IllegalArgumentException("this is not a member");
    }
    int colon = parts[1].lastIndexOf(':');
    String host = parts[1].substring(0, Math.max(0, colon));
    return new Member(
        Integer.parseInt(parts[0]),
        host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(parts[1].substring(colon + 1)),
        kind(parts[2]),
        parts[3].equals(NOTHING) ? null : kind(parts[3]),
        parts[4].equals(NOTHING) ? null : directory(parts[4]));
  }

  private static Member.Kind kind(String text) {
    return Member.Kind.valueOf(text.toUpperCase(Locale.ROOT));
  }

  private static @Nullable Long directory(String text) {
    return Long.parseUnsignedLong(text, 16);
  }
}
