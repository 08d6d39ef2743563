package io.election.http.connections;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets new connections wait while the server replaces its certificates. Vert.x has no TLS context
 * during that time, and drops each connection that it sets up with a {@link NullPointerException}.
 * The pause holds up only the thread that accepts, and only with {@link BoundedTransport}.
 */
public final class AcceptPause extends ChannelInboundHandlerAdapter {

  /** A pause that never ends must not keep the server from stopping. */
  private static final long LONGEST_WAIT_SECONDS = 10;

  /** A connection holds one permit until it is set up, and a pause holds all. */
  private static final Semaphore PERMITS = new Semaphore(Integer.MAX_VALUE, true);

  AcceptPause() {}

  /** Returns when all accepted connections are set up. {@link #end} must follow. */
  public static void begin() {
    PERMITS.acquireUninterruptibly(Integer.MAX_VALUE);
  }

  /** Ends the pause. */
  public static void end() {
    PERMITS.release(Integer.MAX_VALUE);
  }

  @Override
  public void channelRead(ChannelHandlerContext acceptor, Object accepted)
      throws InterruptedException {
    if (PERMITS.tryAcquire(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS)) {
      ((Channel) accepted).pipeline().addLast(new SetUp());
    }
    acceptor.fireChannelRead(accepted);
  }

  /** Netty registers a connection after the server has added its handlers. */
  private static final class SetUp extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRegistered(ChannelHandlerContext connection) {
      connection.fireChannelRegistered().pipeline().remove(this);
    }

    /** Netty also calls this if the connection is closed first. */
    @Override
    public void handlerRemoved(ChannelHandlerContext connection) {
      PERMITS.release();
    }
  }
}
