package io.election.transport.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.election.api.transport.Sender;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The bytes of an upgraded connection. The reader refuses a stream or a message in the documented
 * way, or understands it, and then reads it again unchanged after it was written. The way in which
 * the bytes are split makes no difference.
 */
class FrameReaderFuzzTest {

  @FuzzTest(maxDuration = "30s")
  void anyStreamIsRefusedOrUnderstood(byte[] stream) {
    assertThat(read(stream, 1)).isEqualTo(read(stream, Math.max(1, stream.length)));
    assertThat(passesMac(stream)).as("a frame passes without the key").isFalse();
  }

  private static boolean passesMac(byte[] stream) {
    try {
      return new FrameReader(FrameMac.withKey(new byte[] {1})).next(ByteBuffer.wrap(stream))
          != null;
    } catch (ProtocolException refused) {
      return false;
    }
  }

  private static List<Object> read(byte[] stream, int step) {
    List<Object> seen = new ArrayList<>();
    FrameReader reader = new FrameReader(FrameMac.NONE);
    try {
      for (int start = 0; start < stream.length; start += step) {
        ByteBuffer bytes = ByteBuffer.wrap(stream, start, step);
        for (Frame frame = reader.next(bytes); frame != null; frame = reader.next(bytes)) {
          seen.add(message(frame, reader));
        }
      }
    } catch (ProtocolException corrupt) {
      assertThat(corrupt.getMessage()).doesNotContain("\n", "\r");
      seen.add(corrupt.getMessage());
    }
    return seen;
  }

  /** An odd call number selects the reader of requests, and an even one that of responses. */
  private static Object message(Frame frame, FrameReader reader) {
    FieldReader fields = frame.fields();
    boolean isRequest = frame.call() % 2 != 0;
    try {
      if (frame.type() == Frame.NAMED) {
        return isRequest
            ? stable(fields, NamedCodec::readRequest, NamedCodec::writeRequest)
            : stable(fields, NamedCodec::readResponse, NamedCodec::writeResponse);
      }
      Sender sender = reader.sender();
      return isRequest
          ? stable(fields, in -> PeerCodec.readRequest(in, sender), PeerCodec::writeRequest)
          : stable(fields, in -> PeerCodec.readResponse(in, sender), PeerCodec::writeResponse);
    } catch (IllegalArgumentException unreadable) {
      return String.valueOf(unreadable.getMessage());
    }
  }

  private static <T> T stable(
      FieldReader fields, Function<FieldReader, T> reader, BiConsumer<FieldWriter, T> writer) {
    T message = reader.apply(fields);
    FieldReader written = new FieldReader(new FieldWriter().group(message, writer).written());
    try {
      assertThat(written.group(reader)).isEqualTo(message);
    } catch (IllegalArgumentException unreadable) {
      throw new AssertionError("cannot read what was written: " + message, unreadable);
    }
    return message;
  }
}
