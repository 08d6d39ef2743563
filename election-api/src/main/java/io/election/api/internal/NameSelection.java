package io.election.api.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.named.NamedRequest.Browse;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks for the holders of several names in one {@link Browse} (rule K18). A new kind of request
 * would break the users' transports, since the type is sealed.
 *
 * <p>The request is that for the first name alone: it is the prefix, and the limit is 1. The other
 * names stand in {@code after}, each behind its length: {@code " and.6.orders4.mail"}. That text
 * sorts before the prefix, so nodes up to 0.7.0 ignore it and answer for the first name.
 */
public final class NameSelection {

  /** The most names of a request. Both transports serve a page of this size without a place. */
  public static final int MOST = 50;

  /** With the longest prefix, a URL stays below the 2,048 bytes that strict proxies allow. */
  private static final int MOST_BYTES_IN_URL = 1_200;

  private static final String MARK = " and.";
  private static final Pattern LENGTH = Pattern.compile("([1-9][0-9]{0,2})\\.");

  private NameSelection() {}

  /** Returns the request for the first of these names, and for as many of the next as fit. */
  public static Browse request(List<String> names) {
    String first = names.get(0);
    StringBuilder others = new StringBuilder();
    int bytes = bytesInUrl(MARK);
    for (String name : names.subList(1, Math.min(MOST, names.size()))) {
      String entry = name.length() + "." + name;
      bytes += bytesInUrl(entry);
      if (bytes > MOST_BYTES_IN_URL) {
        break;
      }
      others.append(entry);
    }
    Browse several = new Browse(first, MARK + others, 1);
    return namesIn(several).isEmpty() ? new Browse(first, "", 1) : several;
  }

  private static int bytesInUrl(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20").length();
  }

  /** Returns the names that a request selects; none if it asks for an ordinary page. */
  public static List<String> namesIn(Browse request) {
    String text = request.after();
    if (request.limit() != 1
        || !text.startsWith(MARK)
        || text.length() > MOST_BYTES_IN_URL
        || text.compareTo(request.prefix()) >= 0) {
      return List.of();
    }
    List<String> names = new ArrayList<>(List.of(request.prefix()));
    Matcher length = LENGTH.matcher(text);
    int end = MARK.length();
    while (names.size() < MOST && length.region(end, text.length()).lookingAt()) {
      end = length.end() + Integer.parseInt(length.group(1));
      if (end > text.length()) {
        return List.of();
      }
      names.add(text.substring(length.end(), end));
    }
    return end == text.length() && names.size() > 1 ? List.copyOf(names) : List.of();
  }
}
