package io.election.transport.stream;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Counts the memory of the responses that a wire has not sent yet. A small response takes many
 * times its length, so {@link Wire#unsentBytes} alone is no bound. Not thread-safe.
 */
final class UnsentResponses {

  /** An estimate for the objects around one buffer, here and in the queue of the wire. */
  private static final int OVERHEAD_BYTES = 256;

  /**
   * @param end the position in the stream behind its last byte
   */
  private record Response(long end, int memoryBytes) {}

  private final Wire wire;
  private final Deque<Response> responses = new ArrayDeque<>();
  private long writtenBytes;
  private long memoryBytes;

  UnsentResponses(Wire wire) {
    this.wire = wire;
  }

  void write(ByteBuffer frames) {
    writtenBytes += frames.remaining();
    Response response = new Response(writtenBytes, frames.capacity() + OVERHEAD_BYTES);
    responses.add(response);
    memoryBytes += response.memoryBytes();
    wire.write(frames);
  }

  long memoryBytes() {
    long sentBytes = writtenBytes - wire.unsentBytes();
    while (!responses.isEmpty() && responses.element().end() <= sentBytes) {
      memoryBytes -= responses.remove().memoryBytes();
    }
    return memoryBytes;
  }
}
