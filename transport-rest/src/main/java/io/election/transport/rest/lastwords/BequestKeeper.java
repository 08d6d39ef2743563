package io.election.transport.rest.lastwords;

import io.election.api.Member;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.transport.Bequest;
import io.election.api.transport.LastWords;
import io.election.transport.rest.wire.PeerMessages;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a leader leaves to others, and passes it on to the process that would tell them, if
 * there is one (rule H5). Safe for use by any thread.
 */
public final class BequestKeeper implements AutoCloseable {

  private static final Logger LOG = QueuedLogger.create();

  /** Each has its part of the time for which the followers are bound. */
  private static final int MOST_HEIRS = 4;

  private final int nodeId;
  private final Function<Member, String> urls;
  private @Nullable ExecutorProcess executor;
  private @Nullable Bequest newest;
  private boolean isYetToBegin;
  private boolean closed;

  /**
   * @param urls where last words to a member go
   */
  public BequestKeeper(int nodeId, Function<Member, String> urls) {
    this.nodeId = nodeId;
    this.urls = urls;
  }

  /**
   * Starts the process if there must be one. If there only may be, it is started when there is
   * something to tell for the first time: a follower has nothing to leave.
   *
   * @throws IllegalArgumentException if there must be one and cannot
   */
  public synchronized void open(LastWords wanted) {
    if (wanted == LastWords.ON) {
      try {
        begin(ExecutorProcess.start());
      } catch (NoExecutorException none) {
        throw new IllegalArgumentException(
            "election.last-words=on is not possible: " + none.getMessage() + "; write auto or off",
            none);
      }
    }
    isYetToBegin = wanted == LastWords.AUTO;
  }

  private void tryToBegin() {
    try {
      begin(ExecutorProcess.start());
    } catch (NoExecutorException none) {
      log(Level.INFO, "if this node dies, the others wait for a timeout: " + none.getMessage());
    }
  }

  private synchronized void begin(ExecutorProcess started) {
    if (closed) {
      started.close();
      return;
    }
    executor = started;
    String ready = "if this node dies, process " + started.pid() + " tells the others at once";
    // Not on the thread that writes: a log that blocks would hold the next line up.
    started
        .write(line(newest))
        .thenRunAsync(() -> log(Level.INFO, ready))
        .thenRun(() -> started.whenEnded(this::ended));
  }

  private synchronized void ended() {
    executor = null;
    if (!closed) {
      log(
          Level.WARNING,
          "the process that would tell the others of this node's death has ended; until this node"
              + " is restarted, they would wait for a timeout");
    }
  }

  private void log(Level level, String message) {
    LOG.log(level, String.format(Locale.ROOT, "node %d: %s", nodeId, message));
  }

  /**
   * Keeps this in place of what was kept before. Returns at once.
   *
   * @param bequest null if there is nothing to be told any more
   * @return completes when what was kept before will not be told; never exceptionally
   */
  public synchronized CompletionStage<Void> keep(@Nullable Bequest bequest) {
    newest = bequest;
    if (isYetToBegin && bequest != null) {
      isYetToBegin = false;
      DaemonThreads.named("election-last-words-start", this::tryToBegin).start();
    }
    return executor == null
        ? CompletableFuture.completedStage(null)
        : executor.write(line(bequest));
  }

  /** The form stands in {@code executor.sh}. */
  private String line(@Nullable Bequest bequest) {
    if (bequest == null) {
      return "";
    }
    Duration patience = bequest.promise().dividedBy(MOST_HEIRS);
    List<String> fields = new ArrayList<>();
    fields.add(String.valueOf(bequest.promise().toMillis()));
    fields.add(String.format(Locale.ROOT, "%.3f", patience.toNanos() / 1e9));
    fields.add(new String(PeerMessages.writeLastWords(bequest.token()), StandardCharsets.UTF_8));
    bequest.heirs().stream().limit(MOST_HEIRS).map(urls).forEach(fields::add);
    return String.join("\t", fields);
  }

  /** Has nothing told any more, and lets the process end. Takes a second at most. */
  @Override
  public void close() {
    ExecutorProcess last;
    synchronized (this) {
      closed = true;
      last = executor;
      executor = null;
    }
    if (last != null) {
      last.close();
    }
  }
}
