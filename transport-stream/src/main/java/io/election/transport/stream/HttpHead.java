package io.election.transport.stream;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The start line and the headers of an HTTP/1 request or response.
 *
 * @param headers by their names in lower case
 */
record HttpHead(String startLine, Map<String, String> headers) {

  static final int MOST_BYTES = 8 * 1024;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

  @Nullable String header(String name) {
    return headers.get(name.toLowerCase(Locale.ROOT));
  }

  /** Whether a header holds this token, alone or in a list. */
  boolean lists(String name, String token) {
    String value = header(name);
    return value != null
        && Arrays.stream(value.split(",", -1))
            .anyMatch(part -> part.strip().equalsIgnoreCase(token));
  }

  /** Whether a browser sent this request, by the same signs as in the HTTP API. */
  boolean isFromBrowser() {
    String agent = header("User-Agent");
    return header("Origin") != null
        || header("Sec-Fetch-Site") != null
        || (agent != null && agent.startsWith("Mozilla/"));
  }

  /** Whether a proxy has added one of its headers. */
  boolean isForwarded() {
    return Stream.of(
            "Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP")
        .anyMatch(name -> header(name) != null);
  }

  /** Collects a head. It takes only visible ASCII in lines that end with CR LF, and no folding. */
  static final class Reader {
    private final StringBuilder line = new StringBuilder();
    private final Map<String, String> headers = new HashMap<>();
    private @Nullable String startLine;
    private boolean afterReturn;
    private int count;

    /**
     * Consumes bytes up to the end of the head.
     *
     * @return null if all bytes are consumed and the head is incomplete
     */
    @Nullable HttpHead read(ByteBuffer bytes) throws ProtocolException {
      while (bytes.hasRemaining()) {
        int next = bytes.get();
        if (++count > MOST_BYTES) {
          throw new ProtocolException("the HTTP head is longer than " + MOST_BYTES + " bytes");
        }
        if (afterReturn && next == '\n') {
          if (startLine != null && line.isEmpty()) {
            return new HttpHead(startLine, Map.copyOf(headers));
          }
          endLine();
        } else if (afterReturn || !(next == '\r' || next == '\t' || (next >= ' ' && next < 127))) {
          throw new ProtocolException("this is not plain HTTP/1; does only one end use TLS?");
        } else if (next != '\r') {
          line.append((char) next);
        }
        afterReturn = next == '\r';
      }
      return null;
    }

    private void endLine() throws ProtocolException {
      if (startLine == null) {
        startLine = line.toString();
      } else {
        int colon = line.indexOf(":");
        String name = line.substring(0, Math.max(0, colon));
        if (!NAME.matcher(name).matches()) {
          throw new ProtocolException("an HTTP header is malformed");
        }
        // A repeated header becomes a list, which is not a valid length, host or hello.
        headers.merge(
            name.toLowerCase(Locale.ROOT),
            line.substring(colon + 1).strip(),
            (first, second) -> first + "," + second);
      }
      line.setLength(0);
    }
  }
}
