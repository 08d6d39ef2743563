package io.election.member;

import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Elections;
import io.election.api.named.Client;
import io.election.api.thread.DaemonThreads;
import io.election.client.ElectionClient;
import io.election.engine.loop.Container;
import io.election.member.keys.KeyFormat;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.member.runtime.MemberRuntime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The client with which a member takes part in named elections. It opens at its first use. */
final class MemberElections {

  /** Enough for a client without running work to close. */
  private static final long HEAD_START_MILLIS = 100;

  private final Duration ttl;
  private final Duration drainTimeout;
  private final Optional<String> name;
  private final Container container;
  private final Instruments.Factory metrics;
  private @Nullable ElectionClient client;
  private boolean isClosed;

  MemberElections(Settings keys, Container container, Instruments.Factory metrics) {
    this.ttl = keys.value("election.client.ttl", KeyFormat::clientTtl);
    this.drainTimeout = keys.drainTimeout();
    this.name = keys.optional("election.client.name", text -> new Client(text, "").name());
    this.container = container;
    this.metrics = metrics;
  }

  synchronized Elections of(MemberRuntime node) {
    if (client == null) {
      if (isClosed) {
        throw new IllegalStateException("the node is closed");
      }
      ElectionStatus status = node.monitor().status();
      client =
          ElectionClient.beside(node.relay()::ask, Optional::empty)
              .name(name.orElse(String.valueOf(status.nodeId())))
              .address(
                  status.members().stream()
                      .filter(MemberStatus::self)
                      .map(MemberStatus::address)
                      .findFirst()
                      .orElse(""))
              .ttl(ttl)
              .drainTimeout(drainTimeout)
              .container(container)
              .open();
      client.observePartitions(metrics::showPartitions);
    }
    return client;
  }

  /**
   * Leaves all names while the node still decides them. If their work takes time, the node drains
   * beside it, so that one timeout covers both (rule R3).
   */
  void close(Runnable beginNodeDrain) {
    ElectionClient open;
    synchronized (this) {
      isClosed = true;
      open = client;
    }
    if (open == null) {
      return;
    }
    CountDownLatch closed = new CountDownLatch(1);
    DaemonThreads.named("election-stop", () -> runUnless(closed, beginNodeDrain)).start();
    try {
      // On the caller's thread: the client must not wait for a task that closes it.
      open.close();
    } finally {
      closed.countDown();
    }
  }

  private static void runUnless(CountDownLatch closed, Runnable action) {
    try {
      if (!closed.await(HEAD_START_MILLIS, TimeUnit.MILLISECONDS)) {
        action.run();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
