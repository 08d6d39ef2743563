package io.election.quarkus;

import io.election.api.Member;
import io.smallrye.config.ConfigValue;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How members are written: {@code election.members.ID=host:port}. */
final class MemberAddresses {

  static final String PREFIX = "election.members.";

  /** One way of writing each id: 1 and 01 as two members would be one vote counted as two. */
  private static final Pattern ID = Pattern.compile("[1-9][0-9]{0,8}");

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:\\[(?<bracketed>[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)]|(?<plain>[^\\s:\\[\\]/]+)):(?<port>\\d{1,5})");
  private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9.-]+");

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
   * Every member that has an address, by ascending id, or the default ones if none has. What is no
   * id is passed over: Kubernetes sets {@code ELECTION_MEMBERS_PORT} for a service of that name.
   *
   * @param addresses by id
   * @throws StartRefused if an address cannot be used or is given twice
   */
  static List<Member> read(Map<String, ConfigValue> addresses) {
    List<Member> written = written(addresses);
    return written.isEmpty() ? DEFAULT : written;
  }

  /** The same without the default ones. */
  static List<Member> written(Map<String, ConfigValue> addresses) {
    SortedMap<Integer, Member> members = new TreeMap<>();
    addresses.forEach(
        (id, written) -> {
          String address = written.getValue() == null ? "" : written.getValue().strip();
          if (isId(id) && !address.isEmpty()) {
            members.put(Integer.valueOf(id), member(Integer.parseInt(id), address));
          }
        });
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
      throw new StartRefused(
          "%s%s is not host:port but '%s'; write it like 127.0.0.1:7101", PREFIX, id, address);
    }
    String name = parts.group("plain");
    if (name != null && !HOST_NAME.matcher(name).matches()) {
      throw new StartRefused(
          "%s%s=%s cannot be used: a host name has letters, digits, '-' and '.' only",
          PREFIX, id, address);
    }
    try {
      return new Member(
          id,
          name == null ? parts.group("bracketed") : name,
          Integer.parseInt(parts.group("port")));
    } catch (IllegalArgumentException outOfBounds) {
      throw new StartRefused(
          "%s%s=%s cannot be used: %s", PREFIX, id, address, outOfBounds.getMessage());
    }
  }

  private static void refuseSharedAddresses(Map<Integer, Member> members) {
    for (Member member : members.values()) {
      for (Member other : members.values()) {
        if (member.id() < other.id() && member.sharesAddressWith(other)) {
          throw new StartRefused(
              "%s%s and %s%s have the same address %s; give each node its own",
              PREFIX, member.id(), PREFIX, other.id(), other.address());
        }
      }
    }
  }
}
