package io.election.member.keys;

import io.election.api.Member;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How members are written: {@code election.members.ID=host:port}. */
public final class MemberAddresses {

  public static final String PREFIX = "election.members.";

  /** One way of writing each id: 1 and 01 as two members would be one vote counted as two. */
  private static final Pattern ID = Pattern.compile("[1-9][0-9]{0,8}");

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:\\[(?<bracketed>[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)]|(?<plain>[^\\s:\\[\\]/]+)):(?<port>\\d{1,5})");
  private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9.-]+");

  private static final Pattern VARIABLE = Pattern.compile("^ELECTION_MEMBERS_");

  private static final List<Member> DEFAULT =
      List.of(
          new Member(1, "127.0.0.1", 7101),
          new Member(2, "127.0.0.1", 7102),
          new Member(3, "127.0.0.1", 7103));

  private MemberAddresses() {}

  /** Whether a property names the address of a member. */
  static boolean isKey(String name) {
    return name.startsWith(PREFIX) && isId(name.substring(PREFIX.length()));
  }

  static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  /**
   * Returns the keys of members among names of keys and variables. It passes over what has no id:
   * Kubernetes sets {@code ELECTION_MEMBERS_PORT} for a service of that name.
   */
  static List<String> keysAmong(Stream<String> names) {
    return names
        .map(name -> VARIABLE.matcher(name).replaceFirst(PREFIX))
        .filter(MemberAddresses::isKey)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the written members, or the default ones if there are none. */
  public static List<Member> orDefault(List<Member> written) {
    return written.isEmpty() ? DEFAULT : written;
  }

  /**
   * Returns every member that has an address, by ascending id.
   *
   * @throws StartRefusedException if an address cannot be used or is given twice
   */
  static List<Member> written(List<String> keys, Function<String, @Nullable String> values) {
    SortedMap<Integer, Member> members = new TreeMap<>();
    for (String key : keys) {
      String address = values.apply(key);
      if (address != null && !address.isBlank()) {
        int id = Integer.parseInt(key.substring(PREFIX.length()));
        members.put(id, member(id, address.strip()));
      }
    }
    refuseSharedAddresses(members);
    return List.copyOf(members.values());
  }

  /** People paste the URL of a node where its address belongs. */
  static String withoutScheme(String address) {
    return address.replaceFirst("(?i)^https?://([^/]+)/?$", "$1");
  }

  private static Member member(int id, String address) {
    Matcher parts = ADDRESS.matcher(withoutScheme(address));
    if (!parts.matches()) {
      throw new StartRefusedException(
          "%s%s is not host:port but '%s'; write it like 127.0.0.1:7101", PREFIX, id, address);
    }
    String name = parts.group("plain");
    if (name != null && !HOST_NAME.matcher(name).matches()) {
      throw new StartRefusedException(
          "%s%s=%s cannot be used: a host name has letters, digits, '-' and '.' only",
          PREFIX, id, address);
    }
    try {
      return new Member(
          id,
          name == null ? parts.group("bracketed") : name,
          Integer.parseInt(parts.group("port")));
    } catch (IllegalArgumentException outOfBounds) {
      throw new StartRefusedException(
          "%s%s=%s cannot be used: %s", PREFIX, id, address, outOfBounds.getMessage());
    }
  }

  private static void refuseSharedAddresses(Map<Integer, Member> members) {
    for (Member member : members.values()) {
      for (Member other : members.values()) {
        if (member.id() < other.id() && member.sharesAddressWith(other)) {
          throw new StartRefusedException(
              "%s%s and %s%s have the same address %s; give each node its own",
              PREFIX, member.id(), PREFIX, other.id(), other.address());
        }
      }
    }
  }
}
