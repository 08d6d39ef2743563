package io.election.http.access;

import io.election.http.json.Problem;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Who takes part in named elections, as the guard of the endpoint has found out.
 *
 * @param principal as whom the client has logged in; empty where nobody has to
 * @param names which names it may lead, between commas: {@code billing}, or {@code shards/*} for
 *     all that begin so
 */
public record Applicant(String principal, Supplier<String> names) {

  static final String ALL_NAMES = "*";

  private static final Applicant ANYBODY = new Applicant("", () -> ALL_NAMES);

  /** Who sends this request, which has passed the guard. */
  public static Applicant of(RoutingContext request) {
    Applicant known = request.get(Applicant.class.getName());
    return known == null ? ANYBODY : known;
  }

  void standIn(RoutingContext request) {
    request.put(Applicant.class.getName(), this);
  }

  /** Why the client may not lead this name; empty if it may. */
  Optional<Problem> refuse(String name) {
    String allowed = names.get();
    if (allowed.equals(ALL_NAMES) || patterns(allowed).anyMatch(pattern -> isLike(pattern, name))) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            403,
            String.format(
                Locale.ROOT,
                "user %s may not lead this name, only %s (election.security.elect.%1$s)",
                principal,
                allowed)));
  }

  static Stream<String> patterns(String names) {
    return Stream.of(names.split(",")).map(String::strip);
  }

  static boolean isLike(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : name.equals(pattern);
  }
}
