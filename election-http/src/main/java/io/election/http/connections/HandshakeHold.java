package io.election.http.connections;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.io.ByteArrayOutputStream;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first bytes of a connection from TLS until its turn in the {@link HandshakeQueue}. The
 * connection is still read, so that its end is noticed. Its {@link RequestDeadline} runs, and its
 * {@link BufferMeter} has counted the bytes.
 */
final class HandshakeHold extends ChannelInboundHandlerAdapter {

  /** A connection that has sent more does not wait. A client's first message is far shorter. */
  static final int MOST_BYTES = 16 * 1024;

  private final Function<EventLoop, HandshakeQueue> queues;
  private final ByteArrayOutputStream held = new ByteArrayOutputStream();
  private HandshakeQueue.@Nullable Place place;

  HandshakeHold(Function<EventLoop, HandshakeQueue> queues) {
    this.queues = queues;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    held.writeBytes(ByteBufUtil.getBytes(bytes));
    bytes.release();
    if (place == null) {
      place = queues.apply(context.channel().eventLoop()).add(() -> passOn(context));
    }
    if (held.size() > MOST_BYTES) {
      place.leave();
      passOn(context);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (place != null) {
      place.leave();
    }
    context.fireChannelInactive();
  }

  private void passOn(ChannelHandlerContext context) {
    // Netty reports the end of a connection in a later task, which may come after this turn.
    if (context.channel().isActive()) {
      context.pipeline().remove(this);
      context.fireChannelRead(Unpooled.wrappedBuffer(held.toByteArray()));
      context.fireChannelReadComplete();
    }
  }
}
