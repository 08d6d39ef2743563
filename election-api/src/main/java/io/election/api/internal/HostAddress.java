package io.election.api.internal;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Looks one host name up, and falls back on its last good address while look-ups fail or are slow
 * (rules M7, K21). One look-up runs at a time. Safe for use by any thread.
 */
public final class HostAddress {

  private static final Pattern WITHOUT_DNS = Pattern.compile("(?i)[0-9.]+|.*:.*|localhost");

  /** The time between the look-ups of {@link #hasLeft}. */
  private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final String host;
  private final Supplier<CompletableFuture<List<InetAddress>>> resolver;
  private volatile List<InetAddress> lastGood = List.of();

  // Guarded by this.
  private CompletableFuture<?> running = CompletableFuture.completedFuture(null);
  private CompletableFuture<Found> found = new CompletableFuture<>();
  private long recheckAtNanos = Long.MIN_VALUE;

  /**
   * The result of a look-up.
   *
   * @param isCurrent false for the address that an earlier look-up has found
   */
  public record Found(InetAddress address, boolean isCurrent) {}

  /** Blocks like {@link InetAddress#getAllByName}. */
  public interface BlockingResolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  /**
   * @param resolver begins a look-up, and does not block
   */
  public HostAddress(String host, Supplier<CompletableFuture<InetAddress>> resolver) {
    this(() -> resolver.get().thenApply(List::of), host);
  }

  private HostAddress(Supplier<CompletableFuture<List<InetAddress>>> resolver, String host) {
    this.host = host;
    this.resolver = resolver;
  }

  /** Creates one whose look-ups block one of these threads. */
  public static HostAddress of(String host, BlockingResolver resolver, Executor threads) {
    return new HostAddress(
        () -> {
          CompletableFuture<List<InetAddress>> address = new CompletableFuture<>();
          threads.execute(
              () -> {
                try {
                  address.complete(List.of(resolver.resolve(host)));
                } catch (UnknownHostException | RuntimeException | Error failure) {
                  address.completeExceptionally(failure);
                }
              });
          return address;
        },
        host);
  }

  /** Returns false for an IP address and for {@code localhost}. */
  public static boolean needsDns(@Nullable String host) {
    return host != null && !WITHOUT_DNS.matcher(host).matches();
  }

  /** Returns the URL with this address as its host. */
  public static URI at(InetAddress address, URI url) {
    String literal = address.getHostAddress();
    return URI.create(
        url.getScheme()
            + "://"
            + (literal.contains(":") ? "[" + literal + "]" : literal)
            + (url.getPort() < 0 ? "" : ":" + url.getPort())
            + url.getRawPath()
            + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
  }

  /** Begins a look-up, or joins the running one. It fails only if there is no last good address. */
  public synchronized CompletableFuture<Found> lookUp() {
    if (running.isDone()) {
      CompletableFuture<Found> next = new CompletableFuture<>();
      running =
          resolver
              .get()
              .whenComplete(
                  (addresses, failure) -> {
                    if (failure == null) {
                      lastGood = addresses;
                      next.complete(new Found(addresses.get(0), true));
                    } else {
                      fallBack(next, failure);
                    }
                  });
      found = next;
    }
    return found;
  }

  /** Ends the wait of all callers for a slow look-up. The look-up itself goes on. */
  public void stopWaitingFor(CompletableFuture<Found> lookup) {
    fallBack(lookup, new UnknownHostException(host + ": no name server has answered in time"));
  }

  private void fallBack(CompletableFuture<Found> lookup, Throwable failure) {
    List<InetAddress> known = lastGood;
    if (known.isEmpty()) {
      lookup.completeExceptionally(failure);
    } else {
      lookup.complete(new Found(known.get(0), false));
    }
  }

  /** Whether any look-up has succeeded. */
  public boolean isKnown() {
    return !lastGood.isEmpty();
  }

  /** Returns all addresses of the latest successful look-up. */
  public List<InetAddress> addresses() {
    return lastGood;
  }

  /**
   * Whether the latest successful look-up lacks this address. Begins another look-up now and then,
   * and never waits for it.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A later call sees its result.
  public synchronized boolean hasLeft(InetAddress address, long nowNanos) {
    if (nowNanos >= recheckAtNanos) {
      recheckAtNanos = nowNanos + RECHECK_NANOS;
      lookUp();
    }
    return isKnown() && !lastGood.contains(address);
  }

  /** Whether a look-up is running, and no caller has fallen back on the last good address. */
  public synchronized boolean isAwaited() {
    return !running.isDone() && !found.isDone();
  }

  /**
   * Serves an HTTP client that looks names up by itself, and blocks for at most the patience.
   *
   * @return the address to use instead of the name; null if the name works, or no address is known
   */
  public @Nullable InetAddress standIn(Duration patience) {
    CompletableFuture<Found> lookup = lookUp();
    if (!isKnown()) {
      return null;
    }
    try {
      Found result = lookup.get(patience.toNanos(), TimeUnit.NANOSECONDS);
      return result.isCurrent() ? null : result.address();
    } catch (TimeoutException | ExecutionException slow) {
      stopWaitingFor(lookup);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return lastGood.get(0);
  }
}
