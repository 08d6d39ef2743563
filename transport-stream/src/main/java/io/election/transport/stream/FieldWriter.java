package io.election.transport.stream;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a frame. {@link FieldReader} reads them in the same order. */
final class FieldWriter {

  private ByteBuffer buffer = ByteBuffer.allocate(256);

  FieldWriter int8(int value) {
    room(1).put((byte) value);
    return this;
  }

  FieldWriter int32(int value) {
    room(Integer.BYTES).putInt(value);
    return this;
  }

  FieldWriter int64(long value) {
    room(Long.BYTES).putLong(value);
    return this;
  }

  FieldWriter flag(boolean value) {
    return int8(value ? 1 : 0);
  }

  FieldWriter text(String value) {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    return int32(bytes.length).raw(bytes, bytes.length);
  }

  FieldWriter raw(byte[] bytes, int length) {
    room(length).put(bytes, 0, length);
    return this;
  }

  /** Writes fields behind their length, so that a later version can append to them. */
  <T> FieldWriter group(T value, BiConsumer<FieldWriter, T> fields) {
    int start = beginGroup();
    fields.accept(this, value);
    endGroup(start, 0);
    return this;
  }

  <T> FieldWriter optional(@Nullable T value, BiConsumer<FieldWriter, T> fields) {
    return value == null ? flag(false) : flag(true).group(value, fields);
  }

  <T> FieldWriter list(Collection<T> values, BiConsumer<FieldWriter, T> fields) {
    int32(values.size());
    for (T value : values) {
      group(value, fields);
    }
    return this;
  }

  /** Leaves room for a length, and returns the position behind it. */
  int beginGroup() {
    return int32(0).size();
  }

  /** Fills in the length, which also counts {@code following} bytes that are written next. */
  void endGroup(int start, int following) {
    buffer.putInt(start - Integer.BYTES, size() - start + following);
  }

  int size() {
    return buffer.position();
  }

  /** The bytes written so far; valid until the next write. */
  ByteBuffer written() {
    return ByteBuffer.wrap(buffer.array(), 0, size());
  }

  private ByteBuffer room(int bytes) {
    if (buffer.remaining() < bytes) {
      buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
    }
    return buffer;
  }
}
