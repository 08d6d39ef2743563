package io.election.api;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster: an id, where it listens, and what it counts for.
 *
 * @param id its node id, at least 1
 * @param host a host name or an address without brackets
 * @param port 1 to 65535
 * @param kind what it counts for
 * @param becomes what a learner becomes by itself, as soon as it has caught up; null if it stays
 *     what it is (rules C6, C11)
 * @param directory the number of the data directory that is this member; null if it was never heard
 */
public record Member(
    int id, String host, int port, Kind kind, @Nullable Kind becomes, @Nullable Long directory) {

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:\\[(?<bracketed>[0-9A-Fa-f:.]+)]|(?<plain>[A-Za-z0-9.-]+)):(?<port>[0-9]{1,5})");

  /** What a member counts for. */
  public enum Kind {
    /** Votes, and may lead. */
    VOTER,
    /** Votes and never leads. */
    WITNESS,
    /** Hears the leader and counts for nothing. */
    LEARNER
  }

  /**
   * @throws IllegalArgumentException if a value is out of bounds
   */
  public Member {
    if (id < 1) {
      throw new IllegalArgumentException("a node id is a whole number from 1, not " + id);
    }
    if (host.isBlank()) {
      throw new IllegalArgumentException("the host of node " + id + " is empty");
    }
    if (host.chars().anyMatch(character -> character <= ' ' || character == '/')) {
      throw new IllegalArgumentException("the host of node " + id + " is not valid: " + host);
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("the port of node " + id + " is not 1 to 65535: " + port);
    }
    if (becomes != null && (kind != Kind.LEARNER || becomes == Kind.LEARNER)) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "node %d is not a learner that can become a voter", id));
    }
  }

  /** A voter that was never heard. */
  public Member(int id, String host, int port) {
    this(id, host, port, Kind.VOTER, null, null);
  }

  /** Whether people would see the same member: all but its data directory. */
  boolean looksLike(Member other) {
    return id == other.id
        && port == other.port
        && host.equals(other.host)
        && kind == other.kind
        && becomes == other.becomes;
  }

  /**
   * Whether both would listen at one address. Whoever listens at one of the usual names of the
   * loopback interface listens at the others.
   */
  public boolean sharesAddressWith(Member other) {
    return port == other.port && machine().equals(other.machine());
  }

  private String machine() {
    String lower = host.toLowerCase(Locale.ROOT);
    return List.of("localhost", "127.0.0.1", "::1").contains(lower) ? "localhost" : lower;
  }

  /** Whether its host is {@code 0.0.0.0} or {@code ::}, at which no other machine can reach it. */
  public boolean hasWildcardAddress() {
    return host.chars().allMatch(character -> "0.:".indexOf(character) >= 0);
  }

  /** Whether it counts in elections. */
  public boolean votes() {
    return kind != Kind.LEARNER;
  }

  /** As {@code host:port}; an IPv6 address stands in brackets. */
  public String address() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }

  /**
   * The voter with this id that listens at {@code host:port}; an IPv6 address stands in brackets.
   *
   * @throws IllegalArgumentException if the address is anything else, or a value is out of bounds
   */
  public static Member of(int id, String address) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      throw new IllegalArgumentException("an address is host:port, like 10.0.0.4:7101");
    }
    String bracketed = parts.group("bracketed");
    return new Member(
        id,
        bracketed == null ? parts.group("plain") : bracketed,
        Integer.parseInt(parts.group("port")));
  }

  /** The same member elsewhere. */
  public Member at(String newHost, int newPort) {
    return new Member(id, newHost, newPort, kind, becomes, directory);
  }

  /** The same member when it counts for this. */
  public Member as(Kind newKind) {
    return new Member(id, host, port, newKind, null, directory);
  }

  /** The same member as a learner that becomes this once it has caught up. */
  public Member learningToBe(Kind later) {
    return new Member(
        id, host, port, Kind.LEARNER, later == Kind.LEARNER ? null : later, directory);
  }

  /** The same member on this data directory. */
  public Member on(long newDirectory) {
    return new Member(id, host, port, kind, becomes, newDirectory);
  }
}
