package io.election.transport.rest.client;

import io.election.api.thread.DaemonThreads;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An event loop for the connections of members alone. On a loop of the HTTP server a heartbeat
 * would wait behind a thousand clients that look for the leader, and the leader would lose its
 * lease. The thread runs only while it has a connection. Safe for use by any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
final class PeerLoop {

  // Guarded by this.
  private @Nullable EventLoopGroup loop;
  private int channels;

  /**
   * Moves a channel here, and runs the task before anything more is read from it. A channel of a
   * native transport stays where it is. Must run on the channel's event loop.
   */
  void adopt(Channel channel, Runnable task) {
    if (!(channel.eventLoop() instanceof NioEventLoop)) {
      task.run();
      return;
    }
    channel.config().setAutoRead(false);
    ChannelPromise registered = new DefaultChannelPromise(channel);
    registered.addListener(
        outcome -> {
          if (outcome.isSuccess()) {
            task.run();
            channel.config().setAutoRead(true);
          } else {
            channel.close();
          }
        });
    channel
        .deregister()
        .addListener(
            left -> {
              acquire().register(registered);
              channel.closeFuture().addListener(closed -> release());
            });
  }

  private synchronized EventLoopGroup acquire() {
    channels++;
    if (loop == null) {
      loop = new NioEventLoopGroup(1, DaemonThreads.factory("election-stream-in"));
    }
    return loop;
  }

  private synchronized void release() {
    if (--channels == 0 && loop != null) {
      // The last events of a closed channel are tasks, which a quiet period lets run.
      loop.shutdownGracefully(100, 1_000, TimeUnit.MILLISECONDS);
      loop = null;
    }
  }
}
