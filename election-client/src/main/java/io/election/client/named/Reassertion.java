package io.election.client.named;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;

/**
 * Decides when a holder asks for another extension, and how many names it reasserts in one request
 * (rule N29). A request for an extension queues behind one page of every other holder, so pages are
 * small while the leader is slow.
 */
final class Reassertion {

  /** Each request has a cost of its own, and a distant client has few round trips in a ttl. */
  private static final int SMALLEST_PAGE = 20;

  private static final int MOST_PAGES = 8;
  private static final int GROWTH = 4;

  /** A prompt answer takes at most this part of a lease. */
  private static final int PROMPT_PART = 16;

  /** An answer that takes more than this part of a lease has waited in a long queue. */
  private static final int QUEUED_PART = 6;

  /** The application is warned when half of a lease is left, so the answer should come before. */
  private static final int EXTENSIONS_IN_LEASE = 3;

  private long repeatAtNanos = Long.MAX_VALUE;
  private long pageAtNanos = Long.MIN_VALUE;
  private long leaseNanos;
  private int smallestPage;
  private int page;

  /** Starts over, with so many names to reassert. */
  void begin(int names) {
    smallestPage = Math.max(SMALLEST_PAGE, (names + MOST_PAGES - 1) / MOST_PAGES);
    page = smallestPage;
    pageAtNanos = Long.MIN_VALUE;
  }

  /** An extension of less than a lease is the last one that this leader can give. */
  void extended(NamedResponse.Attached attached, long sentAtNanos) {
    leaseNanos = attached.leaseMillis() * 1_000_000;
    boolean isLast = attached.extensionMillis() < attached.leaseMillis();
    repeatAtNanos = isLast ? Long.MAX_VALUE : sentAtNanos + leaseNanos / EXTENSIONS_IN_LEASE;
  }

  /** A long queue shrinks only if the holders pause, so each does for as long as it has waited. */
  void pageAnswered(long afterNanos, long nowNanos) {
    if (afterNanos > leaseNanos / QUEUED_PART) {
      pageAtNanos = nowNanos + Math.min(afterNanos, leaseNanos / EXTENSIONS_IN_LEASE);
    }
    boolean isPrompt = afterNanos <= leaseNanos / PROMPT_PART;
    page = isPrompt ? Math.min(page * GROWTH, NamedRequest.MOST_OPERATIONS) : smallestPage;
  }

  /** No further extension is needed, or none can be had. */
  void end() {
    repeatAtNanos = Long.MAX_VALUE;
  }

  long repeatAtNanos() {
    return repeatAtNanos;
  }

  /** No page is sent before this. The repeated attach renews the session meanwhile. */
  long pageAtNanos() {
    return repeatAtNanos == Long.MAX_VALUE ? Long.MIN_VALUE : pageAtNanos;
  }

  /** Without a further extension, small pages would only waste the time that is left. */
  int mostOperations() {
    return Math.min(
        NamedRequest.MOST_OPERATIONS, repeatAtNanos == Long.MAX_VALUE ? Integer.MAX_VALUE : page);
  }
}
