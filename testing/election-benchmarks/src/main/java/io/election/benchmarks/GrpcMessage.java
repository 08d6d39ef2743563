package io.election.benchmarks;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** As much of protocol buffers as etcd's calls need: whole numbers, bytes and messages. */
final class GrpcMessage {

  private static final int BYTES = 2;

  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final Map<Integer, Object> fields = new HashMap<>();

  static GrpcMessage read(byte[] bytes) {
    GrpcMessage message = new GrpcMessage();
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    while (rest.hasRemaining()) {
      int tag = (int) number(rest);
      long value = number(rest);
      if ((tag & 7) == BYTES) {
        byte[] inside = new byte[(int) value];
        rest.get(inside);
        message.fields.put(tag >> 3, inside);
      } else {
        message.fields.put(tag >> 3, value);
      }
    }
    return message;
  }

  private static long number(ByteBuffer bytes) {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes.get();
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  /** Zero is not written by anybody. */
  long number(int field) {
    return (long) fields.getOrDefault(field, 0L);
  }

  GrpcMessage message(int field) {
    return read((byte[]) fields.getOrDefault(field, new byte[0]));
  }

  GrpcMessage put(int field, long number) {
    write((long) field << 3);
    write(number);
    return this;
  }

  GrpcMessage put(int field, byte[] bytes) {
    write((long) field << 3 | BYTES);
    write(bytes.length);
    written.writeBytes(bytes);
    return this;
  }

  GrpcMessage put(int field, GrpcMessage message) {
    return put(field, message.written.toByteArray());
  }

  private void write(long number) {
    long rest = number;
    while ((rest & ~0x7fL) != 0) {
      written.write(((int) rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    written.write((int) rest);
  }

  /** As gRPC sends it. */
  Buffer frame() {
    return Buffer.buffer()
        .appendByte((byte) 0)
        .appendInt(written.size())
        .appendBytes(written.toByteArray());
  }

  /** Takes a stream of gRPC apart. */
  static final class Frames implements Handler<Buffer> {

    private static final int HEAD = 5;

    private final Consumer<GrpcMessage> reader;
    private Buffer unread = Buffer.buffer();

    Frames(Consumer<GrpcMessage> reader) {
      this.reader = reader;
    }

    @Override
    public void handle(Buffer more) {
      unread = unread.length() == 0 ? more : unread.appendBuffer(more);
      while (unread.length() >= HEAD && unread.length() >= HEAD + unread.getInt(1)) {
        int end = HEAD + unread.getInt(1);
        byte[] message = unread.getBytes(HEAD, end);
        unread = unread.getBuffer(end, unread.length());
        reader.accept(GrpcMessage.read(message));
      }
    }
  }
}
