package io.election.http.connections;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes that one connection keeps in memory for the {@link BufferBudget}: its request
 * until that is answered, and what its client has not read. All of it happens on the connection's
 * event loop, unless a method says otherwise.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the pipeline.
final class BufferMeter extends ChannelDuplexHandler {

  /** Heartbeats and plain keep-alives are shorter, so they are neither counted nor refused. */
  static final int FREE_BYTES = 4096;

  private final BufferBudget budget;
  private volatile @Nullable ChannelHandlerContext context;
  private volatile boolean closed;
  private long received;
  private final AtomicLong unsent = new AtomicLong();
  private long reported;
  private boolean awaitsBody;
  private boolean discardsBody;

  BufferMeter(BufferBudget budget) {
    this.budget = budget;
  }

  BufferBudget budget() {
    return budget;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    this.context = context;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof ByteBuf bytes && !discardsBody) {
      received += bytes.readableBytes();
      report();
    }
    context.fireChannelRead(message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    int length = message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
    unsent.addAndGet(length);
    ChannelPromise sent = promise.unvoid();
    sent.addListener(
        done -> {
          unsent.addAndGet(-length);
          report();
        });
    context.write(message, sent);
    report();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    closed = true;
    report();
    context.fireChannelInactive();
  }

  void requestBegins(boolean withBody) {
    awaitsBody = withBody;
  }

  void requestEnds() {
    awaitsBody = false;
    discardsBody = false;
  }

  /** The request is forgotten, and so is the rest of its body. */
  void answerEnds() {
    discardsBody = awaitsBody;
    received = 0;
    report();
  }

  private void report() {
    long bytes = closed ? 0 : Math.max(0, received + unsent.get() - FREE_BYTES);
    if (bytes != reported) {
      reported = bytes;
      budget.update(this, bytes);
    }
  }

  /** May be called by any thread. */
  boolean hasUnsentBytes() {
    return unsent.get() > 0;
  }

  /** Closes the connection without waiting for unsent bytes. May be called by any thread. */
  void abort() {
    closed = true;
    ChannelHandlerContext known = context;
    if (known != null) {
      known.close();
    }
  }
}
