package io.election.http.named;

import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.Held;
import io.election.api.named.Operation;
import io.election.api.named.Wish;
import io.election.http.json.JsonFields;
import io.election.http.json.UnreadableMessageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads what is asked about named elections. A value that is out of bounds is refused in the words
 * of the type that it is for.
 */
public final class RequestReader {

  /** What a session gets that asks for no ttl, in milliseconds. */
  private static final long DEFAULT_TTL_MILLIS = 5_000;

  /** A century, which still fits into a count of nanoseconds. */
  private static final long LONGEST_MILLIS = Duration.ofDays(36_500).toMillis();

  private RequestReader() {}

  /**
   * A script's candidacy. Null says the same as leaving a field out, so that a script can send back
   * what it was told.
   *
   * @param comesFrom the address that it comes from, for people
   */
  public static NamedRequest.Candidacy candidacy(
      String name, String id, JsonFields fields, String comesFrom) {
    fields.allowOnly("ttlMs", "instance", "seq", "address", "term", "token", "ticket");
    String address = fields.textOrNothing("address");
    Client candidate = client(id, address.isEmpty() ? comesFrom : address);
    return checked(
        () ->
            new NamedRequest.Candidacy(
                name,
                candidate.name(),
                instance(fields.text("instance")),
                positive(fields, "seq"),
                ttl(fields),
                candidate.address(),
                held(fields)));
  }

  /** What a script has drawn when it started. */
  public static String instance(String written) {
    if (written.length() > Client.LONGEST) {
      throw new UnreadableMessageException(
          "\"instance\" has at most " + Client.LONGEST + " characters");
    }
    return written;
  }

  /** Who leads nothing need not know which term it is. */
  private static @Nullable Held held(JsonFields fields) {
    if (fields.isGiven("term")) {
      positive(fields, "term");
    }
    return fields.isGiven("token") || fields.isGiven("ticket")
        ? new Held(positive(fields, "term"), fields.wholeInQuotes("token"), fields.text("ticket"))
        : null;
  }

  /** The beginning of an incarnation, with its {@link #claims}. */
  public static NamedRequest.Attach attach(UUID session, JsonFields fields) {
    JsonFields client = fields.optionalObject("client");
    List<Operation> claims = claims(fields);
    boolean hasHolds = claims.stream().anyMatch(Operation.Reassert.class::isInstance);
    return checked(
        () ->
            new NamedRequest.Attach(
                session,
                positive(fields, "op"),
                ttl(fields),
                client == null
                    ? client("", "")
                    : client(client.textOrNothing("name"), client.textOrNothing("address")),
                hasHolds ? positive(fields, "term") : 0,
                claims,
                fields.isGiven("pendingNames")
                    ? (int) fields.whole("pendingNames", 0, Integer.MAX_VALUE)
                    : 0));
  }

  /** What a session leads since an earlier leader's time and what it wants, in this order. */
  public static List<Operation> claims(JsonFields fields) {
    List<Operation> claims = new ArrayList<>();
    fields.objects("holds").forEach(hold -> claims.add(new Operation.Reassert(hold(hold))));
    fields.objects("wishes").forEach(wish -> claims.add(new Operation.Want(wish(wish))));
    if (claims.size() > NamedRequest.MOST_OPERATIONS) {
      throw new UnreadableMessageException(
          "\"holds\" and \"wishes\" have at most "
              + NamedRequest.MOST_OPERATIONS
              + " entries together; send the others with keep-alives");
    }
    return claims;
  }

  /** What a session says again and again. */
  public static NamedRequest.KeepAlive keepAlive(UUID session, JsonFields fields) {
    List<Operation> operations =
        fields.objects("ops").stream().map(RequestReader::operation).toList();
    return checked(
        () ->
            new NamedRequest.KeepAlive(
                session,
                fields.wholeInQuotes("incarnation"),
                operations.isEmpty() && !fields.isGiven("op") ? 1 : positive(fields, "op"),
                operations,
                orZero(fields, "ackEvent"),
                orZero(fields, "waitMs")));
  }

  private static Operation operation(JsonFields fields) {
    String kind = fields.text("op");
    return switch (kind) {
      case "WISH" -> new Operation.Want(wish(fields));
      case "WITHDRAW" -> new Operation.Withdraw(positive(fields, "wish"));
      case "REASSERT" -> new Operation.Reassert(hold(fields));
      case "RELEASE" ->
          new Operation.Release(name(fields.text("name")), fields.wholeInQuotes("token"));
      default ->
          throw new UnreadableMessageException(
              "an operation must be WISH, WITHDRAW, REASSERT or RELEASE");
    };
  }

  private static Wish wish(JsonFields fields) {
    return checked(
        () ->
            new Wish(
                positive(fields, "wish"),
                fields.text("name"),
                fields.isGiven("priority")
                    ? (int) fields.whole("priority", Integer.MIN_VALUE, Integer.MAX_VALUE)
                    : 0,
                orZero(fields, "ageMs")));
  }

  private static Hold hold(JsonFields fields) {
    return checked(
        () ->
            new Hold(
                fields.text("name"),
                positive(fields, "wish"),
                fields.wholeInQuotes("token"),
                fields.text("ticket")));
  }

  /** The name of an election, as somebody wrote it. */
  public static String name(String written) {
    return checked(() -> ElectionName.check(written));
  }

  /** Runs what refuses values that are out of bounds. */
  public static <T> T checked(Supplier<T> made) {
    try {
      return made.get();
    } catch (IllegalArgumentException outOfBounds) {
      throw new UnreadableMessageException(String.valueOf(outOfBounds.getMessage()));
    }
  }

  private static Client client(String name, String address) {
    return checked(() -> new Client(name, address));
  }

  private static long ttl(JsonFields fields) {
    return fields.isGiven("ttlMs") ? orZero(fields, "ttlMs") : DEFAULT_TTL_MILLIS;
  }

  private static long positive(JsonFields fields, String name) {
    return fields.whole(name, 1, Long.MAX_VALUE);
  }

  private static long orZero(JsonFields fields, String name) {
    return fields.isGiven(name) ? fields.whole(name, 0, LONGEST_MILLIS) : 0;
  }
}
