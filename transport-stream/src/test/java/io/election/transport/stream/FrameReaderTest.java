package io.election.transport.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameReaderTest {

  private static final byte[] KEY = {1, 2, 3};

  private final FrameWriter writer = new FrameWriter(FrameMac.withKey(KEY));
  private final FrameReader reader = new FrameReader(FrameMac.withKey(KEY));

  @Test
  void aLargeFrameIsReadFromSingleBytes() throws ProtocolException {
    reader.next(writer.empty(Frame.PING, 1));
    String text = "x".repeat(5_000);
    ByteBuffer bytes = writer.frame(Frame.ERROR, 9, out -> out.text(text));

    while (bytes.remaining() > 1) {
      assertThat(reader.next(ByteBuffer.wrap(new byte[] {bytes.get()}))).isNull();
    }
    Frame frame = reader.next(bytes);

    assertThat(frame.call()).isEqualTo(9);
    assertThat(frame.fields().text()).isEqualTo(text);
  }

  @Test
  void aReplayedFrameIsRefused() throws ProtocolException {
    ByteBuffer frame = writer.empty(Frame.PING, 1);
    assertThat(reader.next(frame.duplicate())).isNotNull();

    assertThatThrownBy(() -> reader.next(frame)).isInstanceOf(FrameReader.WrongMacException.class);
  }

  @Test
  void aFrameAfterAGapIsRefused() {
    writer.empty(Frame.PING, 1);

    assertThatThrownBy(() -> reader.next(writer.empty(Frame.PING, 2)))
        .isInstanceOf(FrameReader.WrongMacException.class);
  }

  @Test
  void aChangeOfAnyByteIsRefused() {
    ByteBuffer frame = writer.frame(Frame.PING, 1, out -> out.text("content"));
    for (int index = Integer.BYTES; index < frame.limit(); index++) {
      byte[] changed = new byte[frame.limit()];
      frame.get(0, changed);
      changed[index] ^= 1;

      assertThatThrownBy(
              () -> new FrameReader(FrameMac.withKey(KEY)).next(ByteBuffer.wrap(changed)))
          .isInstanceOf(FrameReader.WrongMacException.class);
    }
  }

  @Test
  void framesAreValidOnlyOnTheirConnectionAndInTheirDirection() throws ProtocolException {
    Optional<byte[]> secret = Optional.of(KEY);
    Hello offer = Hello.offer(1, 2, secret);
    Hello answer = offer.accept(secret);
    Hello answerToReplay = offer.accept(secret);
    ByteBuffer frame = new FrameWriter(offer.macTowards(answer, secret)).empty(Frame.PING, 1);

    assertThat(new FrameReader(offer.macTowards(answer, secret)).next(frame.duplicate()))
        .isNotNull();
    for (FrameMac other :
        List.of(offer.macTowards(answerToReplay, secret), answer.macTowards(offer, secret))) {
      assertThatThrownBy(() -> new FrameReader(other).next(frame.duplicate()))
          .isInstanceOf(FrameReader.WrongMacException.class);
    }
    assertThat(answer.accepts(offer, KEY)).isTrue();
    assertThat(answer.accepts(Hello.offer(1, 2, secret), KEY)).isFalse();
  }

  @Test
  void theFirstFrameMustBeSmall() {
    assertThatThrownBy(() -> reader.next(length(Frame.MOST_BYTES_OF_FIRST + 1)))
        .hasMessage("a frame has the length 257, and the limit is 256 bytes");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 20, Frame.MOST_BYTES + 1})
  void aLengthOutOfBoundsIsRefusedBeforeItsBytesArrive(int size) throws ProtocolException {
    reader.next(writer.empty(Frame.PING, 1));

    assertThatThrownBy(() -> reader.next(length(size))).isInstanceOf(ProtocolException.class);
  }

  private static ByteBuffer length(int size) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(0, size);
  }
}
