package io.election.client.finder;

import io.election.api.internal.ClusterIdentity;
import io.election.api.transport.Loopback;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The only cluster that one client takes part in (rule K23). Another cluster would grant the same
 * names. Safe for use by any thread.
 */
public final class ExpectedCluster {

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  /** For a command, which leads nothing. */
  public static final ExpectedCluster ANY = new ExpectedCluster(null, false, () -> null);

  /** The longest wait of a {@link FirstAttach} for further answers after the first. */
  final Duration longestWait;

  private final @Nullable String id;
  private final boolean pins;
  private final Supplier<@Nullable String> ofOwnNode;

  // Guarded by this.
  private @Nullable String pinned;
  private @Nullable String chosen;
  private boolean awaitsChoice;
  private boolean isTied;

  private ExpectedCluster(@Nullable String id, boolean pins, Supplier<@Nullable String> ofOwnNode) {
    this(id, pins, ofOwnNode, LONGEST_WAIT);
  }

  private ExpectedCluster(
      @Nullable String id,
      boolean pins,
      Supplier<@Nullable String> ofOwnNode,
      Duration longestWait) {
    this.longestWait = longestWait;
    this.id = id;
    this.pins = pins;
    this.ofOwnNode = ofOwnNode;
  }

  /**
   * Expects the cluster of the first session. On loopback, people delete a cluster and start
   * another while their clients run, and no DNS can mislead these.
   *
   * @param id null if the user has named none
   */
  public static ExpectedCluster at(List<URI> urls, @Nullable String id) {
    boolean isLocal =
        urls.stream().allMatch(url -> Loopback.isCalled(String.valueOf(url.getHost())));
    return new ExpectedCluster(id, !isLocal, () -> null);
  }

  /** Expects the cluster that the node in this process belongs to at present. */
  public static ExpectedCluster ofMember(String id, Supplier<@Nullable String> identity) {
    return new ExpectedCluster(id, false, identity);
  }

  /** Returns a new one with another wait for slow URLs, so that tests need no prompt machine. */
  public ExpectedCluster waitingUpTo(Duration wait) {
    return new ExpectedCluster(id, pins, ofOwnNode, wait);
  }

  /** Returns the cluster id for each request, or null. */
  public @Nullable String id() {
    return id;
  }

  /** Returns the identity for each request, or null. */
  public @Nullable String identity() {
    return pins ? pinnedOrChosen() : ofOwnNode.get();
  }

  private synchronized @Nullable String pinnedOrChosen() {
    return pinned == null ? chosen : pinned;
  }

  /** Whether the next session would bind this client to a cluster that no id or count confirms. */
  public boolean isUndecided() {
    return pins && id == null && pinnedOrChosen() == null;
  }

  /**
   * Forgets the last choice, and lets no session bind the client before the next.
   *
   * @return false if there is nothing to choose
   */
  synchronized boolean beginChoice() {
    chosen = null;
    awaitsChoice = pins && pinned == null;
    return awaitsChoice;
  }

  /**
   * @param identity null if no node has shown one
   */
  synchronized void choose(@Nullable String identity) {
    chosen = identity;
    awaitsChoice = false;
    isTied = false;
  }

  synchronized void noteTie() {
    isTied = true;
  }

  /** Whether the latest count has ended in a tie, which only new connections may end. */
  public synchronized boolean isTied() {
    return isTied;
  }

  /**
   * Returns whether an answer with this identity counts. Its request may have left before the
   * identity was pinned.
   *
   * @param servesSession whether the answer begins or renews a session
   */
  public boolean admits(@Nullable String shown, boolean servesSession) {
    if (pins && servesSession) {
      pin(shown);
    }
    return !ClusterIdentity.differ(identity(), shown);
  }

  private synchronized void pin(@Nullable String shown) {
    if (pinned == null && !awaitsChoice && !ClusterIdentity.differ(chosen, shown)) {
      pinned = shown;
    }
  }
}
