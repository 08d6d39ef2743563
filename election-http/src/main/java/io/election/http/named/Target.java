package io.election.http.named;

import io.election.api.named.Numbered;
import io.election.http.access.Endpoints;
import io.election.http.json.UnreadableMessageException;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The path and query of a request, decoded strictly. The framework cuts both at a semicolon and
 * replaces invalid UTF-8, and either would make one name of two.
 */
public final class Target {

  private final String path;
  private final String query;

  private Target(String path, String query) {
    this.path = path;
    this.query = query;
  }

  /** The target of a request to one of our endpoints. */
  public static Target of(RoutingContext request) {
    return new Target(
        request.normalizedPath().substring(Endpoints.prefix().length()),
        Objects.requireNonNullElse(request.request().query(), ""));
  }

  /** The name in {@code /elections/{name}}; not checked yet. */
  public String name() {
    return decode(path.split("/", -1)[2], "the name of an election");
  }

  /** The id in {@code /elections/{name}/candidates/{id}}. */
  public String candidate() {
    return decode(path.split("/", -1)[4], "the id of a candidate");
  }

  /**
   * Refuses {@code /elections/;a} and {@code /elections/events;a}, which ask for a name and are
   * routed to an endpoint that takes none.
   */
  @SuppressWarnings("OrphanedFormatString") // %3B is percent-encoding.
  public Target withoutName() {
    if (path.contains(";")) {
      throw new UnreadableMessageException("write the semicolon in this path as %3B");
    }
    return this;
  }

  /** A parameter of the query; null if there is none. */
  public @Nullable String parameter(String name) {
    for (String pair : query.split("&", -1)) {
      if (pair.startsWith(name + "=")) {
        return decode(pair.substring(name.length() + 1).replace('+', ' '), '"' + name + '"');
      }
    }
    return null;
  }

  /** A parameter of the query; empty if there is none. */
  public String text(String name) {
    return Objects.requireNonNullElse(parameter(name), "");
  }

  /** A parameter of the query that is a number from 1; 0 if there is none. */
  public long number(String name) {
    String digits = parameter(name);
    if (digits == null) {
      return Numbered.NONE;
    }
    long number = digits.matches("[0-9]{1,19}") ? Long.parseUnsignedLong(digits) : 0;
    if (number < 1) {
      throw new UnreadableMessageException('"' + name + "\" must be a whole number from 1");
    }
    return number;
  }

  /** The server hands over each byte that was not percent-encoded as one character. */
  private static String decode(String encoded, String what) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      int index = 0;
      while (index < encoded.length()) {
        char next = encoded.charAt(index);
        bytes.write(next == '%' ? HexFormat.fromHexDigits(encoded, index + 1, index + 3) : next);
        index += next == '%' ? 3 : 1;
      }
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes.toByteArray()))
          .toString();
    } catch (CharacterCodingException
        | IllegalArgumentException
        | IndexOutOfBoundsException invalid) {
      throw new UnreadableMessageException(what + " is not percent-encoded UTF-8");
    }
  }
}
