package io.election.transport.rest.client;

import io.election.transport.stream.StreamUpgrade;
import io.election.transport.stream.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A connection of the HTTP server after its upgrade. It stands between TLS and the HTTP codec. */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is reported.
final class ChannelWire implements Wire {

  private final ChannelHandlerContext context;
  private final AtomicLong unsentBytes = new AtomicLong();

  private ChannelWire(ChannelHandlerContext context) {
    this.context = context;
  }

  /** Runs on the channel's event loop. */
  static void attach(Channel channel, StreamUpgrade upgrade) {
    ChannelPipeline pipeline = channel.pipeline();
    // It would see no traffic any more. The transport has a timeout of its own.
    IdleStateHandler idle = pipeline.get(IdleStateHandler.class);
    if (idle != null) {
      pipeline.remove(idle);
    }
    pipeline.addBefore(
        pipeline.context(HttpRequestDecoder.class).name(), null, new Reader(upgrade));
  }

  @Override
  public void write(ByteBuffer bytes) {
    int length = bytes.remaining();
    unsentBytes.addAndGet(length);
    // Netty would let a write on the event loop overtake those that other threads have queued.
    onEventLoop(
        () ->
            context
                .writeAndFlush(Unpooled.wrappedBuffer(bytes))
                .addListener(written -> unsentBytes.addAndGet(-length)));
  }

  @Override
  public long unsentBytes() {
    return unsentBytes.get();
  }

  @Override
  public void close() {
    onEventLoop(context::close);
  }

  private void onEventLoop(Runnable task) {
    try {
      context.executor().execute(task);
    } catch (RejectedExecutionException stopped) {
      // The event loop has closed its channels.
    }
  }

  private static final class Reader extends SimpleChannelInboundHandler<ByteBuf> {
    private final StreamUpgrade upgrade;
    private Wire.@Nullable Receiver receiver;

    Reader(StreamUpgrade upgrade) {
      this.upgrade = upgrade;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      Wire.Receiver attached = upgrade.attach(new ChannelWire(context));
      receiver = attached;
      context.channel().closeFuture().addListener(closed -> attached.closed());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
      Objects.requireNonNull(receiver).received(bytes.nioBuffer());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }
}
