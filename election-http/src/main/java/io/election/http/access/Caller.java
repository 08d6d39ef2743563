package io.election.http.access;

import io.election.api.transport.Loopback;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a request tells of who sends it, before any login. */
public record Caller(HttpServerRequest request) {

  /** What proxies add; whoever sends these speaks for somebody else. */
  private static final List<String> FORWARDED =
      List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP");

  /**
   * Whether the name by which this node was called is no name of the machine for itself. A page may
   * have made its own name point here (DNS rebinding): its browser then says that name. A program
   * that says no name at all, such as a health check, is no browser.
   */
  boolean saysAnotherName() {
    HostAndPort authority = request.authority();
    return authority != null && !Loopback.isCalled(authority.host());
  }

  /** The header {@code Host}, or its counterpart in HTTP/2; null if there is none. */
  @Nullable String host() {
    HostAndPort authority = request.authority();
    return authority == null ? null : authority.toString();
  }

  /** Whether it comes over the loopback interface, and no proxy has added a header. */
  public boolean isLocal() {
    return Loopback.isCalled(address()) && !isForwarded();
  }

  /**
   * Whether a program on this machine asks, over the loopback interface or by the address that the
   * others use: the connection has the same one at both ends then. It calls the machine by a name
   * for itself; what comes in through a proxy that adds nothing says another one.
   *
   * @param ownHost what the members call this node
   */
  boolean isOnThisMachine(String ownHost) {
    boolean comesFromHere =
        Loopback.isCalled(address()) || address().equals(request.localAddress().hostAddress());
    return comesFromHere
        && !isForwarded()
        && (!saysAnotherName() || List.of(address(), ownHost).contains(request.authority().host()));
  }

  /**
   * Whether a browser sends it. Not every browser tells every server where a request comes from,
   * but all have called themselves the same for thirty years, and no page can change that for a
   * request that it may send anywhere.
   */
  public boolean isBrowser() {
    String agent = request.getHeader(HttpHeaders.USER_AGENT);
    return request.headers().contains(HttpHeaders.ORIGIN)
        || request.headers().contains("Sec-Fetch-Site")
        || agent != null && agent.startsWith("Mozilla/");
  }

  /** Whether a page from another address sends it. */
  public boolean isOtherSite() {
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    return origin != null && !MemberPages.isFromHere(origin, request);
  }

  /** The address that it comes from. */
  String address() {
    return request.remoteAddress().hostAddress();
  }

  private boolean isForwarded() {
    return FORWARDED.stream().anyMatch(request.headers()::contains);
  }
}
